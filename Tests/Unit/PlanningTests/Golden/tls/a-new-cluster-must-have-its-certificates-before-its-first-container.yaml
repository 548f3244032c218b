applied: nothing
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
plan: |
  [] -> #1 issue-certificates:node-1, node-1 has no certificates yet
  [] -> #2 issue-certificates:node-2, node-2 has no certificates yet
  [] -> #3 issue-certificates:node-3, node-3 has no certificates yet
  [1,2,3] -> #4 create:etcd-1@node-1, etcd does not exist yet
only: [certificates, etcd-1]
