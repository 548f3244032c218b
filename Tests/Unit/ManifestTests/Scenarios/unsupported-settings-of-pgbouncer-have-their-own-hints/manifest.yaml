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
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
pooler:
  image: edoburu/pgbouncer:v1.24.1-p1
  nodes: [a, b]
  settings:
    pool_mode: session
    query_wait_timeout: 5
    listen_addr: "*"
    listen_backlog: 4096
    reserve_pool_timeout: 3
    transaction_timeout: 5
    max_packet_size: 4294967295
    max_client_conn: 0
haproxy: { image: "haproxy:3.0", nodes: [a, b] }
