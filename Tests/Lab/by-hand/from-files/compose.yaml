# An entrypoint reads the passwords from a file, and has replicas log in as `replicator`.
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.16
    restart: unless-stopped
    ports: ["%ADDRESS%:2379:2379", "%ADDRESS%:2380:2380"]
    environment:
      ETCD_NAME: etcd-%NUMBER%
      ETCD_DATA_DIR: /var/lib/etcd
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_ADVERTISE_CLIENT_URLS: http://%ADDRESS%:2379
      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://%ADDRESS%:2380
      ETCD_INITIAL_CLUSTER: etcd-1=http://172.30.0.11:2380,etcd-2=http://172.30.0.12:2380,etcd-3=http://172.30.0.13:2380
      ETCD_AUTO_COMPACTION_RETENTION: 1h
    volumes: ["etcd:/var/lib/etcd"]

  patroni:
    image: ghcr.io/zalando/spilo-17:${SPILO_TAG:-4.0-p3}
    restart: unless-stopped
    stop_grace_period: 5m
    hostname: pg-%NUMBER%
    ports: ["%ADDRESS%:5432:5432", "%ADDRESS%:8008:8008"]
    entrypoint: [/bin/sh, /start.sh]
    command: [/bin/sh, /launch.sh, init]
    environment:
      SCOPE: billing
      PGVERSION: "17"
      SPILO_PROVIDER: local
      ETCD3_HOSTS: 172.30.0.11:2379,172.30.0.12:2379,172.30.0.13:2379
      SPILO_CONFIGURATION: '{"postgresql": {"basebackup": [{"checkpoint": "fast"}]}}'
      RESTAPI_CONNECT_ADDRESS: "%ADDRESS%:8008"
      PG_CONNECT_ADDRESS: "%ADDRESS%:5432"
    volumes: ["data:/home/postgres/pgdata", "./start.sh:/start.sh:ro", "./.env:/run/passwords:ro"]

volumes:
  data:
  etcd:
