# Only the variables were looked at, and members recreated under another namespace would have made a new cluster.
seen:
  postgres-2:
    container:
      managedBy: null
      environment:
        SPILO_CONFIGURATION: "namespace: /prod/ # ours\npostgresql:\n  namespace: x\n"
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared; env/postgres-2.env (differs) → as declared
  blocked: [namespace-mismatch] postgres-2: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches
  note: [ports-exposed] no password is needed to reach these services from the private network: postgres-2. To close these ports, apply with --accept close-ports, which recreates their containers one at a time
---
seen:
  postgres-2:
    { container: { environment: { SPILO_CONFIGURATION: "postgresql: {}\nnamespace: 'prod'\n" } } }
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared; env/postgres-2.env (differs) → as declared
  blocked: [namespace-mismatch] postgres-2: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches
  note: [ports-exposed] no password is needed to reach these services from the private network: postgres-2. To close these ports, apply with --accept close-ports, which recreates their containers one at a time
---
seen:
  postgres-2:
    container: { environment: { SPILO_CONFIGURATION: '{"tags":{},"namespace":"/prod"}' } }
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared; env/postgres-2.env (differs) → as declared
  blocked: [namespace-mismatch] postgres-2: this member runs with the namespace prod in SPILO_CONFIGURATION; expected the namespace service. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  note: [container-adopted] postgres-2 on node-2 was made by hand and matches
  note: [ports-exposed] no password is needed to reach these services from the private network: postgres-2. To close these ports, apply with --accept close-ports, which recreates their containers one at a time
---
manifest: { postgres: { spiloConfiguration: { namespace: /prod/ } } }
only: [blocked]
plan: |
  blocked: [namespace-mismatch] postgres-1: this member runs with the default namespace, service; expected the namespace prod. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
  blocked: [namespace-mismatch] postgres-3: this member runs with the default namespace, service; expected the namespace prod. To do: Set the members' current namespace in postgres.spiloConfiguration. The members would not find their cluster in a different namespace.
