# Simulated: it was recreated as soon as the other was back, and etcd had one of two voters.
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen:
  etcd-1: { isHealthy: false, leaderID: null, members: { etcd-3: null } }
  etcd-2 etcd-3: exited
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-2@node-2, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [] -> #2 recreate:etcd-3@node-3, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
---
seen:
  etcd-1:
    members:
      etcd-3: { id: 3, isLearner: false, peerURLs: ["http://10.0.0.13:2380"], hasStarted: true }
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-2@node-2, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [] -> #2 recreate:etcd-3@node-3, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [1,2] -> #3 recreate:etcd-1@node-1, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
