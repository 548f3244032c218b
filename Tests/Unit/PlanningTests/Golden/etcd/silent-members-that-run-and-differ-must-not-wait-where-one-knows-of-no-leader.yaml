# Their guard says when they may: beside each other once the loss is proven.
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-1: { isHealthy: false, leaderID: null }, etcd-2 etcd-3: refused }
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-2@node-2, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [] -> #2 recreate:etcd-3@node-3, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [1,2] -> #3 recreate:etcd-1@node-1, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
details: |
  recreate:etcd-2@node-2
    does container recreate node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if etcd_loses_nothing etcd_member=etcd-2: mustLast("etcd has no leader; waiting for an election", after: 20.0 seconds)
    until etcd_member_healthy etcd_member=etcd-2 is_learner=false
  recreate:etcd-3@node-3
    does container recreate node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if etcd_loses_nothing etcd_member=etcd-3: mustLast("etcd has no leader; waiting for an election", after: 20.0 seconds)
    until etcd_member_healthy etcd_member=etcd-3 is_learner=false
  recreate:etcd-1@node-1
    does container recreate node=node-1 role=etcd service=etcd-1
    if container_is container_id=id-etcd-1 node=node-1 service=etcd-1
    if etcd_healthy besides=[]: wait("etcd member etcd-1 is not healthy")
    until etcd_member_healthy etcd_member=etcd-1 is_learner=false
