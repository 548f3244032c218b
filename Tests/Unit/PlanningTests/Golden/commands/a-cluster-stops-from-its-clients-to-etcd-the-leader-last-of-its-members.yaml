command: stop
plan: |
  [] -> #1 stop:haproxy@node-1, the cluster is being stopped
  [] -> #2 stop:haproxy@node-2, the cluster is being stopped
  [] -> #3 stop:haproxy@node-3, the cluster is being stopped
  [1,2,3] -> #4 stop:postgres-2@node-2, outage, hazard outage, the cluster is being stopped
  [4] -> #5 stop:postgres-3@node-3, outage, hazard outage, the cluster is being stopped
  [5] -> #6 stop:postgres-1@node-1, outage, hazard outage, the cluster is being stopped
  [6] -> #7 stop:etcd-1@node-1, the cluster is being stopped
  [6] -> #8 stop:etcd-2@node-2, the cluster is being stopped
  [6] -> #9 stop:etcd-3@node-3, the cluster is being stopped
  impact: service interruption: haproxy on node-1 is unavailable until it has started again
  impact: service interruption: haproxy on node-2 is unavailable until it has started again
  impact: service interruption: haproxy on node-3 is unavailable until it has started again
---
only: ["stop:postgres"]
details: |
  stop:postgres-2@node-2
    does container stop node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if nothing_under_way node=node-2 service=postgres-2
    until container_stopped node=node-2 service=postgres-2
  stop:postgres-3@node-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3
  stop:postgres-1@node-1
    does container stop node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if cluster_settled
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until container_stopped node=node-1 service=postgres-1
---
# Without etcd nothing is ever settled again: clients were cut off, and Postgres ran on.
seen: { postgres-1: { isFailsafeActive: true, dcsLastSeen: 9000 } }
only: ["stop:postgres"]
details: |
  stop:postgres-2@node-2
    does container stop node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    until container_stopped node=node-2 service=postgres-2
  stop:postgres-3@node-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3
  stop:postgres-1@node-1
    does container stop node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until container_stopped node=node-1 service=postgres-1
---
applied: {}
seen: { postgres-2: { isFailsafeActive: true, dcsLastSeen: 9000 } }
command: stop
only: ["stop:postgres"]
details: |
  stop:postgres-2@node-2
    does container stop node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    until container_stopped node=node-2 service=postgres-2
  stop:postgres-3@node-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3
  stop:postgres-1@node-1
    does container stop node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until container_stopped node=node-1 service=postgres-1
