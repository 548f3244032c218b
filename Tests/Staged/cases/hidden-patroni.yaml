# Somebody runs a cluster of one as the service `db`: on the server's own network, so it publishes no
# port, and with its data in the container.
right: A database is there, so no new cluster is made beside it. The answer says how to declare it.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 0 }
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            db:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              network_mode: host
              environment: { SCOPE: shop, ETCD3_HOSTS: "192.0.2.1:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
run: matriarch plan cluster.yaml
has: ["^Blockers", db on a, "members: { db: { node: a } }"]
lacks: [bootstrap the cluster, accept adopt]
---
right: An image of another name hides nothing either, as its Patroni answers.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 0 }
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            db: { image: "registry.example/ha-db:7", network_mode: host, environment: { SCOPE: shop } }
run: matriarch plan cluster.yaml
has: ["^Blockers", a Patroni instance of cluster shop responds]
lacks: bootstrap the cluster
---
right: A container of another kind does not keep the cluster from its first start.
cluster.yaml: {}
world:
  servers:
    a: { address: 192.0.2.1, private: 10.0.0.1, projects: { shop: { services: { web: { image: "registry.example/web:1.4", ports: ["8080:80"], volumes: ["pages:/srv"] } } } } }
    b: { address: 192.0.2.2, private: 10.0.0.2 }
    c: { address: 192.0.2.3, private: 10.0.0.3 }
run: matriarch plan cluster.yaml
has: bootstrap the cluster
lacks: ["^Blockers", docker volume rm]
