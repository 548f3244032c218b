apiVersion: matriarch/v1
kind: Cluster
name: shop
nodes:
  a: { address: 203.0.113.11 }
  b: { address: 203.0.113.12, privateAddress: 203.0.113.99 }
  c: { address: c.example }
  d: { address: 203.0.113.14, privateAddress: 192.0.2.14 }
  e: { address: 10.0.0.15 }
  # It holds nothing of the cluster: only a service that others reach.
  web: { address: 203.0.113.16 }
secrets:
  superuser: { env: A }
  replication: { env: B }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: d }
postgres: { image: ghcr.io/zalando/spilo-17:4.0-p3, database: shop, replicas: 2, nodes: [c, d, e] }
services:
  site: { image: registry.example/site:1, node: web }
