# Its member may still be without a certificate. HAProxy and the replicas would refuse it.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { node-1: no route to host }
plan: |
  blocked: [server-unreachable] tls: node-1 could not be checked; expected every server to be reachable before TLS is enabled. To do: Make the server reachable or remove it from the manifest, then try again.
only: [TLS is enabled]
