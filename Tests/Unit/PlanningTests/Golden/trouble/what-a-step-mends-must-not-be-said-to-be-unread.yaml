seen: { haproxy@node-1: exited, etcd-3: exited }
plan: |
  [] -> #1 start:etcd-3@node-3, its container has exited
  [] -> #2 start:haproxy@node-1, its container has exited
