manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-2: { isHealthy: false } }
only: ["recreate:etcd-2"]
details: |
  recreate:etcd-2@node-2
    does container recreate node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if etcd_healthy besides=["etcd-2"]
    until etcd_member_healthy etcd_member=etcd-2 is_learner=false
