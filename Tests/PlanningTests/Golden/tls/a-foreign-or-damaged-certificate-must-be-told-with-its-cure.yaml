from: bases/with-tls
seen: { node-2: { certificates: { own: { tls/server.pem: { signer: null } } } } }
concerns: |
  exit 1
  critical certificate node-2: tls/server.pem on node-2 is not of the cluster's authority. To do: give it a new one: matriarch apply
plan: |
  [] -> #1 issue-certificates:node-2, tls/server.pem on node-2 is not of the cluster's authority
  note: without valid certificates nobody can tell how the members are. This plan gives new ones, and does nothing else. Then run plan again
---
from: bases/with-tls
seen: { node-2: { certificates: { own: { haproxy/server.pem: null } } } }
concerns: |
  exit 0
  warning certificate node-2: node-2 has no certificate with its key in haproxy/server.pem. To do: give it a new one: matriarch apply
plan: |
  [] -> #1 issue-certificates:node-2, node-2 has no certificate with its key in haproxy/server.pem
---
# An apply was cut off between the files and their readers.
from: bases/with-tls
seen: { node-2: { files: { state/reload-tls.json: "{}" } } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 was written, and perhaps not loaded
