# The plan for the only standby said "replica restart", and every commit hung.
applied:
  postgres:
    replicas: 1
    members: { postgres-3: null }
    configuration: { postgresql: { parameters: { synchronous_standby_names: "*" } } }
seen: { configuration: { postgresql: { parameters: { synchronous_standby_names: "*" } } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-2, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: nobody can write while its only standby is down
  [] -> #2 switchover:postgres-2, writePause, postgres-1 leads and has to be recreated
  [2] -> #3 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; synchronous_mode_strict: nobody can write while its only standby is down
---
seen: { postgres-2: exited }
concerns: |
  exit 1
  critical cluster crm: nobody can write, as synchronous_standby_names waits for a replica and none streams from postgres-1. To do: see what brings a replica back: matriarch plan. To write before that, set the parameter synchronous_standby_names: null and apply; new rows are then on one server only
  critical replica postgres-2: postgres-2 does not run: its container is exited. To do: see why: matriarch logs postgres-2 --errors
  critical successor postgres-1: if postgres-1 fails now, no replica can take over (postgres-2: it is not a healthy replica). To do: repair or add a replica: matriarch plan shows how
