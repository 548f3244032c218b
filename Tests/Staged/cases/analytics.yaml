# Services of the official compose file, beside the others.
right: The answer says where these belong.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase: { publicURL: "https://api.shop.example", analytics: { image: "supabase/logflare:1.31.2" }, supavisor: { image: "supabase/supavisor:2.7.4" } }
run: matriarch validate cluster.yaml
has: "under services|matriarch logs"
exit: 1
