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
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  spiloConfiguration:
    postgresql:
      pg_hba:
        - local all all trust
        - local replication standby trust
        - host replication standby 192.0.2.0/31 scram-sha-256
        - host all all 192.0.2.3/32 scram-sha-256
haproxy: { image: haproxy:3.0, nodes: [a, b, c] }
