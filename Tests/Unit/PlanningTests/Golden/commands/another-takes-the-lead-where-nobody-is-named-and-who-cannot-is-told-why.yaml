command: switchover
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, postgres-2 becomes the leader
---
seen:
  postgres-1: { role: replica, replicationState: streaming }
  postgres-2: { role: leader, replicationState: null }
  postgres-1 postgres-2 postgres-3:
    view:
      members:
        postgres-1: { role: replica, state: streaming }
        postgres-2: { role: leader, state: running }
plan: nothing
---
applied: {}
seen: { postgres-2 postgres-3: { tags: { nofailover: true } } }
command: switchover
plan: |
  blocked: [no-switchover-candidate] postgres-1: it is the leader, and no replica can be promoted (postgres-2: its tags prevent its promotion; postgres-3: its tags prevent its promotion); expected a healthy replica that can be promoted. To do: Repair or add a replica, then try again.
