manifest:
  etcd:
    members:
      etcd-4: { node: node-1, ports: { client: 2479, peer: 2480 } }
      etcd-5: { node: node-2, ports: { client: 2479, peer: 2480 } }
only: [etcd]
plan: |
  [] -> #1 add-etcd:etcd-4, etcd member etcd-4
  [1] -> #2 promote-etcd:etcd-4, a learner becomes a voting member once it has caught up
  [2] -> #3 add-etcd:etcd-5, etcd member etcd-5
  [3] -> #4 promote-etcd:etcd-5, a learner becomes a voting member once it has caught up
