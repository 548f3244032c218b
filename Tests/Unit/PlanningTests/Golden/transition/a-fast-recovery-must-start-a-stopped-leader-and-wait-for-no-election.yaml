seen: { postgres-1: exited }
transition: |
  no member reports being the leader, for up to 35s
---
applied: { rollout: { recovery: fast } }
seen: { postgres-1: exited }
transition: nothing
plan: |
  [] -> #1 start:postgres-1, its container has exited
  note: [member-left-alone] postgres-2 is skipped in this plan: it has no leader to stream from
  note: [member-left-alone] postgres-3 is skipped in this plan: it has no leader to stream from
  alarm: writes are failing because no member reports being the leader
---
# One that ended by itself would end again.
seen: { postgres-1: { container: { exitCode: 1 } } }
transition: |
  no member reports being the leader, for up to 35s
