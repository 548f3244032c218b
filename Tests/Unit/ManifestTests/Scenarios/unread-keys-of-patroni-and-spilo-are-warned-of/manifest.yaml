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
  image: ghcr.io/zalando/spilo-17:4.1-p2
  database: orders
  replicas: 2
  configuration:
    use_pg_rewind: true
    nofailover: true
    max_lag_on_failover: 1048576
    slots: { feed: { type: logical, database: orders, plugins: pgoutput } }
    ignore_slots: [{ nmae: other }]
    postgresql: { synchronous_mode: true, callbacks: { on_start: /start.sh } }
  spiloConfiguration:
    ttl: 60
    log: { levl: DEBUG }
    postgresql: { use_slots: false, callbacks: { on_role_changed: /role.sh } }
  tags: { no_loadbalance: true }
  environment: { PG_VERSION: "17", MAX_CONNECTIONS: 200, SYNCHRONOUS_MODE: true, POSTGRES_DB: orders }
  members:
    postgres-1: { node: a, tags: { noFailover: true }, environment: { BACKUP_DAYS_TO_RETAIN: 7 } }
