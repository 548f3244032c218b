applied: nothing
seen:
  node-1:
    neighbours:
      - { name: web, isPatroni: false, ports: [{ host: 5000, container: 80, transport: tcp }] }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
  blocked: [port-in-use] haproxy on node-1: port 5000 is in use by the container web; expected a free port. To do: Assign haproxy a different port in the manifest, or free port 5000 on node-1.
---
seen:
  node-1:
    neighbours:
      web: { ports: [{ hostAddress: 10.0.0.11, host: 5000, container: 80, transport: tcp }] }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
  blocked: [port-in-use] haproxy on node-1: port 5000 is in use by the container web; expected a free port. To do: Assign haproxy a different port in the manifest, or free port 5000 on node-1.
---
seen: { node-1: { neighbours: { web: { ports: [{ host: 81, container: 80, transport: tcp }] } } } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
