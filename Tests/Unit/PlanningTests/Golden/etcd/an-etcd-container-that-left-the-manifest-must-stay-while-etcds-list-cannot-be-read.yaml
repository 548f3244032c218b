manifest: { etcd: { members: { etcd-3: null } } }
seen: { etcd-1 etcd-2 etcd-3: refused }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [1,2,3] -> #4 reload:postgres-2@node-2, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379'
  [4] -> #5 reload:postgres-3@node-3, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379'
  [5] -> #6 reload:postgres-1@node-1, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379','10.0.0.12:2379'
  note: [removal-deferred] etcd-3 on node-3 is no longer in the manifest, but is not removed until etcd's member list can be read
  alarm: etcd-1 could not be checked: refused
  alarm: etcd-2 could not be checked: refused
