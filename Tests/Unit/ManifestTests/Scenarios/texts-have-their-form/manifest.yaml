apiVersion: matriarch/v1
kind: Cluster
name: Orders_1
project: { name: Orders, directory: /opt/../etc }
nodes:
  a: { address: "192.0.2.1:22", ssh: { fingerprint: "MD5:aa", jump: a b, identity: [] } }
  b: { address: 192.0.2.2 }
  C!: { address: 192.0.2.3 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  volumes: ["data:/home/postgres/pgdata", "/a/../b:/c", "x:/y", "/z:/y:ro", "x:/y:rx"]
  environment: { not-a-name: 1, LINES: "a\nb", BELL: "\a" }
services:
  s: { image: "a b", ports: [80, "80", "80:80/sctp", "70000:1"], stopGracePeriod: 90, resources: { memory: 1 GiB } }
  -s: { image: "x:" }
  bidi: { image: "x:1", labels: { l: "a‮b" } }
