apiVersion: matriarch/v1
kind: Cluster
name: shop
nodes:
  a: {address: 192.0.2.1, privateAddress: 10.0.0.1}
  b: {address: 192.0.2.2, privateAddress: 10.0.0.2}
  c: {address: 192.0.2.3, privateAddress: 10.0.0.3}
secrets:
  superuser: {env: SUPERUSER_PASSWORD}
  replication: {env: REPLICATION_PASSWORD}
  patroni: {env: PATRONI_PASSWORD}
  supabase_admin: {env: ADMIN_PASSWORD}
  authenticator: {env: ADMIN_PASSWORD}
  supabase_auth_admin: {env: ADMIN_PASSWORD}
  supabase_storage_admin: {env: ADMIN_PASSWORD}
  jwt: {env: JWT}
  anon-key: {env: ANON}
  service-role-key: {env: SERVICE}
  secret-key-base: {env: BASE}
  realtime-encryption: {env: ENC}
  jwt-keys: {env: KEYS}
  jwks: {env: JWKS}
etcd:
  image: quay.io/coreos/etcd:v3.5.33
  members:
    etcd-1: {node: a}
    etcd-2: {node: b}
    etcd-3: {node: c}
postgres:
  image: ghcr.io/zalando/spilo-17:4.0-p3
  database: shop
  replicas: 2
  configuration:
    postgresql:
      parameters: {wal_level: logical}
haproxy:
  image: haproxy:3.0
  nodes: [a, b, c]
supabase:
  publicURL: https://api.shop.example
  auth:
    image: supabase/gotrue:v2.197.0
    environment:
      GOTRUE_SITE_URL: https://shop.example
      GOTRUE_SMTP_HOST: mail.example
      GOTRUE_SMTP_ADMIN_EMAIL: a@shop.example
      GOTRUE_JWT_KEYS: {secret: jwt-keys}
  rest:
    image: postgrest/postgrest:v14.18
    allowUnfilteredWrites: true
    environment:
      PGRST_JWT_SECRET: {secret: jwks}
  realtime: {image: 'supabase/realtime:v2.148.3'}
  storage:
    image: supabase/storage-api:v1.89.12
    volumes: ['storage:/var/lib/storage']
