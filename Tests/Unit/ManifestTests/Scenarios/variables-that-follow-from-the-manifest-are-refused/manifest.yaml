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
  environment: { ETCD_NAME: x, ETCD_INITIAL_CLUSTER_STATE: new, ETCD_QUOTA_BACKEND_BYTES: 1 }
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  environment:
    SCOPE: other
    PGPASSWORD_SUPERUSER: { secret: superuser }
    ETCD3_HOSTS: '"etcd:2379"'
    PATRONI_TTL: 20
    ALLOW_NOSSL: true
    PGUSER_ADMIN: me
    PG_CONNECT_ADDRESS: x:1
  members: { postgres-1: { node: a, environment: { SPILO_CONFIGURATION: "{}" } } }
