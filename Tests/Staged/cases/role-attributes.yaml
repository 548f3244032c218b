# A role and a database are declared with the keys of other tools.
right: Each key is accepted, or its error says what to do instead.
cluster.yaml:
  postgres:
    databases: { wiki: { lc_collate: C } }
    roles: { migrator: { login: true, createdb: true, inRoles: [pg_monitor] } }
run: matriarch validate cluster.yaml
lacks: 'unknown key "(lc_collate|createdb|inRoles)" in [\w.]+; known keys: [\w, ]+$'
---
right: The error for -1 says to omit the key.
cluster.yaml: { postgres: { roles: { web: { login: true, connections: -1 } } } }
run: matriarch validate cluster.yaml
lacks: 'from 0 to 262143$'
