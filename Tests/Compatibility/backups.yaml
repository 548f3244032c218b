# The cluster of `record-backups`. The retention period keeps the recorded backups from expiring in later tests.
apiVersion: matriarch/v1
kind: Cluster
name: lab
project: { name: lab, directory: /opt/lab }
nodes:
  node-1: { address: 172.30.0.11 }
secrets:
  superuser: { env: PGPASSWORD_SUPERUSER }
  replication: { env: PGPASSWORD_STANDBY }
  app: { env: APP_PASSWORD }
  store-key: { env: BACKUP_ACCESS_KEY }
  store-secret: { env: BACKUP_SECRET_KEY }
  backup-key: { env: BACKUP_ENCRYPTION_KEY }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: node-1 }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  version: 17
  database: postgres
  replicas: 0
  roles:
    app: { password: { secret: app } }
backups:
  storage:
    s3: { endpoint: "http://172.30.0.6:9000", bucket: backups, prefix: databases }
    accessKey: { secret: store-key }
    secretKey: { secret: store-secret }
  encryption: { secret: backup-key }
  incrementals: 1
  retention: 36500 days
