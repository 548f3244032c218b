applied: nothing
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
plan:
only: [certificates, etcd-1]
