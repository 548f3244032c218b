from: bases/with-tls
manifest: { tls: null, secrets: { authority: null } }
plan: |
  blocked: etcd-1 on node-1: it has certificates, and the manifest has no tls; expected tls in the manifest. To do: Write it again. Matriarch does not take TLS from a cluster.
only: [has no tls, recreate]
