apiVersion: matriarch/v1
kind: Cluster
name: one
nodes: { a: { address: 192.0.2.1 }, b: { address: 192.0.2.2 }, c: { address: 192.0.2.3 } }
secrets:
  superuser: { env: A }
  replication: { env: B }
  supabase_auth_admin: { env: C }
  supabase_storage_admin: { env: D }
  jwt: { env: E }
etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { e1: { node: a }, e2: { node: b }, e3: { node: c } } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [a, b] }
supabase:
  publicURL: https://api.shop.example
  auth:
    image: supabase/gotrue:v2.197.0
    environment: { GOTRUE_SITE_URL: "https://shop.example", SMTP_HOST: mail.example, GOTRUE_JWT_KEYS: { secret: jwt } }
  storage: { image: "supabase/storage-api:v1.89.12", environment: { STORAGE_BACKEND: s3 } }
  analytics: { image: "supabase/logflare:1.31.2" }
---
apiVersion: matriarch/v1
kind: Cluster
name: two
nodes: { a: { address: 192.0.2.4 }, b: { address: 192.0.2.5 }, c: { address: 192.0.2.6 } }
secrets:
  superuser: { env: A }
  replication: { env: B }
  supabase_auth_admin: { env: C }
  supabase_storage_admin: { env: D }
  jwt: { env: E }
etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { e1: { node: a }, e2: { node: b }, e3: { node: c } } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [a, b] }
supabase:
  publicURL: https://api.shop.example
  auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example" } }
  storage: { image: "supabase/storage-api:v1.89.12", nodes: [a, b], volumes: ["storage:/var/lib/storage"] }
---
apiVersion: matriarch/v1
kind: Cluster
name: three
nodes: { a: { address: 192.0.2.7 }, b: { address: 192.0.2.8 }, c: { address: 192.0.2.9 } }
secrets:
  superuser: { env: A }
  replication: { env: B }
  supabase_auth_admin: { env: C }
  supabase_storage_admin: { env: D }
  jwt: { env: E }
etcd: { image: "quay.io/coreos/etcd:v3.5.33", members: { e1: { node: a }, e2: { node: b }, e3: { node: c } } }
postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3", database: shop, replicas: 2 }
haproxy: { image: "haproxy:3.0", nodes: [a, b] }
supabase:
  publicURL: https://api.shop.example
  auth:
    image: supabase/gotrue:v2.197.0
    environment: { GOTRUE_SITE_URL: "https://shop.example", GOTRUE_SMTP_HOST: "https://mail.example" }
