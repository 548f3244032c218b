apiVersion: matriarch/v1
kind: Cluster
name: shop
project: { name: shop, directory: /opt/shop }
nodes:
  a: { address: 192.0.2.11, ssh: { user: root } }
  b: { address: b.example, privateAddress: 10.0.0.1, ssh: { user: root } }
  c: { address: 192.0.2.13, ssh: { user: root } }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: a }, etcd-2: { node: b }, etcd-3: { node: c } }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  resources: { memory: 99999999999TiB }
haproxy:
  image: haproxy:3.0
  nodes: [a]
  ports: { write: 5000, read: 0x1389, stats: 7000 }
