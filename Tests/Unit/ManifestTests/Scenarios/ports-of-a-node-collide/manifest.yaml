apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a, ports: { client: 5000, peer: 5000 } }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  members:
    postgres-1: { node: a, ports: { postgres: 5432, patroni: 5432 } }
    postgres-2: { node: b, ports: { postgres: 5432, patroni: 8008 } }
haproxy: { image: "haproxy:3.0", nodes: [a, b], ports: { write: 5000, stats: 5001 } }
supabase:
  rest: { image: "postgrest/postgrest:v14.5", port: 7000 }
  auth: { image: "supabase/gotrue:v2.186.0", port: 7000 }
services:
  dns:
    image: dns:1
    nodes: [a, b]
    ports: ["127.0.0.1:8008:53", "8008:53/udp", "192.0.2.2:8008:80", "192.0.2.9:9000:1", "192.0.2.8:9000:1"]
