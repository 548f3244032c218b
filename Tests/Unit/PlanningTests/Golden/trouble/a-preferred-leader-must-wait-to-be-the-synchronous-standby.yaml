# The guard waited the whole step's limit at every apply, and the apply ended with 4.
leader: postgres-2
applied:
  { rollout: { preferredLeader: postgres-1 }, postgres: { configuration: { synchronous_mode: true } } }
seen: { configuration: { synchronous_mode: true }, postgres-1: { role: syncStandby } }
plan: |
  [] -> #1 checkpoint:postgres-2, a checkpoint on postgres-2 shortens the switchover
  [1] -> #2 switchover:postgres-1, writePause, postgres-1 is the preferred leader
---
seen: { postgres-1: { role: replica }, postgres-3: { role: syncStandby } }
plan: |
  note: [preferred-leader-pending] postgres-1 is the preferred leader. The switchover is postponed until postgres-1 is the synchronous standby
---
# After members were taken down, who is synchronous is Patroni's choice: without a step for both, the plan after
# the apply was not empty where it chose the preferred one.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [switchover, note]
plan: |
  [] -> #1 switchover:postgres-1, writePause, postgres-2 is the leader and must be recreated; the synchronous standby is promoted: postgres-1 or postgres-3
  [] -> #2 switchover:postgres-1:2, writePause, postgres-1 is the preferred leader; this step is skipped if postgres-1 is not the synchronous standby by then
---
seen: { postgres-1: { role: syncStandby }, postgres-3: { role: replica } }
only: [switchover, note]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-2 is the leader and must be recreated; the synchronous standby is promoted: postgres-3 or postgres-1
  [] -> #2 switchover:postgres-1, writePause, postgres-1 is the preferred leader; this step is skipped if postgres-1 is not the synchronous standby by then
details: |
  switchover:postgres-3 (switch over to postgres-3 or postgres-1)
    does patroni switchover from=postgres-2 to=postgres-3
    if switchover_possible alternatives=["postgres-1"] from=postgres-2 to=postgres-3
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    if loses_only known=[] member=postgres-2
    until leads member=postgres-3
  switchover:postgres-1
    does patroni switchover from=postgres-3 to=postgres-1
    if switchover_possible from=postgres-3 is_optional=true to=postgres-1: refused("the leader is postgres-2, not postgres-3")
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    if loses_only known=[] member=postgres-3
    until leads member=postgres-1
