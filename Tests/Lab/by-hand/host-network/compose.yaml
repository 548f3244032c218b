# All on the server's own network, as guides for virtual machines have it. Members are called like their servers.
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.16
    restart: unless-stopped
    network_mode: host
    environment:
      ETCD_NAME: etcd-%NUMBER%
      ETCD_DATA_DIR: /var/lib/etcd
      ETCD_LISTEN_CLIENT_URLS: http://%ADDRESS%:2379,http://127.0.0.1:2379
      ETCD_ADVERTISE_CLIENT_URLS: http://%ADDRESS%:2379
      ETCD_LISTEN_PEER_URLS: http://%ADDRESS%:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://%ADDRESS%:2380
      ETCD_INITIAL_CLUSTER: etcd-1=http://172.30.0.11:2380,etcd-2=http://172.30.0.12:2380,etcd-3=http://172.30.0.13:2380
      ETCD_AUTO_COMPACTION_RETENTION: 1h
    volumes: ["etcd:/var/lib/etcd"]

  spilo:
    image: ghcr.io/zalando/spilo-17:${SPILO_TAG:-4.0-p3}
    restart: unless-stopped
    stop_grace_period: 5m
    network_mode: host
    environment:
      SCOPE: crm
      PGVERSION: "17"
      SPILO_PROVIDER: local
      ETCD3_HOSTS: 172.30.0.11:2379,172.30.0.12:2379,172.30.0.13:2379
      SPILO_CONFIGURATION: '{"postgresql": {"basebackup": [{"checkpoint": "fast"}]}}'
      PGPASSWORD_SUPERUSER: ${PGPASSWORD_SUPERUSER}
      PGPASSWORD_STANDBY: ${PGPASSWORD_STANDBY}
    volumes: ["data:/home/postgres/pgdata"]

volumes:
  data:
  etcd:
