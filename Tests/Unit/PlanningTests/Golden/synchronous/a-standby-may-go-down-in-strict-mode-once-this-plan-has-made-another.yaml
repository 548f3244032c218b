from: bases/a-strict-pair
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [add, recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-2, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
  [] -> #2 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [2] -> #3 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
---
manifest: { postgres: { replicas: 2 } }
only: [add, recreate, switchover]
plan: |
  [] -> #1 add:postgres-3, postgres-3 does not exist
  [] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #3 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated; the synchronous standby is promoted: postgres-3 or postgres-2
  [3] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# The mode may come with the same plan.
from: bases/a-strict-pair
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { configuration: { synchronous_mode: null, synchronous_mode_strict: null } }
only: [configure, recreate, switchover]
plan: |
  [] -> #1 configure, configuration.synchronous_mode (not set) → true; configuration.synchronous_mode_strict (not set) → true
  [1] -> #2 recreate:postgres-2, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
  [] -> #3 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [3] -> #4 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: writes are blocked while the only standby is down
