# Seconds after a failover the plan began with the only other member that ran: the leader was the last copy.
# Or it streamed again by then, and its step waited for the dead one, which came after it.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-3: exited, postgres-2: { replicationState: null } }
only: [recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; its container has exited
  [1] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; it is running but not streaming
  [] -> #3 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [3] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# One that stays away lets it be mended, once it had a minute to find the new leader.
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if not_leading member=postgres-2
    if cluster_settled
    if broken_or_others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 60.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2
---
later: { postgres-2: { replicationState: streaming } }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if not_leading member=postgres-2
    if cluster_settled
    if broken_or_others_streaming member=postgres-2: wait("postgres-3 is not responding: connection refused")
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: holds
