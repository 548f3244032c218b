manifest:
  postgres:
    databases: { crm: { extensions: [pgcrypto] } }
    roles: { web: { writes: [crm], connections: 50 } }
seen:
  catalog:
    available: [pgcrypto, citext]
    roles:
      web: { login: true, inherits: true, connections: 50, groups: ["writes:crm", pg_monitor] }
      "writes:crm": { login: false, inherits: true }
      other: { login: true, inherits: true }
    databases:
      crm: { owner: other, extensions: [pgcrypto, citext], lacking: 0 }
      wiki: { owner: other }
plan: |
  note: role web: memberOf pg_monitor
---
seen: { catalog: { databases: { crm: { lacking: 2 } } } }
plan: |
  [] -> #1 give-database:crm, it has tables or schemas on which reads and writes do not hold as declared
  note: role web: memberOf pg_monitor
---
manifest: { postgres: { roles: { web: { writes: [], reads: [crm], connections: 5, login: false } } } }
plan: |
  [] -> #1 give-roles, web.login true → false; web.connections 50 → 5; web.reads (none) → crm; web.writes crm → (none)
  [1] -> #2 give-database:crm, those who read or write it get their rights, also on later tables
  note: role web: memberOf pg_monitor
---
manifest: { postgres: { databases: { crm: { owner: nobody, extensions: [pgcrypto, citex] } } } }
plan: |
  [] -> #1 give-roles, web.login true → false; web.connections 50 → 5; web.reads (none) → crm; web.writes crm → (none)
  [1] -> #2 give-database:crm, owner other → nobody; extensions pgcrypto → citex, pgcrypto; those who read or write it get their rights, also on later tables
  blocked: role nobody: it is named as an owner or in memberOf, and does not exist; expected a role that is there, or declared. To do: Correct the name, or add it to postgres.roles.
  blocked: database crm: the image has no extension citex; expected one that the image has. To do: Did you mean citext? Correct its name, or take an image that has it. To list them: matriarch psql -- -c 'TABLE pg_available_extensions'
  note: role web: memberOf pg_monitor
