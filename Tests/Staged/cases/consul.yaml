# Consul in the place of etcd: there is no etcd that could be moved.
right: The cluster keeps its state in Consul, and the answer says that Matriarch needs etcd.
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        shop:
          services:
            consul: { image: "hashicorp/consul:1.19", volumes: ["consul:/consul/data"] }
            pg-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-1
              ports: ["5432:5432", "8008:8008"]
              environment: { SCOPE: shop, CONSUL_HOST: "consul:8500", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg-1:/home/postgres/pgdata"]
run: matriarch import root@192.0.2.1
has: Consul
lacks: [move it there, the project has no etcd]
exit: 1
