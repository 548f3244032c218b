from: bases/with-tls
secrets: { authority: another-secret-that-is-long-enough-for-it }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [1,2,3] -> #4 trust-authority:node-2, hazard authority, node-2 is to trust the new authority, too
  [4] -> #5 trust-authority:node-3, node-3 is to trust the new authority, too
  [5] -> #6 trust-authority:node-1, node-1 is to trust the new authority, too
  [6] -> #7 recreate:etcd-1@node-1, labels.matriarch.tls authority ec480d1f → authority 5a0878b6 and ec480d1f
  [7] -> #8 recreate:etcd-2@node-2, labels.matriarch.tls authority ec480d1f → authority 5a0878b6 and ec480d1f
  [8] -> #9 recreate:etcd-3@node-3, labels.matriarch.tls authority ec480d1f → authority 5a0878b6 and ec480d1f
  [6] -> #10 reload:haproxy@node-1, haproxy/haproxy.cfg (differs) → as declared
  [6] -> #11 reload:haproxy@node-2, haproxy/haproxy.cfg (differs) → as declared
  [6] -> #12 reload:haproxy@node-3, haproxy/haproxy.cfg (differs) → as declared
  [9,10,11,12] -> #13 issue-certificates:node-2, the certificate of node-2 is of the former authority
  [13] -> #14 issue-certificates:node-3, the certificate of node-3 is of the former authority
  [14] -> #15 issue-certificates:node-1, the certificate of node-1 is of the former authority
  note: the manifest has another authority than the servers. If you did not mean that, correct the secret that tls.authority is made from. Otherwise applications that check the certificate have to trust it first: matriarch authority --declared prints both
---
seen: { node-3: no route to host }
plan: |
  blocked: tls: node-3 could not be checked; expected every node reachable before the authority changes. To do: Make the node reachable or take it out of the manifest, then try again.
only: [authority changes]
---
# All would have got certificates that the running etcd and HAProxy refuse.
from: bases/with-tls
secrets: { authority: another-secret-that-is-long-enough-for-it }
seen: { node-2: { certificates: { own: { tls/server.pem: null } } } }
plan: |
  blocked: node-2: it needs a certificate now, and the manifest has another authority than the servers; expected one of the two at a time. To do: First apply with the former authority. If that is lost, apply without node-2, and add it afterwards.
only: [certificate]
