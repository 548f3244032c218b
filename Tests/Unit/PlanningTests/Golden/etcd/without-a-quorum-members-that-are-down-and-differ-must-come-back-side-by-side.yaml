# The first to come back waited for its health, which it has from the next one alone. One that restarts runs, and
# votes, between its ends: a quorum that it makes is not broken (S5).
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-1: { isHealthy: false, leaderID: null }, etcd-2: exited, etcd-3: restarting }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:quay.io/coreos/etcd:v3.5.17, quay.io/coreos/etcd:v3.5.17 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:quay.io/coreos/etcd:v3.5.17, quay.io/coreos/etcd:v3.5.17 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:quay.io/coreos/etcd:v3.5.17, quay.io/coreos/etcd:v3.5.17 is not on node-3
  [1,2,3,4,5,6] -> #7 recreate:etcd-2@node-2, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [1,2,3,4,5,6] -> #8 recreate:etcd-3@node-3, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [7,8] -> #9 recreate:etcd-1@node-1, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  note: [etcd-version-vulnerable] etcd 3.5.17 has a denial-of-service vulnerability: anyone who can reach its ports can exhaust its memory. Set etcd.image to v3.5.33 or a later 3.5 release, and apply
---
only: ["recreate:"]
details: |
  recreate:etcd-2@node-2
    does container recreate node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if container_down node=node-2 service=etcd-2
    until etcd_member_healthy etcd_member=etcd-2 is_learner=false
  recreate:etcd-3@node-3
    does container recreate node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if container_down node=node-3 service=etcd-3
    if etcd_loses_nothing etcd_member=etcd-3: mustLast("etcd has no leader; waiting for an election", after: 20.0 seconds)
    until etcd_member_healthy etcd_member=etcd-3 is_learner=false
  recreate:etcd-1@node-1
    does container recreate node=node-1 role=etcd service=etcd-1
    if container_is container_id=id-etcd-1 node=node-1 service=etcd-1
    if etcd_healthy besides=[]: wait("etcd member etcd-1 is not healthy")
    until etcd_member_healthy etcd_member=etcd-1 is_learner=false
