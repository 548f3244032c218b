seen: { node-3: no route to host }
plan: |
  alarm: node-3 could not be checked: no route to host
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  blocked: [server-unreachable] postgres-1: node-3 could not be checked; expected every server to be reachable before a healthy member is taken down. To do: Make the server reachable or remove it from the manifest, then try again.
  blocked: [server-unreachable] postgres-2: node-3 could not be checked; expected every server to be reachable before a healthy member is taken down. To do: Make the server reachable or remove it from the manifest, then try again.
  alarm: node-3 could not be checked: no route to host
---
manifest:
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p2
    configuration: { postgresql: { parameters: { max_connections: 200 } } }
only: [blocked]
plan: |
  blocked: [server-unreachable] postgres-1: node-3 could not be checked; expected every server to be reachable before a member restarts. To do: Make the server reachable or remove it from the manifest, then try again.
  blocked: [server-unreachable] postgres-2: node-3 could not be checked; expected every server to be reachable before a member restarts. To do: Make the server reachable or remove it from the manifest, then try again.
