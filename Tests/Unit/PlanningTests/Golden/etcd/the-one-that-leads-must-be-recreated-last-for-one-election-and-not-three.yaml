manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-1 etcd-2 etcd-3: { leaderID: 1 } }
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-2@node-2, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [1] -> #2 recreate:etcd-3@node-3, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [2] -> #3 recreate:etcd-1@node-1, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
