applied: { etcd: { members: { etcd-3: null } } }
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-1@node-1, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [1] -> #2 recreate:etcd-2@node-2, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
