# Three machines of one template. All containers use the servers' own network, as most guides for Patroni on
# VMs have it.
right: A cluster on the servers' own network is taken over as it runs.
world:
  patroni: { server: 160006 }
  servers:
    vm1: &vm
      address: 10.0.0.1
      projects:
        stack:
          services:
            etcd: &etcd { image: "quay.io/coreos/etcd:v3.5.17", restart: unless-stopped, network_mode: host, environment: { ETCD_NAME: etcd1, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.1:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.1:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h }, volumes: ["etcd:/data"] }
            spilo: &spilo
              image: ghcr.io/zalando/spilo-16:3.3-p1
              restart: unless-stopped
              network_mode: host
              environment: { SCOPE: crm, ETCD3_HOSTS: "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg:/home/postgres/pgdata"]
    vm2:
      address: 10.0.0.2
      projects: { stack: { services: { spilo: *spilo, etcd: { <<: *etcd, environment: { ETCD_NAME: etcd2, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.2:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.2:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h } } } } }
    vm3:
      address: 10.0.0.3
      projects: { stack: { services: { spilo: *spilo, etcd: { <<: *etcd, environment: { ETCD_NAME: etcd3, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.3:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.3:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h } } } } }
run: >-
  sh -c 'matriarch import root@10.0.0.1 --node root@10.0.0.2 --node root@10.0.0.3 --yes -o found.yaml 2> log; cat log; eval "$(grep "^  export" log)"; matriarch plan found.yaml'
has: 3 PostgreSQL members
lacks: ["^Blockers", manually]
---
right: A new container would be open past the server's firewall, so its ports have to be closed with it.
world:
  patroni: { server: 160006 }
  servers:
    vm1: &vm
      address: 10.0.0.1
      projects:
        stack:
          services:
            etcd: &etcd { image: "quay.io/coreos/etcd:v3.5.17", restart: unless-stopped, network_mode: host, environment: { ETCD_NAME: etcd1, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.1:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.1:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h }, volumes: ["etcd:/data"] }
            spilo: &spilo
              image: ghcr.io/zalando/spilo-16:3.3-p1
              restart: unless-stopped
              network_mode: host
              environment: { SCOPE: crm, ETCD3_HOSTS: "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379", PGPASSWORD_SUPERUSER: "${SUPERUSER_PASSWORD}", PGPASSWORD_STANDBY: "${REPLICATION_PASSWORD}" }
              volumes: ["pg:/home/postgres/pgdata"]
    vm2:
      address: 10.0.0.2
      projects: { stack: { services: { spilo: *spilo, etcd: { <<: *etcd, environment: { ETCD_NAME: etcd2, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.2:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.2:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h } } } } }
    vm3:
      address: 10.0.0.3
      projects: { stack: { services: { spilo: *spilo, etcd: { <<: *etcd, environment: { ETCD_NAME: etcd3, ETCD_DATA_DIR: /data, ETCD_ADVERTISE_CLIENT_URLS: "http://10.0.0.3:2379", ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://10.0.0.3:2380", ETCD_AUTO_COMPACTION_RETENTION: 1h } } } } }
run: >-
  sh -c 'matriarch import root@10.0.0.1 --node root@10.0.0.2 --node root@10.0.0.3 --yes -o found.yaml 2> log;
  eval "$(grep "^  export" log)"; sed -i s/3.3-p1/3.3-p3/ found.yaml; matriarch plan found.yaml;
  matriarch plan found.yaml --accept close-ports'
check: out.count("bypassing the server's own firewall") == 1 and out.count("Plan for") == 2
