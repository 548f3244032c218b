# This start alone had no such guard.
seen: { etcd-2: exited }
details: |
  start:etcd-2@node-2
    does container start node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    until etcd_member_healthy etcd_member=etcd-2 is_learner=false
