# The lab: each apply made the container anew from the same image, which did not start either.
seen: { postgres-3: restarting }
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, its container keeps restarting (0 times)
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  node-3: { images: { "ghcr.io/zalando/spilo-17:4.0-p3": { id: "sha256:3" } } }
  postgres-3: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3", imageID: "sha256:3" } }
only: [postgres]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [2] -> #3 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [3] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  blocked: [change-breaks-member] postgres-3: its container keeps restarting (0 times) after this change: image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3 (not yet applied to postgres-1); expected this member to be streaming before the others are changed. To do: If the server or its network was down, wait a minute for the member to restart and try again. Read the member's log on node-3 (cd /opt/crm && docker compose logs postgres-3; the PostgreSQL log is in /home/postgres/pgdata/pgroot/pg_log in the container). To roll back, put the manifest back as it was, and apply.
  alarm: postgres-3 is not running: its container is restarting
