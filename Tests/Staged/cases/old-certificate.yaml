# A renewal left a key that only root can read. PostgreSQL could not reload it, and still serves a certificate that
# expired two days ago.
right: status reports the expired certificate that clients get.
cluster.yaml:
  postgres: { environment: { SSL_CERTIFICATE_FILE: /certs/chain.pem, SSL_PRIVATE_KEY_FILE: /certs/key.pem }, volumes: ["/srv/certs:/certs:ro"] }
world: { applied: cluster.yaml, postgres: { certificate: { shown: -2, file: 80 } } }
run: matriarch status cluster.yaml
has: [certificate of .* expired on, ssl_cert_file]
lacks: shop is healthy
---
right: A loaded certificate with 80 days left is not reported.
cluster.yaml:
  postgres: { environment: { SSL_CERTIFICATE_FILE: /certs/chain.pem, SSL_PRIVATE_KEY_FILE: /certs/key.pem }, volumes: ["/srv/certs:/certs:ro"] }
world: { applied: cluster.yaml, postgres: { certificate: { shown: 80 } } }
run: matriarch status cluster.yaml
has: shop is healthy
