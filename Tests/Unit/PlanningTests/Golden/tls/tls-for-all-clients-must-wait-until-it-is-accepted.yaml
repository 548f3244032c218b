from: bases/with-tls
manifest: { tls: { clients: require } }
plan: |
  note: [plaintext-still-accepted] tls.clients: require has no effect yet, because existing clients may still connect without TLS. To refuse connections without TLS, apply with --accept close-ports
---
command: apply --accept close-ports
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [1] -> #2 recreate:postgres-3, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
  [] -> #3 recreate:postgres-1, replicaRestart, hazard close-ports, environment.ALLOW_NOSSL true → 
only: [recreate]
