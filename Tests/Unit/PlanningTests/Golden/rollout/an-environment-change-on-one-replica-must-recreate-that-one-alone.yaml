manifest: { postgres: { members: { postgres-3: { environment: { LOG_LEVEL: debug } } } } }
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared
  [1] -> #2 recreate:postgres-3, replicaRestart, environment.LOG_LEVEL (not set) → debug
