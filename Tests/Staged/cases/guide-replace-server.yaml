# The samples of docs/repair/replace-server.md: db-3 is lost for good, and db-4 takes its place.
right: The plan creates a replica, an etcd member and an HAProxy on the new server.
before.yaml: &before
  apiVersion: matriarch/v1
  kind: Cluster
  tls: none
  backups: none
  name: shop
  nodes:
    db-1: &one { address: 192.0.2.1, privateAddress: 10.0.0.1 }
    db-2: &two { address: 192.0.2.2, privateAddress: 10.0.0.2 }
    db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 }
  secrets:
    superuser: { env: SUPERUSER_PASSWORD }
    replication: { env: REPLICATION_PASSWORD }
    patroni: { env: PATRONI_PASSWORD }
  etcd:
    image: quay.io/coreos/etcd:v3.5.33
    members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
  haproxy: { image: "haproxy:3.0", nodes: [db-1, db-2, db-3] }
cluster.yaml:
  <<: *before
  nodes:
    db-1: *one
    db-2: *two
    db-4: { address: 192.0.2.4, privateAddress: 10.0.0.4 }
  etcd:
    image: quay.io/coreos/etcd:v3.5.33
    members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-4: { node: db-4 } }
  haproxy: { image: "haproxy:3.0", nodes: [db-1, db-2, db-4] }
world:
  applied: before.yaml
  servers:
    db-3: { silent: true, containers: { postgres-3: { state: lost } } }
    db-4: { address: 192.0.2.4, private: 10.0.0.4 }
  docker:
    registry: { "ghcr.io/zalando/spilo-17:4.0-p3": spilo, "haproxy:3.0": haproxy, "quay.io/coreos/etcd:v3.5.33": etcd }
run: matriarch plan cluster.yaml
has: ["etcd-4.*db-4", "postgres-\\d.*db-4", "haproxy.*db-4", etcd-3]
exit: 0
