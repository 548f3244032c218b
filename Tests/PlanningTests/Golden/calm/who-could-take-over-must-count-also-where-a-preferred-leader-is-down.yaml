# verify said that nobody could, or named the preferred one, which did not run.
applied: { rollout: { preferredLeader: postgres-2 } }
only: [successor]
verify: |
  holds: a successor could take over now: postgres-2, 0 B behind
---
seen: { postgres-2: { state: start failed, replicationState: null } }
concerns: |
  exit 1
  critical replica postgres-2: postgres-2 failed to start. To do: see why: matriarch logs postgres-2 --errors
---
only: [successor]
verify: |
  holds: a successor could take over now: postgres-3, 0 B behind
---
# So must whatever hands the lead over at once.
command: switchover
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
  note: the manifest prefers postgres-2 to lead: the next apply hands the lead back
  alarm: postgres-2 failed to start
---
seen: { node-2: no route to host }
command: apply
only: [successor]
verify: |
  holds: a successor could take over now: postgres-3, 0 B behind
---
seen: { node-3: no route to host }
only: [successor]
verify: |
  unknown: a successor could take over now: nobody knows who could take over from postgres-1, as node-2, node-3 could not be checked
