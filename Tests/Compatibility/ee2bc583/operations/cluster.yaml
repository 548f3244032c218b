apiVersion: matriarch/v1
kind: Cluster
name: lab
project: { name: lab, directory: /opt/lab }
nodes:
  node-1: { address: 172.30.0.11 }
  node-2: { address: 172.30.0.12 }
  node-3: { address: 172.30.0.13 }
secrets:
  superuser: { env: PGPASSWORD_SUPERUSER }
  replication: { env: PGPASSWORD_STANDBY }
  app: { env: APP_PASSWORD }
  reports: { env: REPORTS_PASSWORD }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: node-1 }
    etcd-2: { node: node-2 }
    etcd-3: { node: node-3 }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  version: 15
  database: crm
  replicas: 2
  synchronous: true
  databases:
    crm: { owner: app, extensions: [citext], settings: { timezone: UTC } }
  roles:
    app: { password: { secret: app }, createdb: true, bypassrls: true, replication: false }
    reports:
      password: { secret: reports }
      connectionLimit: 10
      reads: [crm]
      memberOf: [pg_monitor]
      settings: { work_mem: 8MB }
  slots:
    warehouse: { type: physical }
  configuration:
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    postgresql:
      parameters: { max_connections: 100, statement_timeout: 10min, log_statement: null }
haproxy:
  image: haproxy:3.0
  nodes: [node-1, node-2]
