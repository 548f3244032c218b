from: bases/with-tls
manifest: { tls: { clients: require } }
plan: |
  note: tls.clients: require has no effect yet, as a client may rely on the old way. To refuse connections without TLS from now on: --accept close-ports
---
command: apply --accept close-ports
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [1] -> #2 recreate:postgres-3, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [] -> #3 recreate:postgres-1, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
only: [recreate]
