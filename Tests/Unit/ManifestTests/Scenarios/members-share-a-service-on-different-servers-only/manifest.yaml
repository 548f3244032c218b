apiVersion: matriarch/v1
kind: Cluster
name: orders
project: { network: host }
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
    etcd-a: { node: a, service: etcd }
    etcd-b: { node: b, service: etcd }
    etcd-c: { node: c, service: haproxy }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 4
  members:
    pg-a: { node: a, service: patroni }
    pg-b: { node: b, service: patroni }
    pg-c: { node: b, service: patroni }
    pg-d: { node: c, service: pg-e }
    pg-e: { node: c }
