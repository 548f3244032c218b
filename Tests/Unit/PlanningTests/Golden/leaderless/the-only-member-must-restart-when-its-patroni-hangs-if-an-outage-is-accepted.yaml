# Its Postgres may still work where Patroni hangs, and nobody else can tell.
applied: { postgres: { replicas: 0, members: null } }
seen: { postgres-1: { postgres: {} } }
---
seen: { postgres-1: connection refused, configuration: connection refused, haproxy: { postgres-1: DOWN } }
plan: |
  [] -> #1 restart:postgres-1, outage, hazard outage, Patroni is not responding: connection refused
  alarm: writes are failing because no member reports being the leader
details: |
  restart:postgres-1
    does container restart node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if still_broken member=postgres-1: mustLast("postgres-1 may recover by itself", after: 15.0 seconds)
    if can_be_spared member=postgres-1: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    if nothing_under_way node=node-1 service=postgres-1
    until member_healthy member=postgres-1
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: ["postgres-1"]
plan: |
  [] -> #1 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
