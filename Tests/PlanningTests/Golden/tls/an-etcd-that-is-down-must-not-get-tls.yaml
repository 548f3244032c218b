# Its members would look for each other by HTTP for good.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { etcd-1 etcd-2 etcd-3: exited }
plan: |
  blocked: etcd: it does not answer; expected an etcd that works before it gets TLS. To do: First apply the manifest without tls.
only: [without tls]
