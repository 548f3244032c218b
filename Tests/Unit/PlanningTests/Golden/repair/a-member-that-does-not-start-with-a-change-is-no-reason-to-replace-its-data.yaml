manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  node-3: { images: { "ghcr.io/zalando/spilo-17:4.0-p3": { id: "sha256:3" } } }
  postgres-3:
    state: start failed
    replicationState: null
    timeline: null
    container: { image: "ghcr.io/zalando/spilo-17:4.0-p3", imageID: "sha256:3", startedAt: 9000 }
only: [postgres]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [2] -> #3 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [3] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  blocked: [change-breaks-member] postgres-3: it failed to start after this change: image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3 (not yet applied to postgres-1); expected this member to be streaming before the others are changed. To do: Read the member's log on node-3 (cd /opt/crm && docker compose logs postgres-3; the PostgreSQL log is in /home/postgres/pgdata/pgroot/pg_log in the container). To roll back, put the manifest back as it was, and apply. If the member's data is damaged, re-clone it by applying with --accept data-loss.
  alarm: postgres-3 failed to start
---
command: apply --accept data-loss
only: [postgres]
plan: |
  [] -> #1 reinitialize:postgres-3, dataLoss, hazard data-loss, it failed to start; its data is replaced with a fresh copy from the leader
  [1] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #3 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [3] -> #4 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [4] -> #5 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
