# verify said that nobody could, or named the preferred one, which did not run.
applied: { rollout: { preferredLeader: postgres-2 } }
only: [ready for failover]
verify: nothing
---
seen: { postgres-2: { state: start failed, replicationState: null } }
concerns: |
  exit 1
  critical replica postgres-2: postgres-2 failed to start. To do: check the log: matriarch logs postgres-2 --errors
---
only: [ready for failover]
verify: nothing
---
# So must whatever hands the lead over at once.
command: switchover
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
  note: [preferred-leader-returns] rollout.preferredLeader is postgres-2, so the next apply switches back to that member
  alarm: postgres-2 failed to start
---
seen: { node-2: no route to host }
command: apply
only: [ready for failover]
verify: nothing
---
seen: { node-3: no route to host }
only: [ready for failover]
verify: nothing
