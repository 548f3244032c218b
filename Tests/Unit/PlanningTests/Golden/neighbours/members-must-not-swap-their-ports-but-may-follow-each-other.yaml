applied:
  postgres:
    members: { postgres-3: { node: node-2, ports: { postgres: 5433, patroni: 8009 } } }
manifest:
  postgres:
    members:
      postgres-2: { ports: { postgres: 5433, patroni: 8009 } }
      postgres-3: { ports: { postgres: 5432, patroni: 8008 } }
only: [blocked]
plan: |
  blocked: [port-swap] postgres-2 on node-2: port 5433 would still be in use by postgres-3 at this point in the plan; expected a free port. To do: Assign postgres-2 an unused port and apply. Then change it to port 5433 and apply again.
---
# postgres-2 goes first.
manifest:
  postgres: { members: { postgres-2: { ports: { postgres: 5434, patroni: 8010 } } } }
only: [blocked]
plan: nothing
