# The plan restarted it, and its guard waited for the whole limit.
seen: { postgres-3: timed out }
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, Patroni is not responding: timed out
---
seen: { postgres-1: { view: { members: { postgres-3: { state: in archive recovery } } } } }
plan: |
  note: [member-left-alone] postgres-3: Patroni lists it as starting or recovering, but it is not responding yet; this plan does not change the member
  alarm: postgres-3 is not responding: timed out
