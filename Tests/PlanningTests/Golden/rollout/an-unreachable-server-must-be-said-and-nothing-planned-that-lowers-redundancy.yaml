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
  blocked: postgres-1: node-3 could not be checked; expected every node reachable before a healthy member is taken down. To do: Make the node reachable or take it out of the manifest, then try again.
  blocked: postgres-2: node-3 could not be checked; expected every node reachable before a healthy member is taken down. To do: Make the node reachable or take it out of the manifest, then try again.
  alarm: node-3 could not be checked: no route to host
---
manifest:
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p2
    configuration: { postgresql: { parameters: { max_connections: 200 } } }
only: [blocked]
plan: |
  blocked: postgres-1: node-3 could not be checked; expected every node reachable before a member restarts. To do: Make the node reachable or take it out of the manifest, then try again.
  blocked: postgres-2: node-3 could not be checked; expected every node reachable before a member restarts. To do: Make the node reachable or take it out of the manifest, then try again.
