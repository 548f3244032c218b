# A function that was written for the newer keys of the API found none.
right: Functions get the keys that the manifest has.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE }, publishable-key: { env: PUB }, secret-api-key: { env: SEC }, dashboard-password: { env: APP_PASSWORD } }
  supabase:
    publicURL: https://api.shop.example
    functions: { image: "supabase/edge-runtime:v1.77.9", volumes: ["./functions:/home/deno/functions"] }
    gateway: { image: "envoyproxy/envoy:v1.39.6", port: 8000, volumes: ["./envoy:/etc/envoy:ro"] }
run: sh -c 'matriarch render cluster.yaml --node a 2>/dev/null | sed -n "/functions.env (mode/,/^# a:/p"'
has: SUPABASE_SECRET_KEY
