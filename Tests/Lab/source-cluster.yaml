# yaml-language-server: $schema=../../schema/manifest.schema.json
# A Matriarch cluster on an earlier major version, as the source of a migration into the lab's default cluster.
apiVersion: matriarch/v1
kind: Cluster
name: old

nodes:
  hil-1:
    address: 172.30.0.20
    ssh: { user: root, identity: .state/id_lab, knownHosts: .state/known_hosts }

secrets:
  superuser:   { env: PGPASSWORD_SUPERUSER }
  replication: { env: PGPASSWORD_STANDBY }
  patroni:     { env: PATRONI_PASSWORD }
  authority:   { env: AUTHORITY_SECRET }
  pooler:      { env: POOLER_PASSWORD }
  app:         { env: APP_PASSWORD }
  reports:     { env: REPORTS_PASSWORD }

etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: hil-1 }

postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p2
  updates: none
  version: 15
  database: crm
  replicas: 1
  databases:
    crm: { owner: app }
  roles:
    app: { password: { secret: app } }
    reports: { password: { secret: reports }, reads: [crm] }
  # docs/setup/migrate.md asks for these two settings.
  configuration:
    ignore_slots: [{ type: logical, plugin: pgoutput }]
    postgresql: { parameters: { wal_level: logical } }

tls: { ca: managed, clients: require }
backups: none
pooler: { image: "edoburu/pgbouncer:v1.24.1-p1", nodes: [hil-1], settings: { pool_mode: transaction } }
haproxy: { image: "haproxy:3.0", nodes: [hil-1] }
