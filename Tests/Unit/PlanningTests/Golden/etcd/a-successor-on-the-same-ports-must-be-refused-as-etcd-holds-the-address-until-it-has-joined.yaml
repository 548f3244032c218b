manifest: { etcd: { members: { etcd-3: null, etcd-4: { node: node-3 } } } }
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared; env/etcd-4.first-start.env (not there) → written
  [1] -> #2 remove-etcd:etcd-3, no longer in the manifest
  [2] -> #3 remove:etcd-3@node-3, no longer in the manifest
  [3] -> #4 remove-files:node-3, no longer in the manifest
  blocked: [etcd-peer-address-in-use] etcd-4: its peer address http://10.0.0.13:2380 belongs to etcd member etcd-3; expected a unique peer address. To do: Give etcd-4 different ports (ports: { client, peer }) or another server, because etcd-3 is removed only after etcd-4 has joined. Alternatively, keep the name etcd-3.
