# The renewal left a key that only root can read. Postgres logged "SSL configuration was not reloaded", and still shows
# the certificate that ended two days ago.
right: The certificate that clients get has ended, and status says so.
cluster.yaml:
  postgres: { environment: { SSL_CERTIFICATE_FILE: /certs/chain.pem, SSL_PRIVATE_KEY_FILE: /certs/key.pem }, volumes: ["/srv/certs:/certs:ro"] }
world: { applied: cluster.yaml, postgres: { certificate: { shown: -2, file: 80 } } }
run: matriarch status cluster.yaml
has: certificate
lacks: shop is healthy
---
right: One that is loaded and has 80 days left needs no word.
cluster.yaml:
  postgres: { environment: { SSL_CERTIFICATE_FILE: /certs/chain.pem, SSL_PRIVATE_KEY_FILE: /certs/key.pem }, volumes: ["/srv/certs:/certs:ro"] }
world: { applied: cluster.yaml, postgres: { certificate: { shown: 80 } } }
run: matriarch status cluster.yaml
has: shop is healthy
