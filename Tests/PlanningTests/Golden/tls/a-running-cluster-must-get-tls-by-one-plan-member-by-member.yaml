manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
details:
only: [list-etcd:etcd-1, close-etcd:etcd-1]
---
plan:
