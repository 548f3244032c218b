name: consensus
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.16
    restart: unless-stopped
    network_mode: host
    environment:
      ETCD_NAME: etcd-%NUMBER%
      ETCD_DATA_DIR: /var/lib/etcd
      ETCD_LISTEN_CLIENT_URLS: http://%ADDRESS%:2379
      ETCD_ADVERTISE_CLIENT_URLS: http://%ADDRESS%:2379
      ETCD_LISTEN_PEER_URLS: http://%ADDRESS%:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://%ADDRESS%:2380
      ETCD_INITIAL_CLUSTER: etcd-1=http://172.30.0.11:2380,etcd-2=http://172.30.0.12:2380,etcd-3=http://172.30.0.13:2380
      ETCD_AUTO_COMPACTION_RETENTION: 1h
    volumes: ["etcd:/var/lib/etcd"]

volumes:
  etcd:
