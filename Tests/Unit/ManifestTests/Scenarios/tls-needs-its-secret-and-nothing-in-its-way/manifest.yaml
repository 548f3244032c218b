apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
etcd:
  image: quay.io/coreos/etcd:v3.4.30
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  environment: { SSL_CERTIFICATE_FILE: /certs/own.crt, ALLOW_NOSSL: "true", WALG_S3_PREFIX: "s3://copies" }
haproxy: { image: "haproxy:3.0", nodes: [a], ports: { gateway: 8443 } }
tls: { authority: managed, clients: require, lifetime: 11 years, names: ["db.example:5432"] }
