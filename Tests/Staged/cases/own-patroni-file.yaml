# Spilo keeps a postgres.yml that already exists.
right: A Spilo member with its own Patroni file and data directory is imported, or refused for the real reason.
world:
  servers:
    box:
      address: 10.0.0.1
      files: { /srv/patroni/postgres.yml: "{ scope: shop, etcd3: { hosts: [\"10.0.0.1:2379\"] } }" }
      projects:
        db:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", network_mode: host, environment: { ETCD_NAME: box, ETCD_DATA_DIR: /data }, volumes: ["etcd:/data"] }
            spilo:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              network_mode: host
              environment: { PGDATA: /srv/pg/data }
              volumes: ["/srv/pg:/srv/pg", "/srv/patroni:/run"]
run: matriarch import root@10.0.0.1 --yes -o found.yaml
has: ["1 PostgreSQL member", spilo on box keeps its data in /srv/pg/data]
lacks: [only clusters that run Spilo, has no Patroni container]
exit: 1
---
right: The same holds if the scope is in SPILO_CONFIGURATION.
world:
  servers:
    box:
      address: 10.0.0.1
      projects:
        db:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", network_mode: host, environment: { ETCD_NAME: box, ETCD_DATA_DIR: /data }, volumes: ["etcd:/data"] }
            spilo:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              network_mode: host
              environment: { PGDATA: /srv/pg/data, SPILO_CONFIGURATION: '{"scope": "shop", "etcd3": {"hosts": ["10.0.0.1:2379"]}}' }
              volumes: ["/srv/pg:/srv/pg"]
run: matriarch import root@10.0.0.1 --yes -o found.yaml
has: ["1 PostgreSQL member", spilo on box keeps its data in /srv/pg/data]
lacks: [only clusters that run Spilo, has no Patroni container]
exit: 1
