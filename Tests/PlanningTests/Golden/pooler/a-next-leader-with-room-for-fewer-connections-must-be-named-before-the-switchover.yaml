applied:
  pooler: { image: "pgbouncer:1.26.2", nodes: [node-1, node-2] }
  postgres: { configuration: { postgresql: { parameters: { max_connections: 400 } } } }
seen:
  postgres-2:
    pendingRestart: true
    pendingParameters: { max_connections: { old: "100", new: "400" } }
command: switchover --to postgres-2
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
  note: postgres-2 allows 100 connections until it restarts, and PgBouncer may open 300. Once it leads, clients may be refused. Restart it before: matriarch restart postgres-2
---
# It has room for all.
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
