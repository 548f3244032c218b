# Nobody asked the manifest for these.
seen:
  postgres-1 postgres-3:
    { pendingRestart: true, pendingParameters: { max_connections: { old: "100", new: "200" } } }
plan: |
  note: [not-in-manifest] postgres-1: the member has a pending restart for max_connections, which the manifest does not set
  note: [not-in-manifest] postgres-3: the member has a pending restart for max_connections, which the manifest does not set
---
manifest: { postgres: { configuration: { postgresql: { parameters: { max_connections: 200 } } } } }
seen: { configuration: { postgresql: { parameters: { max_connections: 200 } } } }
plan: |
  [] -> #1 restart-postgres:postgres-3, replicaRestart, max_connections 100 → 200
  [1] -> #2 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [2] -> #3 switchover:postgres-2, writePause, postgres-1 is the leader and needs a restart; max_connections 100 → 200
