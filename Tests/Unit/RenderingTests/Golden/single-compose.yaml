# Written by Matriarch for cluster gardenos-dev-cluster.
# Edit the manifest instead; changes here are overwritten.
# Do not run docker compose up here: it may recreate all containers at once.
name: "twincigo-crm"
services:
  "etcd":
    image: "quay.io/coreos/etcd:v3.5.16"
    command: ["etcd"]
    restart: unless-stopped
    environment:
      "ETCDCTL_API": "3"
      "ETCD_ADVERTISE_CLIENT_URLS": "http://etcd:2379"
      "ETCD_AUTO_COMPACTION_MODE": "periodic"
      "ETCD_AUTO_COMPACTION_RETENTION": "1h"
      "ETCD_DATA_DIR": "/etcd-data"
      "ETCD_LISTEN_CLIENT_URLS": "http://0.0.0.0:2379"
      "ETCD_LISTEN_PEER_URLS": "http://0.0.0.0:2380"
      "ETCD_NAME": "etcd"
      "NO_PROXY": "*"
    env_file:
      - "env/etcd.first-start.env"
    volumes:
      - type: volume
        source: "etcd"
        target: "/etcd-data"
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    stop_grace_period: 30s
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
  "haproxy":
    image: "haproxy:3.0"
    restart: unless-stopped
    ports: ["5000:5000", "5001:5001", "127.0.0.1:7000:7000"]
    volumes:
      - type: bind
        source: "./haproxy"
        bind: { create_host_path: true }
        target: "/usr/local/etc/haproxy"
        read_only: true
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    stop_grace_period: 30s
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
    sysctls: { net.ipv4.tcp_retries2: 6 }
  "postgres-1":
    image: "ghcr.io/zalando/spilo-17:4.0-p3"
    hostname: "postgres-1"
    restart: unless-stopped
    environment:
      "ALLOW_NOSSL": "true"
      "ETCD3_HOSTS": "'etcd:2379'"
      "PGUSER_STANDBY": "standby"
      "PGUSER_SUPERUSER": "postgres"
      "PGVERSION": "17"
      "SCOPE": "gardenos-dev-cluster"
      "SPILO_PROVIDER": "local"
    env_file:
      - "env/postgres-1.env"
    ports: ["5435:5432", "127.0.0.1:8008:8008"]
    volumes:
      - type: volume
        source: "postgres-1"
        target: "/home/postgres/pgdata"
      - { type: bind, source: "./fence/run", target: "/etc/service/fence/run", read_only: true }
      - { type: bind, source: "./fence/run", target: "/usr/lib/python3/dist-packages/usercustomize.py", read_only: true }
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    healthcheck:
      test: ["CMD", "env", "http_proxy=", "no_proxy=127.0.0.1", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:8008/liveness"]
      interval: 15s
      timeout: 5s
      retries: 3
      start_period: 60s
    shm_size: 268435456
    stop_grace_period: 300s
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
    sysctls: { net.ipv4.tcp_retries2: 5 }
  "postgres-2":
    image: "ghcr.io/zalando/spilo-17:4.0-p3"
    hostname: "postgres-2"
    restart: unless-stopped
    environment:
      "ALLOW_NOSSL": "true"
      "ETCD3_HOSTS": "'etcd:2379'"
      "PGUSER_STANDBY": "standby"
      "PGUSER_SUPERUSER": "postgres"
      "PGVERSION": "17"
      "SCOPE": "gardenos-dev-cluster"
      "SPILO_PROVIDER": "local"
    env_file:
      - "env/postgres-2.env"
    ports: ["5433:5432", "127.0.0.1:8009:8008"]
    volumes:
      - type: volume
        source: "postgres-2"
        target: "/home/postgres/pgdata"
      - { type: bind, source: "./fence/run", target: "/etc/service/fence/run", read_only: true }
      - { type: bind, source: "./fence/run", target: "/usr/lib/python3/dist-packages/usercustomize.py", read_only: true }
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    healthcheck:
      test: ["CMD", "env", "http_proxy=", "no_proxy=127.0.0.1", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:8008/liveness"]
      interval: 15s
      timeout: 5s
      retries: 3
      start_period: 60s
    shm_size: 268435456
    stop_grace_period: 300s
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
    sysctls: { net.ipv4.tcp_retries2: 5 }
  "postgres-3":
    image: "ghcr.io/zalando/spilo-17:4.0-p3"
    hostname: "postgres-3"
    restart: unless-stopped
    environment:
      "ALLOW_NOSSL": "true"
      "ETCD3_HOSTS": "'etcd:2379'"
      "PGUSER_STANDBY": "standby"
      "PGUSER_SUPERUSER": "postgres"
      "PGVERSION": "17"
      "SCOPE": "gardenos-dev-cluster"
      "SPILO_PROVIDER": "local"
    env_file:
      - "env/postgres-3.env"
    ports: ["5434:5432", "127.0.0.1:8010:8008"]
    volumes:
      - type: volume
        source: "postgres-3"
        target: "/home/postgres/pgdata"
      - { type: bind, source: "./fence/run", target: "/etc/service/fence/run", read_only: true }
      - { type: bind, source: "./fence/run", target: "/usr/lib/python3/dist-packages/usercustomize.py", read_only: true }
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    healthcheck:
      test: ["CMD", "env", "http_proxy=", "no_proxy=127.0.0.1", "curl", "-fsS", "-o", "/dev/null", "http://127.0.0.1:8008/liveness"]
      interval: 15s
      timeout: 5s
      retries: 3
      start_period: 60s
    shm_size: 268435456
    stop_grace_period: 300s
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
    sysctls: { net.ipv4.tcp_retries2: 5 }
  "rest":
    image: "postgrest/postgrest:v14.5"
    restart: unless-stopped
    env_file:
      - "env/rest.env"
    ports: ["3000:3000"]
    labels:
      "matriarch.cluster": "gardenos-dev-cluster"
    logging: { driver: json-file, options: { max-size: "50m", max-file: "3" } }
volumes:
  "etcd": {}
  "postgres-1": {}
  "postgres-2": {}
  "postgres-3": {}
