# The sample of docs/setup/supabase.md: a running cluster gets PostgREST and Auth.
right: The plan prepares the database, and creates both services.
before.yaml: &before
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  postgres:
    members: &members { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
cluster.yaml:
  <<: *before
  secrets:
    jwt: { command: [echo, staged-jwt-0123456789abcdefghijklmnopqrstuvwxyz] }
    authenticator: { env: APP_PASSWORD }
    supabase_auth_admin: { env: ADMIN_PASSWORD }
  supabase:
    publicURL: https://api.shop.example
    rest: { image: "postgrest/postgrest:v14.18" }
    auth:
      image: supabase/gotrue:v2.197.0
      environment: { GOTRUE_SITE_URL: "https://shop.example", GOTRUE_DISABLE_SIGNUP: true }
world:
  applied: before.yaml
  postgres: { sql: [CREATE DATABASE shop] }
  docker: { registry: { "postgrest/postgrest:v14.18": rest, "supabase/gotrue:v2.197.0": auth } }
run: matriarch plan cluster.yaml
has: [rest, auth, database shop]
exit: 0
