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
  access: { env: ACCESS }
  key: { env: KEY }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  configuration: { postgresql: { parameters: { archive_timeout: 1h } } }
  environment:
    AWS_REGION: eu-south-1
    WAL_S3_BUCKET: old
    USE_WALG_BACKUP: true
    BACKUP_SCHEDULE: 0 1 * * *
  members:
    postgres-1: { node: a, environment: { WALG_COMPRESSION_METHOD: zstd } }
  spiloConfiguration:
    postgresql:
      parameters: { archive_command: my-archive %p }
      recovery_conf: { restore_command: my-archive %f %p }
backups:
  store:
    s3: { bucket: orders-backups, endpoint: "http://192.0.2.9:9000" }
    accessKey: { secret: access }
    secretKey: { secret: key }
