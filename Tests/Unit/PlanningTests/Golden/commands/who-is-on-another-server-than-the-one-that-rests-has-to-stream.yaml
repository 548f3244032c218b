command: maintain node-2
later: { postgres-2: { replicationState: null } }
only: [stop]
details: |
  stop:haproxy@node-2
    does container stop node=node-2 role=component service=haproxy
    if container_is container_id=id-haproxy node=node-2 service=haproxy
    if cluster_settled
    if others_elsewhere_streaming node=node-2
    until container_stopped node=node-2 service=haproxy: wait("haproxy on node-2 is still running")
    dead end: haproxy on node-2 is running again
  stop:postgres-2@node-2
    does container stop node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_elsewhere_streaming node=node-2
    if nothing_under_way node=node-2 service=postgres-2
    until container_stopped node=node-2 service=postgres-2: wait("postgres-2 on node-2 is still running")
    dead end: postgres-2 on node-2 is running again
  stop:etcd-2@node-2
    does container stop node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if etcd_healthy besides=["etcd-2"]
    until container_stopped node=node-2 service=etcd-2: wait("etcd-2 on node-2 is still running")
    dead end: etcd-2 on node-2 is running again
---
command: maintain node-3
later: { postgres-2: { replicationState: null } }
only: [stop]
details: |
  stop:haproxy@node-3
    does container stop node=node-3 role=component service=haproxy
    if container_is container_id=id-haproxy node=node-3 service=haproxy
    if cluster_settled
    if others_elsewhere_streaming node=node-3: wait("postgres-2 is running but not streaming")
    until container_stopped node=node-3 service=haproxy: wait("haproxy on node-3 is still running")
    dead end: haproxy on node-3 is running again
  stop:postgres-3@node-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_elsewhere_streaming node=node-3: wait("postgres-2 is running but not streaming")
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3: wait("postgres-3 on node-3 is still running")
    dead end: postgres-3 on node-3 is running again
  stop:etcd-3@node-3
    does container stop node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if etcd_healthy besides=["etcd-3"]
    until container_stopped node=node-3 service=etcd-3: wait("etcd-3 on node-3 is still running")
    dead end: etcd-3 on node-3 is running again
