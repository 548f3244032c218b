# No switchover was possible, and an apply that needed one waited for its limit.
from: bases/a-quorum-of-standbys
command: switchover --to postgres-2
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
---
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
---
manifest:
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" }
  rollout: { preferredLeader: postgres-1 }
command: apply
only: ["switchover:postgres-1"]
details: |
  switchover:postgres-1
    does patroni switchover from=postgres-2 to=postgres-1
    if switchover_possible from=postgres-2 to=postgres-1: unneeded("postgres-1 is already the leader", patience: 0.0 seconds)
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    if loses_only known=[] member=postgres-2
    until leads member=postgres-1
