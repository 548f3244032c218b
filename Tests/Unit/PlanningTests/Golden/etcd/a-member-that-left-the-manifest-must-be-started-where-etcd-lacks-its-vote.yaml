# Found by the simulation: one of two voters had left the manifest and was down, for ever.
manifest: { etcd: { members: { etcd-2: null, etcd-3: null } } }
seen: { etcd-1 etcd-2: silent, etcd-3: exited }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [1,2,3] -> #4 start:etcd-3@node-3, its container has exited. etcd has no quorum, and may need this member's vote before the member can be removed
  [4] -> #5 recreate:postgres-2, replicaRestart, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379'
  [5] -> #6 recreate:postgres-3, replicaRestart, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379'
  [6] -> #7 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [7] -> #8 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [8] -> #9 recreate:postgres-1, replicaRestart, environment.ETCD3_HOSTS '10.0.0.11:2379','10.0.0.12:2379','10.0.0.13:2379' → '10.0.0.11:2379'
  note: [removal-deferred] etcd-2 on node-2 is no longer in the manifest, but is not removed until etcd's member list can be read
  note: [removal-deferred] etcd-3 on node-3 is no longer in the manifest, but is not removed until etcd's member list can be read
  alarm: etcd-1 could not be checked: silent
