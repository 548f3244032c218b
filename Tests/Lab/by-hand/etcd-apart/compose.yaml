# Its etcd is a project of its own, in etcd.yaml.
services:
  patroni:
    image: ghcr.io/zalando/spilo-17:${SPILO_TAG:-4.0-p3}
    restart: unless-stopped
    stop_grace_period: 5m
    hostname: pg-%NUMBER%
    ports: ["%ADDRESS%:5432:5432", "%ADDRESS%:8008:8008"]
    environment:
      SCOPE: wiki
      PGUSER_STANDBY: replicator
      PGVERSION: "17"
      SPILO_PROVIDER: local
      ETCD3_HOSTS: 172.30.0.11:2379,172.30.0.12:2379,172.30.0.13:2379
      SPILO_CONFIGURATION: '{"postgresql": {"basebackup": [{"checkpoint": "fast"}]}}'
      RESTAPI_CONNECT_ADDRESS: "%ADDRESS%:8008"
      PG_CONNECT_ADDRESS: "%ADDRESS%:5432"
      PGPASSWORD_SUPERUSER: ${PGPASSWORD_SUPERUSER}
      PGPASSWORD_STANDBY: ${PGPASSWORD_STANDBY}
    volumes: ["data:/home/postgres/pgdata"]

volumes:
  data:
