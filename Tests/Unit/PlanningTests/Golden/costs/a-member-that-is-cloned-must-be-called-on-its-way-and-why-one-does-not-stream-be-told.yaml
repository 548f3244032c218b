seen:
  postgres-3: { state: creating replica, replicationState: null }
  postgres-1:
    postgres:
      isKnown: false
      copies: 1
      copy: { began: 1, seconds: 60, done: 512MiB, total: 2GiB }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is being cloned (25 % of 2.0 GiB, about 3 min left). No other member is taken down until this member is healthy
---
# Nobody sends it anything.
seen: { postgres-1: { postgres: { isKnown: true, copies: 0, copy: null } } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is being cloned
  alarm: postgres-3 is being cloned
---
seen:
  postgres-3:
    state: running
    postgres: { isKnown: false, complaint: could not connect to the primary server }
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, it is running but not streaming: could not connect to the primary server
