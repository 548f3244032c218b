manifest:
  postgres: { members: { postgres-2: { ports: { postgres: 6432, patroni: 8008 } } } }
seen:
  node-2:
    neighbours:
      - { name: web, isPatroni: false, ports: [{ host: 6432, container: 80, transport: tcp }] }
only: [blocked]
plan: |
  blocked: [port-in-use] postgres-2 on node-2: port 6432 is in use by the container web; expected a free port. To do: Assign postgres-2 a different port in the manifest, or free port 6432 on node-2.
---
# What it has already, nobody else has.
seen: { node-2: { neighbours: { web: { ports: [{ host: 5432, container: 80, transport: tcp }] } } } }
only: [blocked]
plan: nothing
