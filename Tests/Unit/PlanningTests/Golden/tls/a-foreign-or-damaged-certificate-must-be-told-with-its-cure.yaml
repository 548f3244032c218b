from: bases/with-tls
seen: { node-2: { certificates: { own: { tls/server.pem: { signer: null } } } } }
concerns: |
  exit 1
  critical certificate node-2: tls/server.pem on node-2 was not signed by the cluster's CA. To do: issue a new certificate: matriarch apply
plan: |
  [] -> #1 issue-certificates:node-2, tls/server.pem on node-2 was not signed by the cluster's CA
  note: [certificate-renewal-only] the members' state cannot be checked without valid certificates. This plan only issues new certificates. After applying it, run plan again
---
from: bases/with-tls
seen: { node-2: { certificates: { own: { haproxy/server.pem: null } } } }
concerns: |
  exit 0
  warning certificate node-2: node-2 has no certificate with a matching key in haproxy/server.pem. To do: issue a new certificate: matriarch apply
plan: |
  [] -> #1 issue-certificates:node-2, node-2 has no certificate with a matching key in haproxy/server.pem
---
# An apply was cut off between the files and their readers.
from: bases/with-tls
seen: { node-2: { files: { state/reload-tls.json: "{}" } } }
plan: |
  [] -> #1 issue-certificates:node-2, the certificate of node-2 was written, but may not have been loaded
