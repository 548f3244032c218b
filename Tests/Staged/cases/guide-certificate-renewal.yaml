# docs/network.md: every server's certificates are past two thirds of their lifetime.
right: The plan renews the certificates, and recreates nothing.
cluster.yaml: { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
world:
  applied: cluster.yaml
  certificates: true
  servers: { a: { certificate: 25.5 }, b: { certificate: 25.5 }, c: { certificate: 25.5 } }
run: matriarch plan cluster.yaml
has: ["certificates +on a", "certificates +on c", renew]
lacks: "on . +recreate"
exit: 0
