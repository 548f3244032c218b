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
    postgresql:
      parameters:
        work_mem: 16
        maintenance_work_mem: 65536
        max_wal_size: "4"
        statement_timeout: 30
        lock_timeout: 0
        log_min_duration_statement: 250
        wal_keep_segments: 8
        foo_bar: 1
        pg_hba: []
        max_conections: null
        pg_stat_statements.max: 100
  spiloConfiguration:
    postgresql: { parameters: { shared_buffers: 512, effective_cache_size: 1048576 } }
