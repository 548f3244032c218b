# The samples of docs/change/scaling.md: a fourth server gets a third replica.
right: The replica is placed on the new server, and no client is disturbed.
before.yaml: &before
  apiVersion: matriarch/v1
  kind: Cluster
  tls: none
  backups: none
  name: shop
  nodes: &nodes
    db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 }
    db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 }
    db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 }
  secrets:
    superuser: { env: SUPERUSER_PASSWORD }
    replication: { env: REPLICATION_PASSWORD }
    patroni: { env: PATRONI_PASSWORD }
  etcd:
    image: quay.io/coreos/etcd:v3.5.33
    members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } }
  postgres: &postgres { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
  haproxy: { image: "haproxy:3.0", nodes: [db-1, db-2, db-3] }
cluster.yaml:
  <<: *before
  nodes:
    <<: *nodes
    db-4: { address: 192.0.2.4, privateAddress: 10.0.0.4 }
  postgres: { <<: *postgres, replicas: 3 }
world:
  applied: before.yaml
  servers:
    db-4: { address: 192.0.2.4, private: 10.0.0.4 }
  docker:
    registry: { "ghcr.io/zalando/spilo-17:4.0-p3": spilo }
run: matriarch plan cluster.yaml
has: ["postgres-4: add replica on db-4", no disruption]
exit: 0
