seen:
  node-1: { files: { state/catalog.json: "true" } }
  catalog:
    roles: { web: { login: true, inherits: true, given: [], ties: { crm: objects } } }
    databases: { crm: { owner: postgres }, old: { owner: web, given: [] } }
plan: |
  [] -> #1 let-go, the manifest no longer lists web; each is kept with the objects that it owns, and can still log in. To remove one, set its value to drop, as in web: drop; the manifest no longer lists old; each is kept with its data and extensions. To remove one, set its value to drop, as in old: drop
---
manifest: { postgres: { roles: { web: drop } } }
plan: |
  [] -> #1 let-go, the manifest no longer lists old; each is kept with its data and extensions. To remove one, set its value to drop, as in old: drop
  blocked: [role-has-dependencies] role web: the role owns the database old, owns objects in crm; expected a role without objects or privileges. To do: Open matriarch psql in each of these databases and run REASSIGN OWNED BY "web" TO another role, then DROP OWNED BY "web".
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
