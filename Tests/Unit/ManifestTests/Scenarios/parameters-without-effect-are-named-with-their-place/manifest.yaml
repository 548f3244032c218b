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
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  configuration:
    primary_race_backoff: 5   # of Patroni 4.2
    postgresql:
      parameters:
        log_destination: stderr
        ssl: null
        max_connections: 500
        max_wal_senders: 2
        max_replication_slots: "3"
        wal_level: minimal
        wal_keep_size: 8192kB
        work_mem: 16MB
  spiloConfiguration:
    restapi: { thread_pool_size: 20 }   # of Patroni 4.1.1
    postgresql:
      parameters:
        log_destination: stderr
        wal_level: logical
        port: 5433
        cluster_name: null
        hot_standby: "on"
        work_mem: 8MB
