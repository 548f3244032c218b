from: bases/with-tls
seen: { node-2: { certificates: { own: { tls/server.pem: { signer: null } } } } }
concerns:
plan:
---
from: bases/with-tls
seen: { node-2: { certificates: { own: { haproxy/server.pem: null } } } }
concerns:
plan:
---
# An apply was cut off between the files and their readers.
from: bases/with-tls
seen: { node-2: { files: { state/reload-tls.json: "{}" } } }
plan:
