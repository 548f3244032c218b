apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
secrets:
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
  supabase_admin: { env: ADMIN }
  authority: { env: AUTHORITY }
  jwt: { env: JWT }
  secret-key-base: { env: BASE }
  realtime-encryption: { env: KEY }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members: { etcd-1: { node: a } }
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: orders
  replicas: 2
tls: { authority: managed, clients: require }
supabase:
  meta: { image: "supabase/postgres-meta:v0.95.2", node: a }
  realtime: { image: "supabase/realtime:v2.78.15", node: a }
