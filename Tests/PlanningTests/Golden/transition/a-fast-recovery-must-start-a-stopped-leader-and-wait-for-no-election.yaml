seen: { postgres-1: exited }
transition: |
  no member says that it leads, for up to 35s
---
applied: { rollout: { recovery: fast } }
seen: { postgres-1: exited }
transition: nothing
plan: |
  [] -> #1 start:postgres-1, its container is exited
  note: postgres-2: it has no leader to stream from; Matriarch does not touch it
  note: postgres-3: it has no leader to stream from; Matriarch does not touch it
  alarm: nobody can write, as no member says that it leads
---
# One that ended by itself would end again.
seen: { postgres-1: { container: { exitCode: 1 } } }
transition: |
  no member says that it leads, for up to 35s
