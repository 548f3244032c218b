# One at a time, a member that may not lead waited for a leader whose container had not been recreated yet.
# With the guard container_down, a step takes nothing down, so it can run beside others.
manifest: { postgres: { environment: { TZ: UTC } } }
seen:
  postgres-1 postgres-2 postgres-3: exited
  data@postgres-1 data@postgres-2 data@postgres-3: 100
---
seen:
  postgres-1: { container: { exitCode: 1 } }
  postgres-2: { container: { exitCode: 1 } }
  postgres-3: { container: { exitCode: 1 } }
only: ["recreate:postgres-2"]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, environment.TZ (not set) → UTC; its container has exited
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if container_down node=node-2 service=postgres-2
    if can_be_spared member=postgres-2: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    if keeps_newest_data member=postgres-2: wait("there is no leader, and postgres-1, which may have newer data, is not up")
    until member_healthy member=postgres-2
---
# Docker's restart policy keeps a failing container in the state `restarting`.
seen: { postgres-1: restarting, postgres-2: restarting, postgres-3: restarting }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if container_down node=node-2 service=postgres-2
    if can_be_spared member=postgres-2: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    if keeps_newest_data member=postgres-2: wait("there is no leader, and postgres-1, which may have newer data, is not up")
    until member_healthy member=postgres-2
