# Patroni hangs while the leader still streams to it: left alone, and its new image with it.
manifest: { postgres: { members: { postgres-3: { environment: { LOG_LEVEL: debug } } } } }
seen:
  postgres-1: { replication: { postgres-3: { state: streaming, syncState: async } } }
  postgres-3: timed out
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared
  note: [change-postponed] postgres-3 has to wait: it is streaming from the leader, but its Patroni is not responding. Changes to environment.LOG_LEVEL are postponed until the member is healthy
  alarm: postgres-3 is streaming, but its Patroni is not responding: timed out
