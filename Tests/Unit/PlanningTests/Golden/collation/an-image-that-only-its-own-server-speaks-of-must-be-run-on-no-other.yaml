manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-2: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
command: switchover --to postgres-2
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [] -> #2 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [1,2] -> #3 switchover:postgres-2, writePause, postgres-2 becomes the leader
---
seen: { postgres-2: { container: { image: "192.0.2.66/any:1" } } }
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
