# Where nothing restores from an archive, 3.0.4 and later leave the field out.
seen: { postgres-3: { replicationState: null, patroniVersion: "4.0.7" } }
plan: |
  [] -> #1 restart:postgres-3, replicaRestart, it is running but not streaming
