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
        wal_level: logcal
        hot_standby: true
        synchronous_commit: remote-apply
        password_encryption: SCRAM-SHA-256
        wal_compression: 'on'
        max_connections: lots
        work_mem: 4mb
        maintenance_work_mem: 1.5GB
        statement_timeout: 30 sec
        lock_timeout: 5 s
        max_wal_size: null
        max_standby_streaming_delay: -1
        log_line_prefix: "4 gigs"
        log_min_duration_statement: 250mss
        log_duration: on
