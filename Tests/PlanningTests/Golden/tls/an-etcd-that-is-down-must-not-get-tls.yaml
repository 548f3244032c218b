# Its members would look for each other by HTTP for good.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { etcd-1 etcd-2 etcd-3: exited }
plan:
only: [without tls]
