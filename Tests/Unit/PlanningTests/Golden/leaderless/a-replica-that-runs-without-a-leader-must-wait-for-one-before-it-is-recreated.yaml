# The members that an election needs would have been taken down in the middle of it.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-1: restarting }
only: ["recreate:postgres"]
details: |
  recreate:postgres-1
    does container recreate node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if container_down node=node-1 service=postgres-1
    if can_be_spared member=postgres-1: wait("postgres-2 still lists postgres-1 as the leader, but postgres-1 does not report itself as the leader")
    if nothing_under_way node=node-1 service=postgres-1
    if keeps_data node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1
    until member_healthy member=postgres-1
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if not_leading member=postgres-2: wait("the leader is unknown and may be postgres-2")
    if cluster_settled: wait("no member reports being the leader")
    if broken_or_others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if not_leading member=postgres-3: wait("the leader is unknown and may be postgres-3")
    if cluster_settled: wait("no member reports being the leader")
    if broken_or_others_streaming member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3
