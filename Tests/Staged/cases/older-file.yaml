# After Matriarch took the cluster over, somebody typed `docker compose up` in the folder of the old compose file. Its
# member has a volume of another name, with data from before.
right: The plan says that the cluster has other data, and how to go back to the newer one.
cluster.yaml:
  kind: Cluster
  apiVersion: matriarch/v1
  name: shop
  project: { name: shop, directory: /srv/shop }
  nodes: { a: { address: 192.0.2.1 } }
  secrets: { superuser: { env: SUPERUSER_PASSWORD }, replication: { env: REPLICATION_PASSWORD } }
  etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { etcd-1: { node: a } } }
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    database: shop
    replicas: 0
    members: { postgres-1: { node: a, ports: { postgres: 5433, patroni: 8008 } } }
world:
  applied: cluster.yaml
  servers:
    a:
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
                PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}"
                PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}"
              volumes: ["pgdata:/home/postgres/pgdata"]
            before: { image: "ghcr.io/zalando/spilo-17:4.0-p3", volumes: ["postgres-1:/home/postgres/pgdata"] }
      containers: { before: { state: gone } }
run: matriarch plan cluster.yaml
has: ["^Blockers", "postgres-1 uses pgdata instead of postgres-1", cd /srv/shop && docker compose stop.*all are down.*docker compose up -d]
---
right: Where its volume has the name that Matriarch's file has, too, the plan only asks for an end of the old file.
cluster.yaml: { project: { name: shop, directory: /srv/shop } }
world:
  applied: cluster.yaml
  servers:
    c:
      projects:
        shop:
          services:
            postgres-3:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres-3
              ports: ["10.0.0.3:5433:5432", "10.0.0.3:8008:8008"]
              environment:
                SCOPE: shop
                ETCD3_HOSTS: "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379"
                RESTAPI_CONNECT_ADDRESS: "10.0.0.3:8008"
                PG_CONNECT_ADDRESS: "10.0.0.3:5433"
                PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}"
                PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}"
              volumes: ["postgres-3:/home/postgres/pgdata"]
run: matriarch plan cluster.yaml
has: [remove any old compose files.*/opt/shop, will not automatically start postgres-3 on c.*--restart unless-stopped]
lacks: data location has changed
