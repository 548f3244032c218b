apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 203.0.113.1 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: a } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: orders, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [a] }
---
apiVersion: matriarch/v1
kind: Cluster
name: shop
nodes:
  b: { address: db.shop.example, privateAddress: 203.0.113.2 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: b } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [b], exposeClients: true }
---
apiVersion: matriarch/v1
kind: Cluster
name: closed
nodes:
  c: { address: 203.0.113.3, privateAddress: 127.0.0.1 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: c } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: closed, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [c] }
---
apiVersion: matriarch/v1
kind: Cluster
name: named
nodes:
  d: { address: db.named.example }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: d } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: named, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [d] }
---
apiVersion: matriarch/v1
kind: Cluster
name: inside
nodes:
  e: { address: db.inside.example, privateAddress: 10.0.0.5 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: e } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: inside, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [e] }
