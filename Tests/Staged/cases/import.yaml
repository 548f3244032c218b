# Three servers with one address each. Their compose files differ in style: a list of variables, tags in
# YAML, a folder of the server with the data, no hostname of etcd.
right: From one address the whole cluster is found, and the manifest that is written restarts no member.
world:
  servers:
    a: &server
      address: 10.0.0.1
      projects:
        pg: &project
          services:
            etcd-1: &etcd
              image: quay.io/coreos/etcd:v3.5.33
              ports: ["10.0.0.1:2379:2379", "10.0.0.1:2380:2380"]
              environment: [ETCD_NAME=etcd-1, ETCD_DATA_DIR=/etcd, "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380"]
              volumes: ["etcd:/etcd"]
            postgres-1: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres-1
              ports: ["10.0.0.1:5432:5432", "10.0.0.1:8008:8008"]
              environment: &variables
                SCOPE: shop
                ETCD3_HOSTS: "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379"
                PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}"
                PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}"
                RESTAPI_CONNECT_ADDRESS: "10.0.0.1:8008"
                PG_CONNECT_ADDRESS: "10.0.0.1:5432"
                SPILO_CONFIGURATION: "tags: { clonefrom: true }\npostgresql: { parameters: { shared_buffers: 2GB } }"
                TZ: UTC
              volumes: ["/srv/pg:/home/postgres/pgdata"]
              mem_limit: 8g
            haproxy:
              image: haproxy:3.0
              ports: ["5000:5000", "5001:5001", "7000:7000"]
              volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    b:
      address: 10.0.0.2
      projects:
        pg:
          services:
            etcd-2:
              <<: *etcd
              ports: ["10.0.0.2:2379:2379", "10.0.0.2:2380:2380"]
              environment: [ETCD_NAME=etcd-2, ETCD_DATA_DIR=/etcd, "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.2:2380"]
            postgres-2:
              <<: *member
              hostname: postgres-2
              ports: ["10.0.0.2:5432:5432", "10.0.0.2:8008:8008"]
              environment: { <<: *variables, RESTAPI_CONNECT_ADDRESS: "10.0.0.2:8008", PG_CONNECT_ADDRESS: "10.0.0.2:5432" }
    c:
      address: 10.0.0.3
      projects:
        pg:
          services:
            etcd-3:
              <<: *etcd
              ports: ["10.0.0.3:2379:2379", "10.0.0.3:2380:2380"]
              environment: [ETCD_NAME=etcd-3, ETCD_DATA_DIR=/etcd, "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.3:2380"]
            postgres-3:
              <<: *member
              hostname: postgres-3
              ports: ["10.0.0.3:5432:5432", "10.0.0.3:8008:8008"]
              environment: { <<: *variables, RESTAPI_CONNECT_ADDRESS: "10.0.0.3:8008", PG_CONNECT_ADDRESS: "10.0.0.3:5432" }
run: >-
  sh -c 'matriarch import root@10.0.0.1 --yes -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml'
has:
  - 10.0.0.2 .etcd-2, postgres-2
  - "shop: 3 servers, 3 PostgreSQL members, 3 etcd members"
  - "project: { name: pg, directory: /opt/pg }"
  - "export SUPERUSER_PASSWORD=.*printenv PGPASSWORD_SUPERUSER"
  - "postgres-1: { node: a, ports: { postgres: 5432, patroni: 8008 } }"
  - "clonefrom: true"
  - 0 to remove
lacks: ["^Blockers", "postgres-. .*recreate ", "etcd-. .*recreate ", "new member"]
---
right: Without a terminal nobody is asked, so no other server is reached, and no file is written.
world:
  servers:
    a: &one
      address: 10.0.0.1
      projects:
        pg:
          services:
            etcd: &etcd { image: "quay.io/coreos/etcd:v3.5.33", ports: ["10.0.0.1:2379:2379", "10.0.0.1:2380:2380"], environment: { ETCD_NAME: etcd-a, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            patroni: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-a
              ports: ["10.0.0.1:5432:5432", "10.0.0.1:8008:8008"]
              environment: &variables { SCOPE: shop, ETCD3_HOSTS: "10.0.0.1:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}", RESTAPI_CONNECT_ADDRESS: "10.0.0.1:8008", PG_CONNECT_ADDRESS: "10.0.0.1:5432" }
              volumes: ["pg:/home/postgres/pgdata"]
    b:
      address: 10.0.0.2
      projects:
        pg: { services: { patroni: { <<: *member, hostname: pg-b, ports: ["10.0.0.2:5432:5432", "10.0.0.2:8008:8008"], environment: { <<: *variables, RESTAPI_CONNECT_ADDRESS: "10.0.0.2:8008", PG_CONNECT_ADDRESS: "10.0.0.2:5432" } } } }
run: sh -c "matriarch import root@10.0.0.1 -o found.yaml; code=$?; ls found.yaml; exit $code"
has: [10.0.0.2 .pg-b, --yes, No such file]
exit: 3
---
# The same two: one compose file for both, so their services have one name. Another member is down.
right: Each member gets the name that Patroni knows, and keeps its service. Who led once is missed.
world:
  patroni: { history: [pg-a, pg-c] }
  servers:
    a:
      address: 10.0.0.1
      projects:
        pg:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", ports: ["10.0.0.1:2379:2379", "10.0.0.1:2380:2380"], environment: { ETCD_NAME: etcd-a, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            patroni: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-a
              ports: ["10.0.0.1:5432:5432", "10.0.0.1:8008:8008"]
              environment: &variables { SCOPE: shop, ETCD3_HOSTS: "10.0.0.1:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}", RESTAPI_CONNECT_ADDRESS: "10.0.0.1:8008", PG_CONNECT_ADDRESS: "10.0.0.1:5432" }
              volumes: ["pg:/home/postgres/pgdata"]
    b:
      address: 10.0.0.2
      projects:
        pg: { services: { patroni: { <<: *member, hostname: pg-b, ports: ["10.0.0.2:5432:5432", "10.0.0.2:8008:8008"], environment: { <<: *variables, RESTAPI_CONNECT_ADDRESS: "10.0.0.2:8008", PG_CONNECT_ADDRESS: "10.0.0.2:5432" } } } }
run: >-
  sh -c 'matriarch import root@10.0.0.1 --yes -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml'
has:
  - "etcd-a: { node: a, service: etcd }"
  - "pg-a: { node: a, service: patroni, ports: { postgres: 5432"
  - "pg-b: { node: b, service: patroni"
  - Patroni's history lists pg-c as a former leader
lacks: [bootstrap the cluster, "^Blockers", "recreate "]
---
# One server: no hostname, a network of somebody's, names of containers, an image of one's own, a proxy on the
# server's network, a job that ended, and an application with secrets.
right: What no manifest can say is told, and what would be lost stays with who made it.
world:
  docker: { databases: [crm, metrics, postgres] }
  servers:
    a:
      address: 192.0.2.1
      containers: { migrate: { state: exited } }
      projects:
        crm:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", networks: [back], environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            postgres:
              image: registry.example/own-spilo-17:3
              container_name: pg
              networks: [back]
              ports: ["5432:5432"]
              environment: [SCOPE=crm-prod, "ETCD3_HOSTS=etcd:2379", "PGPASSWORD_SUPERUSER=${SUPERUSER_PASSWORD}", "PGPASSWORD_STANDBY=${REPLICATION_PASSWORD}"]
              volumes: ["pg:/home/postgres/pgdata"]
            proxy: { image: "registry.example/proxy:2", network_mode: host }
            migrate: { image: "registry.example/app:7", networks: [back] }
            tool: { image: "registry.example/tool:1", privileged: true, networks: [back] }
            app: { image: "registry.example/app:7", networks: [back], ports: ["8080:80"], environment: { APP_PASSWORD: pw-of-the-app, DATABASE_URL: "postgres://app:pw-of-the-app@postgres:5432/crm" } }
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml'
has:
  - "name: crm-prod"
  - "database: crm"
  - largest of the databases crm, metrics
  - "container_name: pg"
  - "services.tool is omitted: it has privileged: true"
  - services.proxy is omitted
  - migrate has exited successfully
  - "app-password.encoded"
  - "network: crm_back }"
lacks: [pw-of-the-app, bootstrap the cluster, "^Blockers"]
---
right: A server without a cluster gets a manifest that plans one, with its private address and free ports.
world:
  servers:
    a: { address: 203.0.113.1, private: 10.0.0.1, projects: { web: { services: { web: { image: "registry.example/web:1.4", ports: ["5000:80"] } } } } }
    b: { address: 203.0.113.2, private: 10.0.0.2 }
    c: { address: 203.0.113.3, private: 10.0.0.3 }
run: sh -c "matriarch import root@203.0.113.1; matriarch init root@203.0.113.1 root@203.0.113.2 root@203.0.113.3 --name shop -o new.yaml && cat new.yaml && matriarch plan new.yaml"
has:
  - Patroni is not running on the given servers
  - "b: { address: 203.0.113.2, privateAddress: 10.0.0.2, ssh: { user: root } }"
  - "ports: { write: 5001, read: 5002, stats: 7000 }"
  - bootstrap the cluster
lacks: "^Blockers"
exit: 0
---
right: A cluster whose manifest was lost gets it back, and nothing differs.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: >-
  sh -c 'matriarch import root@192.0.2.1 --node root@192.0.2.2 --node root@192.0.2.3 -o found.yaml 2> log;
  cat log found.yaml; eval "$(grep "^  export" log)"; matriarch plan found.yaml'
has: No changes
lacks: also runs on
exit: 0
---
right: A server that ssh cannot reach by its private address is named, with the way to name another one.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: matriarch import root@192.0.2.1 --yes
has: [10.0.0.2 .etcd-2, 10.0.0.2 could not be checked, --node USER@ADDRESS]
exit: 1
---
# A job made from the member's lines, with its data. Another one's database is not Supabase's.
right: A job with a member's settings is a service, and nothing is made anew.
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        crm:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            postgres: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres
              ports: ["5432:5432", "8008:8008"]
              environment: [SCOPE=crm, "ETCD3_HOSTS=etcd:2379", "PGPASSWORD_SUPERUSER=${SUPERUSER_PASSWORD}", "PGPASSWORD_STANDBY=${REPLICATION_PASSWORD}"]
              volumes: ["pg:/home/postgres/pgdata"]
            backup: { <<: *member, hostname: backup, ports: [], command: [sh, -c, "sleep 1d"] }
            rest: { image: "postgrest/postgrest:v14.18", environment: { PGRST_DB_URI: "postgres://web:a%40b-of-web@postgres:5432/crm" } }
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml'
has: ["1 PostgreSQL member", "  backup:", "perl -pe", "0 to change, 0 to remove"]
lacks: [a%40b, "supabase:", "recreate ", "^Blockers"]
---
# The first server's file was copied, and only the hostname was changed.
right: Members whose services all have the first one's name keep them, and get the names that Patroni knows.
world:
  servers:
    a:
      address: 10.0.0.1
      projects:
        pg:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", ports: ["10.0.0.1:2379:2379", "10.0.0.1:2380:2380"], environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            postgres-1: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres-1
              ports: ["10.0.0.1:5432:5432", "10.0.0.1:8008:8008"]
              environment: &variables { SCOPE: shop, ETCD3_HOSTS: "10.0.0.1:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}", RESTAPI_CONNECT_ADDRESS: "10.0.0.1:8008", PG_CONNECT_ADDRESS: "10.0.0.1:5432" }
              volumes: ["pg:/home/postgres/pgdata"]
    b:
      address: 10.0.0.2
      projects:
        pg: { services: { postgres-1: { <<: *member, hostname: postgres-2, ports: ["10.0.0.2:5432:5432", "10.0.0.2:8008:8008"], environment: { <<: *variables, RESTAPI_CONNECT_ADDRESS: "10.0.0.2:8008", PG_CONNECT_ADDRESS: "10.0.0.2:5432" } } } }
run: >-
  sh -c 'matriarch import root@10.0.0.1 --yes -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml;
  sed "/^ *postgres-2:/d; s/replicas: 1/replicas: 0/" found.yaml > fewer.yaml; matriarch plan fewer.yaml'
has:
  - "postgres-1: { node: a, service: postgres-1, ports: { postgres: 5432"
  - "postgres-2: { node: b, service: postgres-1, ports: { postgres: 5432"
  - "postgres-2 +on b +remove"
lacks: [bootstrap the cluster, "^Blockers", "recreate ", new member]
---
# What people write into compose files, made up. No name tells of most of them.
right: No secret is in the manifest, whatever its variable is called, and what stayed as text is listed.
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        crm:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.26", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            postgres:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: postgres
              ports: ["5432:5432", "8008:8008"]
              environment:
                SCOPE: crm
                ETCD3_HOSTS: "etcd:2379"
                PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}"
                PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}"
                BACKUP_SCHEDULE: "0 1 * * *"
                WALG_LIBSODIUM: made-up-of-walg
                SPILO_CONFIGURATION: "postgresql: { parameters: { shared_buffers: 2GB, app.seed: made-up-of-parameter } }"
              volumes: ["pg:/home/postgres/pgdata"]
            app:
              image: registry.example/app:7
              ports: ["8080:80"]
              environment:
                GITHUB_PAT: ghp_madeup0123456789abcdefghijABCDEFGH
                STRIPE: sk_live_madeup0123456789abcdef
                UNSEAL: made-up-of-vault
                OTP_SEED: JBSWY3DPEHPK3PXP
                LDAP_BIND: "cn=app,dc=shop,dc=example:made-up-of-ldap"
                PEPPER: madeuppepper
                BASIC: "app:madeupbasic"
                SENTRY: "https://0123456789abcdef0123456789abcdef@o1.ingest.example/5"
                WEBHOOK: "https://chat.example/hooks/T0/madeuphook"
                CALLBACK: "https://shop.example/done?sig=madeupsignature"
                DATABASE: "postgres://app:made-up-of-database@postgres:5432/crm?sslmode=require"
                AMQP: "amqp://app:made-up-of-queue@queue:5672/"
                CACHE: "redis://:made-up-of-cache@redis:6379/0"
                AZURE: "AccountName=shop;AccountKey=bWFkZXVwb2ZhenVyZQ==;EndpointSuffix=core.example"
                JAVA_OPTS: "-Xmx512m -Dstore.pw=madeupstore"
                SETTINGS: '{"mail": {"login": "madeuplogin"}, "port": 25}'
                PIN: "x4711y"
                ADMIN: madeupadmin
                COLOR: blue
                LOG_LEVEL: debug
                SITE: "https://shop.example/start"
                DB_HOST: postgres
                DB_USER: shop_writer
                TZ: Europe/Berlin
                WORKERS: "4"
              labels:
                traefik.enable: "true"
                traefik.http.routers.app.rule: "Host(`shop.example`) && PathPrefix(`/api`)"
                traefik.http.middlewares.a.headers.customrequestheaders.X-Gate: madeupheader
              healthcheck: { test: [CMD-SHELL, "curl -f -H 'X-Gate: madeupheader' localhost/health"], interval: 30s }
            cache: { image: "registry.example/cache:7", command: [cache-server, --admin-pw, madeupoption, --appendonly, "yes"] }
            gate: { image: "registry.example/gate:1", command: [gate, --auth=madeupauth, --port, "80"] }
            worker: { image: "registry.example/app:7", command: [sh, -c, "sleep 5; exec worker --queue mails --every 30s"] }
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; cat log found.yaml; eval "$(grep "^  export" log)";
  matriarch plan found.yaml'
has:
  - "COLOR: blue"
  - "LOG_LEVEL: debug"
  - "SITE: https://shop.example/start"
  - "DB_USER: shop_writer"
  - "TZ: Europe/Berlin"
  - "WORKERS: 4"
  - "UNSEAL: { secret: unseal }"
  - "secret.app-password.*@postgres:5432/crm.sslmode=require"
  - "routers.app.rule: .Host"
  - "BACKUP_SCHEDULE: \"0 1"
  - "shared_buffers: 2GB"
  - "services.cache is omitted: its command may contain a secret .see --admin-pw"
  - "services.gate is omitted: its command may contain a secret .see --auth"
  - "every 30s"
  - "Review them before you commit the file"
  - "- services.app: .*environment.SITE"
  - "0 to change, 0 to remove"
lacks: ["made-?up", JBSWY3DP, 0123456789abcdef, bWFkZXVw, x4711y, "recreate ", "^Blockers"]
---
# The script of init's gateway was omitted, and the imported manifest recreated Kong without its routes.
right: A script that Matriarch has deployed is imported, although it mentions a password.
before.yaml:
  services: { web: { image: "haproxy:3.0", node: a, entrypoint: [sh, -c], command: ['login --password=$PASSWORD; password: none'] } }
world: { applied: before.yaml }
run: >-
  sh -c 'matriarch import root@192.0.2.1 --node root@192.0.2.2 --node root@192.0.2.3 --yes -o found.yaml
  && matriarch plan found.yaml --detailed-exitcode'
has: matches the manifest
exit: 0
---
right: A cluster whose databases are unknown is not imported as if it had none.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker: { databases: [] }
run: sh -c 'matriarch import root@192.0.2.1 --node root@192.0.2.2 --node root@192.0.2.3 --yes -o found.yaml; echo "status $?"; ls'
has: ["the databases could not be listed: .*statement timeout", status 1]
lacks: [found.yaml]
