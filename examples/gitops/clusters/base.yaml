# yaml-language-server: $schema=../../../schema/manifest.schema.json
# What production and staging have in common.
apiVersion: matriarch/v1
kind: Base

x-login: &login { user: deploy, sudo: true, knownHosts: ../known_hosts }

nodes:
  db-1: { ssh: *login }
  db-2: { ssh: *login }
  db-3: { ssh: *login }

# Each cluster puts its name in front of these variables, as in STAGING_SUPERUSER_PASSWORD.
secrets:
  superuser:   { env: SUPERUSER_PASSWORD }
  replication: { env: REPLICATION_PASSWORD }
  patroni:     { env: PATRONI_PASSWORD }
  authority:   { env: AUTHORITY_SECRET }
  app:         { env: APP_PASSWORD }
  store-id:    { env: BACKUP_ACCESS_KEY }
  store-key:   { env: BACKUP_SECRET_KEY }
  backup-key:  { env: BACKUP_ENCRYPTION_KEY }

etcd:
  image: quay.io/coreos/etcd:v3.5.33
  members:
    etcd-1: { node: db-1 }
    etcd-2: { node: db-2 }
    etcd-3: { node: db-3 }

postgres:
  image: ghcr.io/zalando/spilo-18:4.1-p2
  updates: 2027-01-05
  version: 17
  database: app
  replicas: 2
  databases:
    app: { owner: app }
  roles:
    app: { password: { secret: app } }
  configuration:
    postgresql:
      parameters: { max_connections: 300, work_mem: 32MB }

backups:
  storage:
    s3: { endpoint: "https://store.example" }
    accessKey: { secret: store-id }
    secretKey: { secret: store-key }
  encryption: { secret: backup-key }

tls: { ca: managed, clients: require }

haproxy: { image: "haproxy:3.2", nodes: [db-1, db-2, db-3] }

rollout: { maxLag: 16MiB, stepTimeout: 30m }
