apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
  web: { env: WEB }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: a } }
haproxy: { image: "haproxy:3.0", nodes: [a] }
services:
  app: { image: "own/app:1", node: a, environment: { PASSWORD: { secret: web } } }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
  databases:
    orders: drop
    template1: {}
    shop: { owner: old }
  roles:
    old: drop
    admin: {}
    plain: { password: s3cret-in-the-wrong-place }
    typo: { password: { secret: wbe }, reads: [shpo] }
    web: { password: { secret: web }, from: [10.0.8.0/24] }
    direct: { from: [10.0.8.0/24] }
    open: { from: [10.0.8.0/24, servers] }
    named: { from: [office.example] }
    gone: remove
    near: { from: [192.0.2.0/24] }
