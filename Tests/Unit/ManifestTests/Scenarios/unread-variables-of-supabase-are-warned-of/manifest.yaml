apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes:
  a: { address: 192.0.2.1 }
  b: { address: 192.0.2.2 }
  c: { address: 192.0.2.3 }
secrets:
  jwt: { env: A }
  authenticator: { env: B }
  supabase_auth_admin: { env: C }
  supabase_admin: { env: D }
  superuser: { env: SUPERUSER }
  replication: { env: REPLICATION }
etcd:
  image: quay.io/coreos/etcd:v3.5.16
  members:
    etcd-1: { node: a }
    etcd-2: { node: b }
    etcd-3: { node: c }
postgres:
  image: ghcr.io/zalando/spilo-17:4.1-p2
  database: orders
  replicas: 2
haproxy: { image: "haproxy:3.0", nodes: [a, b] }
supabase:
  publicURL: https://api.shop.example
  auth:
    image: supabase/gotrue:v2.197.0
    environment:
      GOTRUE_SITE_URL: http://localhost:3000
      GOTRUE_SMTP_HOST: mail.example
      GOTRUE_SMTP_USERNAME: shop
      GOTRUE_EXTERNAL_ZOOM_REDIRECT_URL: https://api.shop.example/auth/v1/callback
      ENABLE_EMAIL_SIGNUP: false
      FILE_SIZE_LIMIT: 1000
      GOMAXPROCS: 2
  rest:
    image: postgrest/postgrest:v14.18
    command: [postgrest]
    environment: { PGRST_DB_POOL_SIZE: 20, PGRST_APP_SETTINGS_SHOP: a, PGSSLMODE: prefer }
  meta: { image: "supabase/postgres-meta:v0.100.0", entrypoint: [/start.sh], environment: { OWN_SETTING: a } }
