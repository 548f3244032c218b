apiVersion: matriarch/v1
kind: Cluster
name: shop
secretsFile: shop.secrets.env

nodes:
  node-1: { address: node-1, privateAddress: 172.30.0.11, ssh: { user: root } }
  node-2: { address: node-2, privateAddress: 172.30.0.12, ssh: { user: root } }
  node-3: { address: node-3, privateAddress: 172.30.0.13, ssh: { user: root } }

secrets:
  superuser: { env: SUPERUSER_PASSWORD }
  replication: { env: REPLICATION_PASSWORD }
  patroni: { env: PATRONI_PASSWORD }
  app: { env: APP_PASSWORD }
  authority: { env: AUTHORITY_SECRET }
  pooler: { env: POOLER_PASSWORD }
  backup-access-key: { env: BACKUP_ACCESS_KEY }
  backup-secret-key: { env: BACKUP_SECRET_KEY }
  backup-encryption: { env: BACKUP_ENCRYPTION_KEY }

etcd:
  image: quay.io/coreos/etcd:v3.5.33@sha256:ebeb6e18d52746c28fc1f0f242eaa6c7f8936700a6e81436785c793c4ec74cf6
  members:
    etcd-1: { node: node-1 }
    etcd-2: { node: node-2 }
    etcd-3: { node: node-3 }

postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p2
  database: shop
  replicas: 2
  synchronous: true
  databases:
    shop: { owner: app }
  roles:
    app: { password: { secret: app } }

haproxy:
  image: haproxy:3.0@sha256:6243551838b895536d88a6279f744701944acbb5a4375f98d2b42ecac3b4568f
  nodes: [node-1, node-2, node-3]

pooler:
  image: edoburu/pgbouncer:v1.26.1-p0@sha256:6573153817e39b7ea955d3843be03b0a683278457cd1d56367e72743d383891c
  nodes: [node-1, node-2, node-3]

tls:
  ca: managed
  lifetime: "5 years"

backups:
  storage:
    s3: { bucket: backups, endpoint: "http://172.30.0.6:9000" }
    accessKey: { secret: backup-access-key }
    secretKey: { secret: backup-secret-key }
  encryption: { secret: backup-encryption }
rollout: { failover: fast }
