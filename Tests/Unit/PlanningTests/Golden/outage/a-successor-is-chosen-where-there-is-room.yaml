seen: { node-2: { freeSpace: 67MiB, diskSize: 15GiB } }
command: switchover
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
---
# Also where all members are recreated, and the preferred one is full.
manifest:
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" }
  rollout: { preferredLeader: postgres-2 }
command: apply
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated
  note: [preferred-leader-pending] postgres-2 is the preferred leader. The switchover is postponed until there is enough disk space: node-2 has 67 MiB free
