# Made by hand, with passwords in variables that Spilo does not read: its superuser has the one in Spilo's manual.
right: The plan says that no password is set, not that another one is.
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
            etcd-1:
              image: quay.io/coreos/etcd:v3.5.33
              environment: { ETCD_NAME: etcd-1, ETCD_DATA_DIR: /etcd-data }
              volumes: ["etcd:/etcd-data"]
            postgres-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres-1
              ports: ["5433:5432", "8008:8008"]
              environment:
                SCOPE: shop
                ETCD3_HOSTS: "etcd-1:2379"
                PATRONI_SUPERUSER_PASSWORD: "${SUPERUSER_PASSWORD}"
                PATRONI_REPLICATION_PASSWORD: "${REPLICATION_PASSWORD}"
              volumes: ["pg:/home/postgres/pgdata"]
run: matriarch plan cluster.yaml
has: ["^Blockers", PGPASSWORD_SUPERUSER is not set.*Spilo's publicly documented default]
lacks: PGPASSWORD_SUPERUSER differs
