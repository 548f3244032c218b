# Every commit hung, and the cluster was "degraded", with a leader that takes writes.
from: bases/a-strict-pair
concerns: |
  exit 0
---
seen: { postgres-2: exited }
plan: |
  [] -> #1 start:postgres-2, its container is exited
  alarm: nobody can write, as synchronous_mode_strict waits for a replica and none streams from postgres-1
concerns: |
  exit 1
  critical cluster crm: nobody can write, as synchronous_mode_strict waits for a replica and none streams from postgres-1. To do: see what brings a replica back: matriarch plan. To write before that, set postgres.synchronous: { mode: on } and apply; new rows are then on one server only
  critical replica postgres-2: postgres-2 does not run: its container is exited. To do: see why: matriarch logs postgres-2 --errors
  critical successor postgres-1: if postgres-1 fails now, no replica can take over (postgres-2: it is not a healthy replica). To do: repair or add a replica: matriarch plan shows how
---
only: [confirms]
verify: |
  broken: a replica confirms commits: nobody can write, as synchronous_mode_strict waits for a replica and none streams from postgres-1. To do: see what brings a replica back: matriarch plan. To write before that, set postgres.synchronous: { mode: on } and apply; new rows are then on one server only
---
# The leader's own list has one that did not answer us.
seen: { postgres-1: { replication: { postgres-2: { state: streaming, syncState: sync } } } }
concerns: |
  exit 1
  critical replica postgres-2: postgres-2 does not run: its container is exited. To do: see why: matriarch logs postgres-2 --errors
  critical successor postgres-1: if postgres-1 fails now, no replica can take over (postgres-2: it is not a healthy replica). To do: repair or add a replica: matriarch plan shows how
---
# To turn the mode on before the standby is back would stop them, too.
from: bases/a-strict-pair
seen:
  configuration: { synchronous_mode: null, synchronous_mode_strict: null }
  postgres-2: exited
plan: |
  [] -> #1 start:postgres-2, its container is exited
  [1] -> #2 configure, configuration.synchronous_mode (not set) → true; configuration.synchronous_mode_strict (not set) → true
