apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
  access: { env: ACCESS }
  key: { env: KEY }
postgres:
  image: ghcr.io/zalando/spilo-15:3.2-p3
  database: orders
  replicas: 2
backups:
  store:
    s3: { bucket: orders-backups, endpoint: "https://192.0.2.9:9000" }
    accessKey: { secret: access }
    secretKey: { secret: key }
