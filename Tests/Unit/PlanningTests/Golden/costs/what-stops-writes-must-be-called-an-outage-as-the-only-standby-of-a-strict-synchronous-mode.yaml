applied: { postgres: { replicas: 1, members: { postgres-3: null }, configuration: { synchronous_mode: true, synchronous_mode_strict: true } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-2: { role: syncStandby }
only: [recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-2, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
  [] -> #2 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [2] -> #3 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
---
applied: { postgres: { configuration: { synchronous_mode: true, synchronous_mode_strict: true } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-2: { role: syncStandby }
only: [recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #3 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated; the synchronous standby is promoted: postgres-3 or postgres-2
  [3] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
