applied:
  postgres:
    members:
      postgres-2: { tags: { failover_priority: 1 } }
      postgres-3: { tags: { failover_priority: 100 } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated
---
seen: { postgres-1 postgres-2: { location: 200000000 }, postgres-3: { location: 100000000 } }
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
