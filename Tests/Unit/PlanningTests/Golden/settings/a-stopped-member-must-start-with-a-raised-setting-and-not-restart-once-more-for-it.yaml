manifest: { postgres: { configuration: { postgresql: { parameters: { max_connections: 200 } } } } }
seen: { postgres-3: exited }
plan: |
  [] -> #1 configure, configuration.postgresql.parameters.max_connections 100 → 200
  [1] -> #2 start:postgres-3, its container has exited
  [2] -> #3 restart-postgres:postgres-2, replicaRestart, configuration.postgresql.parameters.max_connections 100 → 200
  [3] -> #4 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [4] -> #5 switchover:postgres-2, writePause, postgres-1 is the leader and needs a restart; configuration.postgresql.parameters.max_connections 100 → 200
