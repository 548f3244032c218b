# Each waited for the other's health before it was touched, until its limit.
applied:
  etcd:
    members:
      etcd-4: { node: node-1, ports: { client: 2479, peer: 2480 } }
      etcd-5: { node: node-2, ports: { client: 2479, peer: 2480 } }
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-4 etcd-5: exited }
only: ["recreate:etcd-4", "recreate:etcd-5"]
details: |
  recreate:etcd-4@node-1
    does container recreate node=node-1 role=etcd service=etcd-4
    if container_is container_id=id-etcd-4 node=node-1 service=etcd-4
    if container_down node=node-1 service=etcd-4
    until etcd_member_healthy etcd_member=etcd-4 is_learner=false
  recreate:etcd-5@node-2
    does container recreate node=node-2 role=etcd service=etcd-5
    if container_is container_id=id-etcd-5 node=node-2 service=etcd-5
    if container_down node=node-2 service=etcd-5
    until etcd_member_healthy etcd_member=etcd-5 is_learner=false
