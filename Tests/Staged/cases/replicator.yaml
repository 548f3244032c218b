# Replicas log in as `replicator`, the name in Patroni's own examples and in most public files.
right: The cluster is taken over with the user that it has.
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.26", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            pg-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-1
              ports: ["5432:5432", "8008:8008"]
              environment: { SCOPE: shop, ETCD3_HOSTS: "etcd:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGUSER_STANDBY: replicator, PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg-1:/home/postgres/pgdata"]
run: matriarch import root@192.0.2.1 -o found.yaml
exit: 0
