manifest:
  etcd:
    members: { etcd-3: null, etcd-4: { node: node-3, ports: { client: 2479, peer: 2480 } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared; env/etcd-4.first-start.env (not there) → written
  [1,2,3] -> #4 add-etcd:etcd-4, etcd member etcd-4
  [4] -> #5 promote-etcd:etcd-4, a learner becomes a voting member once it has caught up
  [5] -> #6 remove-etcd:etcd-3, no longer in the manifest
  [6] -> #7 reload:postgres-2@node-2, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2479'
  [7] -> #8 reload:postgres-3@node-3, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2479'
  [8] -> #9 reload:postgres-1@node-1, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2479'
  [6] -> #10 remove:etcd-3@node-3, no longer in the manifest
  [10] -> #11 remove-files:node-3, no longer in the manifest
