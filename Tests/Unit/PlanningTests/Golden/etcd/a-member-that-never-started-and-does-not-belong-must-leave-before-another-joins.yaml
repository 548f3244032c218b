# It has no name, so it was passed over, and etcd takes no other learner beside it.
manifest:
  etcd:
    members:
      etcd-4: { node: node-1, ports: { client: 2479, peer: 2480 } }
      etcd-5: { node: node-2, ports: { client: 2479, peer: 2480 } }
seen:
  etcd-1 etcd-2 etcd-3:
    members:
      "": { id: 2392720837, isLearner: true, peerURLs: ["http://10.0.0.99:2380"], hasStarted: false }
only: [-etcd]
plan: |
  [] -> #1 remove-etcd:8e9e05c5, no longer in the manifest
  [1] -> #2 add-etcd:etcd-4, etcd member etcd-4
  [2] -> #3 promote-etcd:etcd-4, a learner becomes a voting member once it has caught up
  [3] -> #4 add-etcd:etcd-5, etcd member etcd-5
  [4] -> #5 promote-etcd:etcd-5, a learner becomes a voting member once it has caught up
---
only: ["remove-etcd:"]
later: {}
details: |
  remove-etcd:8e9e05c5
    does etcd remove etcd_member=8e9e05c5
    if etcd_healthy besides=["8e9e05c5"]
    until etcd_member_absent etcd_member=8e9e05c5: wait("etcd still lists 8e9e05c5")
    dead end: etcd lists 8e9e05c5 again
---
later: { etcd-1 etcd-2 etcd-3: { members: { "": null } } }
only: ["remove-etcd:"]
details: |
  remove-etcd:8e9e05c5
    does etcd remove etcd_member=8e9e05c5
    if etcd_healthy besides=["8e9e05c5"]
    until etcd_member_absent etcd_member=8e9e05c5: holds
