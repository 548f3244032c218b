manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-2: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
command: switchover --to postgres-2
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [] -> #2 compare:ghcr.io/zalando/spilo-17:4.0-p3, indexes on text depend on the sort order
  [1,2] -> #3 switchover:postgres-2, writePause, postgres-2 becomes the leader
---
seen: { postgres-2: { container: { image: "192.0.2.66/any:1" } } }
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
