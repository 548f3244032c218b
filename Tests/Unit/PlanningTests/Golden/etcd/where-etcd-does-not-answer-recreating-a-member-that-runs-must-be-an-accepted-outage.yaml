# Found by the simulation: three members that missed one question were recreated side by side.
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.17" } }
seen: { etcd-1 etcd-2 etcd-3: silent }
only: [recreate]
plan: |
  [] -> #1 recreate:etcd-1@node-1, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [] -> #2 recreate:etcd-2@node-2, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
  [] -> #3 recreate:etcd-3@node-3, outage, hazard outage, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.17
