# etcd takes one learner at a time: each plan failed at adding the second.
manifest:
  etcd: { members: { etcd-0: { node: node-1, ports: { client: 2479, peer: 2480 } } } }
seen: { etcd-1 etcd-2 etcd-3: { members: { etcd-3: { isLearner: true } } } }
only: [-etcd]
plan: |
  [] -> #1 promote-etcd:etcd-3, a learner becomes a voting member once it has caught up
  [1] -> #2 add-etcd:etcd-0, etcd member etcd-0
  [2] -> #3 promote-etcd:etcd-0, a learner becomes a voting member once it has caught up
