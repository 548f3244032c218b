# Clients had no way in until the last replica was mended, which may never be.
seen: { haproxy@node-1: exited, postgres-3: { replicationState: null } }
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, it is running but not streaming
  [] -> #2 start:haproxy@node-1, its container has exited
