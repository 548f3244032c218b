# init --supabase gave this membership to the role that connect prints as DATABASE_URL.
right: A member of supabase_privileged_role cannot act as a role that may create roles.
before.yaml:
  secrets: &secrets { jwt: { env: ADMIN_PASSWORD }, authenticator: { env: APP_PASSWORD }, app: { env: APP_PASSWORD } }
  postgres: { roles: { app: { password: { secret: app } } } }
  supabase: &supabase { publicURL: "https://api.shop.example", rest: { image: "postgrest/postgrest:v14.18" } }
cluster.yaml:
  secrets: *secrets
  postgres: { roles: { app: { password: { secret: app }, memberOf: [supabase_privileged_role] } } }
  supabase: *supabase
world: { applied: before.yaml, completed: true, postgres: { sql: [CREATE DATABASE shop] } }
run: >-
  sh -c 'matriarch apply cluster.yaml --yes --accept privileged-role 2>&1 | tail -n 2;
  psql -XAt -h 127.0.0.1 -U app shop -c "SELECT current_user, string_agg(rolname, chr(44)) FROM pg_roles
  WHERE (rolcreaterole OR rolsuper) AND pg_has_role(oid, \$\$member\$\$)"'
has: '^app\|$'
---
right: init does not make the application's role an administrator without saying so.
world: { secrets: false, servers: { db-1: { address: 203.0.113.11, private: 10.0.0.1 } } }
run: sh -c 'matriarch init root@203.0.113.11 --name shop --supabase -o cluster.yaml && grep -B2 -A2 "^    app:" cluster.yaml'
has: ["^    app: ", 'This role is an administrator.\n    migrator: .*supabase_privileged_role']
lacks: "app:.*supabase_privileged_role"
exit: 0
---
right: verify fails for a path to CREATEROLE that the manifest does not declare, and no apply revokes it.
before.yaml: {}
cluster.yaml:
  secrets: { app: { env: APP_PASSWORD } }
  postgres: { roles: { app: { password: { secret: app }, memberOf: [staff] } } }
world:
  applied: before.yaml
  completed: true
  postgres: { sql: [CREATE DATABASE shop, CREATE ROLE boss CREATEROLE, CREATE ROLE staff IN ROLE boss] }
run: sh -c 'matriarch apply cluster.yaml --yes --accept privileged-role >/dev/null; matriarch verify cluster.yaml'
has: ['no .*app can act as boss, which has CREATEROLE \(through staff\)']
exit: 1
