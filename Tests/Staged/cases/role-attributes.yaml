# A role and a database as other tools declare them.
right: Each is taken, or its refusal says what to do in its place.
cluster.yaml:
  postgres:
    databases: { wiki: { lc_collate: C } }
    roles: { migrator: { login: true, createdb: true, inRoles: [pg_monitor] } }
run: matriarch validate cluster.yaml
lacks: 'unknown key "(lc_collate|createdb|inRoles)" in [\w.]+; known keys: [\w, ]+$'
---
right: For no limit, the key is left out.
cluster.yaml: { postgres: { roles: { web: { login: true, connections: -1 } } } }
run: matriarch validate cluster.yaml
lacks: 'from 0 to 262143$'
