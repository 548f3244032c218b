apiVersion: matriarch/v2
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { adress: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
  jwt: { value: hunter2 }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: d }
postgres:
  image: ghcr.io/Zalando/spilo-17:4.0-p3
  database: orders
  replica: 2
  database: orders
  members:
    postgres-1: { node: a, ports: { postgres: 5432, patroni: 8008 } }
    postgres-2: { node: a, ports: { postgres: 5432, patroni: "8009" } }
haproxy: { image: "haproxy:3.0", nodes: [a, b], ports: { write: 99999 } }
rollout: { maxLag: 1, stepTimeout: ten minutes, preferredLeader: postgres-9 }
