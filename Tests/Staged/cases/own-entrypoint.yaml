# An entrypoint of one's own reads the passwords from files, and names the replicas' user.
right: import tells of the entrypoint, as a new container will not have it.
world:
  patroni: { members: { pg-1: { replication: [ { usename: replicator, application_name: pg-2, client_addr: 172.28.1.4, state: streaming, sync_state: async } ] } } }
  servers:
    a:
      address: 192.0.2.1
      projects:
        ha:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.26", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            pg-1: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-1
              entrypoint: [/hook/start.sh]
              command: [/bin/sh, /launch.sh, init]
              ports: ["5432:5432", "8008:8008"]
              environment: { SCOPE: shop, ETCD3_HOSTS: "etcd:2379" }
              volumes: ["pg-1:/home/postgres/pgdata", "./hook:/hook:ro", "./secrets:/run/secrets:ro"]
            pg-2: { <<: *member, hostname: pg-2, ports: ["5433:5432", "8009:8008"], volumes: ["pg-2:/home/postgres/pgdata", "./hook:/hook:ro", "./secrets:/run/secrets:ro"] }
run: sh -c 'matriarch import root@192.0.2.1 -o found.yaml; cat found.yaml'
has: [cluster|shop, entrypoint|start.sh]
---
right: What it hands to Spilo is in the manifest, and the commands read the passwords that are in force.
world:
  docker: { entrypoint: { PGUSER_STANDBY: replicator, PGPASSWORD_SUPERUSER: from-a-file-1, PGPASSWORD_STANDBY: from-a-file-2 } }
  servers:
    a:
      address: 192.0.2.1
      projects:
        ha:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.26", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            pg-1:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-1
              entrypoint: [/hook/start.sh]
              command: [/bin/sh, /launch.sh, init]
              ports: ["5432:5432", "8008:8008"]
              environment: { SCOPE: shop, ETCD3_HOSTS: "etcd:2379" }
              volumes: ["pg-1:/home/postgres/pgdata"]
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  test "$REPLICATION_PASSWORD" = from-a-file-2 && echo read; matriarch plan found.yaml'
has: ["replicationUser: replicator", "(?m)^read$"]
lacks: [from-a-file, "recreate ", "^Blockers"]
