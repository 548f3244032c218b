# apply waited ten minutes for a replica to stream that had been promoted meanwhile.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: ["recreate:postgres-2"]
later:
  node-1: no route to host
  postgres-2: { role: leader }
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled: wait("postgres-2 reports being the leader, but its view of the cluster names postgres-1")
    if not_leading member=postgres-2: refused("postgres-2 is the leader")
    if others_streaming member=postgres-2: wait("postgres-1 is not responding: no route to host")
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: failing("postgres-2 is running, but has been promoted meanwhile. The leader has changed, so the remaining steps need a new plan", patience: 0.0 seconds)
---
from: bases/one-synchronous-standby
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: ["recreate:postgres-3"]
later: { postgres-3: exited }
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3: wait("postgres-3 is not responding yet", detail: Optional("connection refused"))
    dead end: postgres-3 on node-3 has exited
---
# Nobody can be elected, so there will be nothing to stream from.
only: ["recreate:postgres-3"]
later:
  postgres-1 postgres-2: exited
  postgres-3: { replicationState: null, view: { members: { postgres-1: null, postgres-2: null } } }
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled: wait("no member reports being the leader")
    if not_leading member=postgres-3: wait("the leader is unknown and may be postgres-3")
    if others_streaming member=postgres-3: wait("postgres-1 is not responding: connection refused; postgres-2 is not responding: connection refused")
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3: wait("postgres-3 has no leader to stream from")
    dead end: Patroni cannot elect a leader, because no running replica is a synchronous standby
---
applied: {}
command: switchover --to postgres-2
only: [switchover]
later: { postgres-1: { role: replica }, postgres-3: { role: leader } }
details: |
  switchover:postgres-2
    does patroni switchover from=postgres-1 to=postgres-2
    if switchover_possible from=postgres-1 to=postgres-2: wait("postgres-3 reports being the leader, but its view of the cluster names postgres-1")
    if others_streaming member=postgres-1: mustLast("postgres-1 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2: wait("postgres-3 reports being the leader")
    dead end: postgres-3 has become the leader instead of postgres-2
