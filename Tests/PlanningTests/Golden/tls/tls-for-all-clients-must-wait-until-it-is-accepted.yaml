from: bases/with-tls
manifest: { tls: { clients: require } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [1,2,3] -> #4 recreate:postgres-2, replicaRestart, environment.ALLOW_NOSSL true → false
  [4] -> #5 recreate:postgres-3, replicaRestart, environment.ALLOW_NOSSL true → false
  [5] -> #6 checkpoint:postgres-1, postgres-1 hands over the lead
  [6] -> #7 switchover:postgres-2, writePause, postgres-1 leads and has to be recreated
  [7] -> #8 recreate:postgres-1, replicaRestart, environment.ALLOW_NOSSL true → false
  note: tls.clients: require has no effect yet, as a client may rely on the old way. To refuse connections without TLS from now on: --accept close-ports
---
command: apply --accept close-ports
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [1] -> #2 recreate:postgres-3, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [] -> #3 recreate:postgres-1, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
only: [recreate]
