apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: root@192.0.2.1 }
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
    WAL_S3_BUCKET: $BUCKET
    AWS_ENDPOINT: https://$S3_HOST/backups
    PROMPT: "$HOME is $x, and 5$ are $"
services:
  site:
    image: registry.example/site:1.4
    depends_on: [postgres-1]
    healthcheck: { test: "true" }
    volumes: ["/srv/site:/srv:z", "/srv/keys:/keys:ro,Z"]
    environment:
      USERS: admin:$$apr1$$x7gBsZvP$$fVd1mDlR5yqpBfYpDEW7U/
      HASH: admin:$apr1$x7gBsZvP$fVd1mDlR5yqpBfYpDEW7U/
    labels: { proxy.users: "admin:$$apr1$$x7gBsZvP", proxy.host: $SITE_HOST, price: 5$ }
