# S14: it shows a member without certificates.
from: bases/with-tls
seen: { postgres-2: { container: { labels: { matriarch.tls: null } } } }
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, labels.matriarch.tls (not set) → on
only: [etcd, check-members, "recreate:"]
---
# It is back from a snapshot, with a certificate of an authority that nobody else knows.
from: bases/with-tls
seen: { node-2: { certificates: { own: { tls/server.pem: { signer: "0123456789abcdef" } } } } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 was signed by the previous CA
