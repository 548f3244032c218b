apiVersion: matriarch/v1
kind: Cluster
name: shop
nodes: { db-1: { address: 10.0.0.1 } }
secrets: { superuser: { env: A }, ca-key: { env: C } }
etcd: { image: "etcd:3.5.33", members: { etcd-1: { node: db-1 } } }
postgres:
  image: "spilo-17:4.0-p3"
  database: shop
  replicas: 1
  users: { replication: ca-key }
  roles: { web: { password: { secret: ca-key } } }
services:
  web: { image: "web:1.4", environment: { A: "key=${secret.ca-key}", B: { secret: ca-key } } }
tls: { authority: { certificate: { file: ca.pem }, key: { secret: ca-key } } }
