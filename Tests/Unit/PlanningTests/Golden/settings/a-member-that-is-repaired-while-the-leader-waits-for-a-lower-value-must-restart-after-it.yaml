manifest: { postgres: { configuration: { postgresql: { parameters: { max_connections: 50 } } } } }
seen:
  configuration: { postgresql: { parameters: { max_connections: 50 } } }
  postgres-1:
    { pendingRestart: true, pendingParameters: { max_connections: { old: "100", new: "50" } } }
  postgres-3: connection refused
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, Patroni is not responding: connection refused
  [1] -> #2 restart-postgres:postgres-1, writePause, max_connections 100 → 50
  [2] -> #3 restart-postgres:postgres-3, replicaRestart, Patroni shows a pending restart
