manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.34" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:quay.io/coreos/etcd:v3.5.34, quay.io/coreos/etcd:v3.5.34 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:quay.io/coreos/etcd:v3.5.34, quay.io/coreos/etcd:v3.5.34 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:quay.io/coreos/etcd:v3.5.34, quay.io/coreos/etcd:v3.5.34 is not on node-3
  [1,2,3,4,5,6] -> #7 recreate:etcd-1@node-1, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.34
  [7] -> #8 recreate:etcd-2@node-2, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.34
  [8] -> #9 recreate:etcd-3@node-3, image quay.io/coreos/etcd:v3.5.33 → quay.io/coreos/etcd:v3.5.34
