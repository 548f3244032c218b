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
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
supabase:
  rest: { image: "postgrest/postgrest:v14.5", health: { path: / } }
  gateway: { image: "kong:2.8.1", health: { path: /status } }
  auth: { image: "supabase/gotrue:v2.186.0", health: { path: health } }
services:
  s: { image: "x:1", health: { path: / } }
  t: { image: "x:1", health: { test: [curl, localhost] } }
  u: { image: "x:1", health: { test: "true", path: /, retries: 0 } }
  v: { image: "x:1", health: { interval: 5s } }
  w: { image: "x:1", node: a, nodes: [b], health: { test: [NONE] } }
