# Auth signs tokens with new keys (ES256). Storage and realtime were not told.
right: storage and realtime do not know the keys of auth.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE }, secret-key-base: { env: BASE }, realtime-encryption: { env: ENC }, jwt-keys: { env: KEYS }, jwks: { env: JWKS } }
  postgres: { configuration: { postgresql: { parameters: { wal_level: logical } } } }
  supabase:
    publicURL: https://api.shop.example
    auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example", GOTRUE_SMTP_HOST: mail.example, GOTRUE_SMTP_ADMIN_EMAIL: a@shop.example, GOTRUE_JWT_KEYS: { secret: jwt-keys } } }
    rest: { image: "postgrest/postgrest:v14.18", allowUnfilteredWrites: true, environment: { PGRST_JWT_SECRET: { secret: jwks } } }
    realtime: { image: "supabase/realtime:v2.148.3" }
    storage: { image: "supabase/storage-api:v1.89.12", volumes: ["storage:/var/lib/storage"] }
run: matriarch validate cluster.yaml
has: [JWT_JWKS, API_JWT_JWKS]
