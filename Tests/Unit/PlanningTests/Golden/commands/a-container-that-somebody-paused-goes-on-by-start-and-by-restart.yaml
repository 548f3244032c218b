# `restart` said that it was healthy again, and `start` that nothing was stopped.
seen: { postgres-3: paused }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is not running: its container is paused. To do: unpause the container: matriarch start
---
command: start
plan: |
  [] -> #1 start:postgres-3@node-3, replicaRestart, its container is paused
---
# The leader takes it for a replica that streams, for a minute.
command: restart postgres-3
plan: |
  [] -> #1 restart:postgres-3@node-3, replicaRestart, its container is paused
details: |
  restart:postgres-3@node-3
    does container restart node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if not_leading member=postgres-3
    if cluster_settled
    if still_broken member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-3 service=postgres-3
    until member_healthy member=postgres-3
