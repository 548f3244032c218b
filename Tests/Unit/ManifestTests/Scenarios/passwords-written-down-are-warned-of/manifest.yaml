apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  environment:
    AWS_SECRET_ACCESS_KEY: abcdef
    SOME_PASSWORD: hunter2
    SOME_PASSWORD_FILE: /run/secrets/x
    USE_SECRETS: true
    A_KEY: { secret: superuser }
    B_KEY: "${secret.superuser}"
    URL: postgres://app:hunter2@db/x
    OTHER: http://host:80/a@b
    APP_TOKEN: hunter2
    SMTP_PASS: hunter2
    TOKEN_URL: https://login.example/token
    TOKEN_LIFETIME: 1h
    DEPLOYS: ghp_0123456789abcdefghijABCDEFGHIJ012345
