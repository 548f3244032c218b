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
  image: ghcr.io/zalando/spilo-17
  database: orders
  replicas: 1
  configuration:
    tttl: 30
    wibble: 3
    permanent_slots: { app: { type: physical } }
    parameters: { work_mem: 8MB }
    postgresql: { parameters: { max_conections: 200, work_mem: 16MB, pg_stat_statements.max: 100 } }
  spiloConfiguration:
    postgresql: { parameters: { shared_bufers: 1GB } }
