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
    deleted_key: null
    postgresql: { create_replica_methods: [snapshot], snapshot: { keep_data: true } }
  spiloConfiguration:
    bootstrap: { method: seed, seed: { command: /seed.sh } }
    log: { loggers: { urllib3: DEBUG } }
  tags: { rack: r1, upstream: a, name: first }
  environment: { TZ: UTC, LANG: C, https_proxy: "http://proxy:3128", PGTZ: UTC, AWS_PROFILE: a, CLONE_WAL_S3_BUCKET: b }
  members:
    postgres-1: { node: a, image: "registry.example/database:1", environment: { OWN_SETTING: a } }
