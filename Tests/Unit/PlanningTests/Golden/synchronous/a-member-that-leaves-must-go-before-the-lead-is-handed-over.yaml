# Patroni chose the member that was to leave, and the switchover to the other waited for ever. Until then it is one
# copy more. The last replica that restarts is not synchronous after it.
applied: { postgres: { replicas: 3 } }
manifest:
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    replicas: 2
    configuration: { synchronous_mode: true }
only: [recreate, "remove:", switchover]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 remove:postgres-4, replicaRestart, no longer in the manifest
  [2] -> #3 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #4 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated; the synchronous standby is promoted: postgres-2 or postgres-3
  [4] -> #5 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
applied: { postgres: { replicas: 3, configuration: { synchronous_mode: true } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", replicas: 2 } }
only: [recreate, "remove:", switchover]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 remove:postgres-4, replicaRestart, no longer in the manifest
  [2] -> #3 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #4 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated; the synchronous standby is promoted: postgres-2 or postgres-3
  [4] -> #5 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
