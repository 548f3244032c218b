from: bases/the-first-apply-was-cut-short
seen: { postgres-1: created }
only: ["postgres-1"]
plan: |
  [] -> #1 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; its container was never started
---
seen: { postgres-1: exited }
only: ["postgres-1"]
plan: |
  [] -> #1 start:postgres-1, its container has exited
---
seen: { postgres-1: { container: { exitCode: 1 } } }
only: ["postgres-1"]
plan: |
  [] -> #1 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; its container has exited
