command: switchover
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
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
  blocked: postgres-1: it leads, and nobody can take over (postgres-2: its tags keep it from leading; postgres-3: its tags keep it from leading); expected a healthy replica that may lead. To do: Repair or add a replica, then try again.
