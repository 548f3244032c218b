apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  supabase_admin: { env: ADMIN }
  supabase_auth_admin: { env: AUTH }
  supabase_storage_admin: { env: STORAGE }
  jwt: { env: JWT }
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
  publicURL: api.shop.example
  auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example", API_EXTERNAL_URL: "https://api.shop.example" } }
  storage: { image: "supabase/storage-api:v1.89.12", volumes: ["storage:/var/lib/storage"] }
  imgproxy: { image: "darthsim/imgproxy:v4.0.21", health: { path: /health } }
  functions: { image: "supabase/edge-runtime:v1.77.9" }
  meta: { image: "supabase/postgres-meta:v0.100.0" }
  studio: { image: "supabase/studio:2026.11.02-sha-a05e7ec", environment: { POSTGRES_USER_READ_WRITE: postgres } }
  gateway: { image: "kong/kong:3.9.3", health: { path: /healthz } }
