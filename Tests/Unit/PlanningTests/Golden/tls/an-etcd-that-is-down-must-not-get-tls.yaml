# Its members would look for each other by HTTP for good.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { etcd-1 etcd-2 etcd-3: exited }
plan: |
  blocked: [tls-needs-etcd] etcd: etcd is not responding; expected a working etcd cluster before TLS is enabled. To do: Apply the manifest without tls first.
only: [without tls]
