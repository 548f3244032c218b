# One that stayed was never renewed, and status told of its end for good.
from: bases/with-tls
manifest: { haproxy: { nodes: [node-1, node-2] } }
details: |
  remove-files:node-3
    does files remove node=node-3 paths=["haproxy/authority.crt","haproxy/haproxy.cfg","haproxy/server.pem"]
    until command_succeeded
only: [remove-files]
---
applied: {}
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { node-2: { files: { tls/server.pem: mine } } }
plan: |
  blocked: [certificate-path-occupied] node-2: tls/server.pem exists, but was not written by Matriarch; expected this path to be free for the server's certificates. To do: Move the file out of /opt/crm, then try again.
only: [written by Matriarch]
