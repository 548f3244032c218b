# One server with a public address. The members publish no port; an HAProxy at the loopback is the only way in.
# The take-over once recreated every member, and published Postgres on every address.
right: The take-over restarts no member, and the database is open to nobody new.
world:
  servers:
    a:
      address: 192.0.2.1
      projects:
        crm:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            pg-0: &member
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-0
              environment: { SCOPE: crm, ETCD3_HOSTS: "etcd:2379", ALLOW_NOSSL: "true", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg-0:/home/postgres/pgdata"]
            pg-1: { <<: *member, hostname: pg-1, volumes: ["pg-1:/home/postgres/pgdata"] }
            db: { image: "haproxy:3.0", ports: ["127.0.0.1:15432:5432"], volumes: ["./db.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"] }
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; eval "$(grep "^  export" log)"; matriarch plan found.yaml'
has: Plan for crm|No changes
lacks: ['pg-\d .*recreate ', "^Blockers", '→ (.*, )?\d+:5432']
---
right: An HAProxy that is open to everybody stays open, and the members stay unpublished.
world:
  servers:
    a:
      address: 192.0.2.1
      files:
        /opt/crm/haproxy.cfg: |
          listen primary
            bind *:5000
            option httpchk GET /primary
            server pg-0 pg-0:5432 check port 8008
      projects:
        crm:
          services:
            etcd: { image: "quay.io/coreos/etcd:v3.5.33", environment: { ETCD_NAME: etcd, ETCD_DATA_DIR: /etcd }, volumes: ["etcd:/etcd"] }
            pg-0:
              image: ghcr.io/zalando/spilo-17:4.0-p3
              hostname: pg-0
              environment: { SCOPE: crm, ETCD3_HOSTS: "etcd:2379", ALLOW_NOSSL: "true", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg-0:/home/postgres/pgdata"]
            haproxy: { image: "haproxy:3.0", ports: ["5000:5000"], volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"] }
run: >-
  sh -c 'matriarch import root@192.0.2.1 -o found.yaml 2> log; eval "$(grep "^  export" log)"; cat found.yaml; matriarch plan found.yaml'
has: ['privateAddress: 127.0.0.1', 'exposeClients: true', Plan for crm]
lacks: ['pg-\d .*recreate ', "^Blockers"]
