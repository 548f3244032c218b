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
  image: bitnami/etcd:3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: docker.io/library/postgres:17
  database: orders
  replicas: 2
  members:
    postgres-1: { node: a, image: "supabase/postgres:15.8.1.060" }
    postgres-2: { node: b, image: "registry.example/postgres:17-patroni" }
