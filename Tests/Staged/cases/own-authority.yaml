# The company's store has a certificate of the company's own authority.
right: SSL_CERT_FILE does not reach the backups, and the answer says what does.
cluster.yaml:
  secrets: { key: { env: ADMIN_PASSWORD }, secret: { env: APP_PASSWORD } }
  postgres: { environment: { SSL_CERT_FILE: /certs/ca.pem }, volumes: ["/etc/certs:/certs:ro"] }
  backups: { store: { s3: { bucket: shop-backups, endpoint: "https://minio.corp.example:9000" }, accessKey: { secret: key }, secretKey: { secret: secret } }, encryption: { secret: secret } }
run: matriarch validate cluster.yaml
has: SSL_CERT_FILE
