# Its member may still be without a certificate. HAProxy and the replicas would refuse it.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { node-1: no route to host }
plan: nothing
only: [TLS is enabled]
