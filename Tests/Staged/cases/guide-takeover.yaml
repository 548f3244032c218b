# The sample of docs/setup/takeover.md: the servers of the case `import`, and the manifest that import writes for them.
right: The plan adopts the cluster, and recreates no member.
cluster.yaml:
  apiVersion: matriarch/v1
  kind: Cluster
  tls: none
  backups: none
  name: shop
  project: { name: pg, directory: /opt/pg }
  nodes:
    a: { address: 10.0.0.1, privateAddress: 10.0.0.1, ssh: { user: root } }
    b: { address: 10.0.0.2, privateAddress: 10.0.0.2, ssh: { user: root } }
    c: { address: 10.0.0.3, privateAddress: 10.0.0.3, ssh: { user: root } }
  secrets:
    superuser: { env: SUPERUSER_PASSWORD }
    replication: { env: REPLICATION_PASSWORD }
  etcd:
    image: quay.io/coreos/etcd:v3.5.33
    members:
      etcd-1: { node: a }
      etcd-2: { node: b }
      etcd-3: { node: c }
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    database: postgres
    replicas: 2
    members:
      postgres-1: { node: a, ports: { postgres: 5432, patroni: 8008 } }
      postgres-2: { node: b, ports: { postgres: 5432, patroni: 8008 } }
      postgres-3: { node: c, ports: { postgres: 5432, patroni: 8008 } }
    ports: { postgres: 5432, patroni: 8008 }
    environment:
      TZ: UTC
    resources: { memory: 8GiB }
    tags:
      clonefrom: true
    synchronous: false
    configuration:
      loop_wait: 10
      maximum_lag_on_failover: 33554432
      postgresql:
        parameters:
          max_connections: 100
          tcp_keepalives_count: null
          tcp_keepalives_idle: 900
          tcp_keepalives_interval: 100
        use_pg_rewind: true
        use_slots: true
      retry_timeout: 10
      ttl: 30
    spiloConfiguration:
      postgresql:
        parameters:
          shared_buffers: 2GB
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
run: matriarch plan cluster.yaml
has: [--accept adopt]
lacks: "postgres-. .*recreate "
exit: 0
