# The plan restarted it, and its guard waited for the whole limit.
seen: { postgres-3: timed out }
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, Patroni is not responding: timed out
---
seen: { postgres-1: { view: { members: { postgres-3: { state: in archive recovery } } } } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is not responding yet, and Patroni lists it as starting or recovering
  alarm: postgres-3 is not responding: timed out
