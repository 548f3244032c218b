# Its member may still be without a certificate. HAProxy and the replicas would refuse it.
manifest: { secrets: { authority: { env: C } }, tls: { authority: managed } }
seen: { node-1: no route to host }
plan: |
  blocked: tls: node-1 could not be checked; expected every node reachable before a cluster gets TLS. To do: Make the node reachable or take it out of the manifest, then try again.
only: [gets TLS]
