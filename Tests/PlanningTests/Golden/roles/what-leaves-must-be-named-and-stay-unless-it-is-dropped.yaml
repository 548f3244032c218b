seen:
  node-1: { files: { state/catalog.json: "true" } }
  catalog:
    roles: { web: { login: true, inherits: true, given: [], ties: { crm: objects } } }
    databases: { crm: { owner: postgres }, old: { owner: web, given: [] } }
plan: |
  [] -> #1 let-go, web: no longer in the manifest, but kept with its password and privileges. To remove it, write web: drop; old: no longer in the manifest, but kept with its data. To remove it, write old: drop
---
manifest: { postgres: { roles: { web: drop } } }
plan: |
  [] -> #1 let-go, old: no longer in the manifest, but kept with its data. To remove it, write old: drop
  blocked: [role-has-dependencies] role web: the role owns the database old, owns objects in crm; expected a role without objects or privileges. To do: In each of these databases, use matriarch psql to run REASSIGN OWNED BY "web" TO another role, then DROP OWNED BY "web".
---
manifest: { postgres: { databases: { old: drop } } }
seen: { catalog: { roles: { web: { ties: { crm: defaults, old: objects } } } } }
details: |
  drop-database:old
    does database drop name=old
    if cluster_settled
    until command_succeeded
  drop-role:web
    does database drop_role defaults_in=["crm"] name=web
    if cluster_settled
    until command_succeeded
