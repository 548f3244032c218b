# The samples of docs/setup/connect.md: a cluster with TLS and a role for the application.
right: connect prints a pooled and a direct URL with keepalives and verify-full, saves the CA certificate, and hides the password.
cluster.yaml: &cluster
  secrets: { authority: { env: AUTHORITY_SECRET }, app: { env: APP_PASSWORD } }
  tls: { ca: managed }
  postgres: { databases: { shop: { owner: app } }, roles: { app: { password: { secret: app } } } }
  pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a, b, c], settings: { pool_mode: transaction } }
world: { applied: cluster.yaml, certificates: true }
run: >-
  sh -c 'APP_PASSWORD=not-shown matriarch connect cluster.yaml && stat -c "mode %a" shop-ca.crt && openssl x509 -noout -subject -in shop-ca.crt'
has:
  - "postgresql://app@10.0.0.1:6432,10.0.0.2:6432,10.0.0.3:6432/shop\\?connect_timeout=10&keepalives_idle=3&.*&tcp_user_timeout=8000&sslmode=verify-full&sslrootcert=/.*/shop-ca.crt"
  - "Direct, for migrations, dumps.*\\n  postgresql://app@10.0.0.1:5000,"
  - Django, SQLAlchemy, Rails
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
cluster.yaml: { <<: *before, haproxy: { exposeClients: true }, pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a], settings: { pool_mode: transaction } } }
world: { applied: before.yaml, certificates: true }
run: >-
  sh -c 'echo "-----BEGIN CERTIFICATE-----other" >bundle.crt; matriarch connect cluster.yaml --role app --ca-file bundle.crt; cat bundle.crt;
  matriarch connect cluster.yaml --role app --format uri'
has: [contains other certificates, CERTIFICATE-----other, "app@10.0.0.1:6432/"]
---
right: The settings for a client can be saved as they are, and a client without a complete URL is not given one.
cluster.yaml: { secrets: { app: { env: APP_PASSWORD } }, postgres: { roles: { app: { password: { secret: app } } } } }
run: >-
  sh -c 'matriarch connect cluster.yaml --for django >settings.py; python3 -B -c "import settings; print(settings.DATABASES)";
  matriarch connect cluster.yaml --for node-postgres >/dev/null; matriarch connect cluster.yaml --for rails --format env'
has: ["'tcp_user_timeout': 8000", node-postgres accepts only one host, no URL can carry the settings for rails]
exit: 1
