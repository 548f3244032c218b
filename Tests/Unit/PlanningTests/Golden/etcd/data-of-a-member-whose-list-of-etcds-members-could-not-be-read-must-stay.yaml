seen: { etcd-1 etcd-3: refused, etcd-2: exited }
plan: |
  [] -> #1 start:etcd-2@node-2, its container has exited
  alarm: etcd-1 could not be checked: refused
  alarm: etcd-3 could not be checked: refused
