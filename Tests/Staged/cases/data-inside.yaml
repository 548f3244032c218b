# Volumes at a folder where Spilo keeps nothing: the database is inside of the containers.
right: The next recreation deletes a member's data, and somebody has to hear of that.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    b:
      projects:
        shop:
          services:
            postgres-2:
              image: "ghcr.io/zalando/spilo-17:4.0-p3"
              hostname: postgres-2
              environment: { SCOPE: shop }
              ports: ["5433:5432", "8008:8008"]
              volumes: ["postgres-2:/home/postgres/pgroot"]
          volumes: { postgres-2: {} }
run: matriarch status cluster.yaml
has: "the data of postgres-2 is not in a volume"
exit: 1
