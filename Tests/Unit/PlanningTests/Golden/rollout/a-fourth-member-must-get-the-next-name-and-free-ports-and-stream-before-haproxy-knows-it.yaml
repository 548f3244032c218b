manifest: { postgres: { replicas: 3 } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared; env/postgres-4.env (not there) → written
  [1] -> #2 add:postgres-4, postgres-4 does not exist
  [2] -> #3 reload:haproxy@node-1, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-4
  [2] -> #4 reload:haproxy@node-2, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-4
  [2] -> #5 reload:haproxy@node-3, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-4
  note: [replica-shares-server] postgres-4 shares node-1 with postgres-1, so it does not protect against the loss of that server
---
# A new cluster got no note.
applied: nothing
manifest: { postgres: { replicas: 3 } }
only: [replica-shares-server]
plan: |
  note: [replica-shares-server] postgres-4 shares node-1 with postgres-1, so it does not protect against the loss of that server
