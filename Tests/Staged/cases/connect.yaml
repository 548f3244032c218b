# The samples of docs/connect.md: a cluster with TLS and a role for the application.
right: connect prints every form with verify-full, saves the CA certificate, and hides the password.
cluster.yaml: &cluster
  secrets: { authority: { env: AUTHORITY_SECRET }, app: { env: APP_PASSWORD } }
  tls: { ca: managed }
  postgres: { databases: { shop: { owner: app } }, roles: { app: { password: { secret: app } } } }
world: { applied: cluster.yaml, certificates: true }
run: >-
  sh -c 'APP_PASSWORD=not-shown matriarch connect cluster.yaml && stat -c "mode %a" shop-ca.crt && openssl x509 -noout -subject -in shop-ca.crt'
has:
  - "postgresql://app@10.0.0.1:5000,10.0.0.2:5000,10.0.0.3:5000/shop\\?connect_timeout=3&sslmode=verify-full&sslrootcert=/.*/shop-ca.crt"
  - "jdbc:postgresql://"
  - mode 644
  - Matriarch authority of shop
lacks: not-shown
exit: 0
---
right: The password is shown on request, and no other secret is needed for that.
cluster.yaml:
  secrets: { superuser: { env: NOT_SET }, app: { env: APP_PASSWORD } }
  postgres: { roles: { app: { password: { secret: app } } } }
run: env APP_PASSWORD=p@ss/word matriarch connect cluster.yaml --format uri --show-password
has: ["^postgresql://app:p%40ss%2Fword@"]
exit: 0
---
right: A file that is not a certificate is never overwritten.
cluster.yaml: { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
run: sh -c 'matriarch connect cluster.yaml --role postgres --ca-file cluster.yaml; echo "exit $?"; head -1 cluster.yaml'
has: [exists and is not a CA certificate, exit 3, apiVersion]
---
right: A bundle of other certificates is not replaced, and the pooler is offered at the address that it listens on.
before.yaml: &before { secrets: { authority: { env: AUTHORITY_SECRET } }, tls: { ca: managed } }
cluster.yaml: { <<: *before, haproxy: { exposeClients: true }, pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a] } }
world: { applied: before.yaml, certificates: true }
run: >-
  sh -c 'echo "-----BEGIN CERTIFICATE-----other" >bundle.crt; matriarch connect cluster.yaml --role app --ca-file bundle.crt; cat bundle.crt;
  matriarch connect cluster.yaml --role app --format uri'
has: [contains other certificates, CERTIFICATE-----other, "app@10.0.0.1:6432/"]
