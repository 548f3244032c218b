apiVersion: matriarch/v1
kind: Cluster
name: Bad_Name
project: { name: crm, directory: opt/crm }
nodes:
  node-1: { address: 10.0.0.11, adress: 10.0.0.12 }
secrets:
  superuser: { env: PGPASSWORD_SUPERUSER }
  replication: { env: PGPASSWORD_STANDBY }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd: { node: node-2 }
postgres:
  image: "ghcr.io/zalando/spilo-17:"
  database: crm
  replicas: two
  ports: { postgres: 99999, patroni: 8008 }
  environment: { PGPASSWORD_SUPERUSER: oops }
  configuration: { ttl: 30, loop_wait: 20, retry_timeout: 20 }
haproxy:
  image: haproxy:3.0
  nodes: [node-1]
  nodes: [node-1]
