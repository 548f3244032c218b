apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 10.0.0.1 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.33
  members:
    etcd-1: { node: a }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 1
  environment: { STANDBY_HOST: 10.0.0.9 }
  configuration:
    standby_cluster: { host: 10.0.0.9 }
    postgresql: { parameters: { recovery_min_apply_delay: 1h } }
  spiloConfiguration:
    postgresql: { parameters: { recovery_min_apply_delay: 1h } }
