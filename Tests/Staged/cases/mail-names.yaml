# The mail settings have the names of .env.
right: Auth reads GOTRUE_SMTP_HOST, and not SMTP_HOST.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase:
    publicURL: https://api.shop.example
    auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example", SMTP_HOST: smtp.shop.example, SMTP_PORT: 465, SMTP_ADMIN_EMAIL: a@shop.example } }
run: matriarch validate cluster.yaml
has: GOTRUE_SMTP_HOST
---
right: Without a mail server nobody who signs up can log in.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase: { publicURL: "https://api.shop.example", auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example" } } }
run: matriarch validate cluster.yaml
has: "mail|SMTP"
---
right: A mail server's name has no scheme.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase: { publicURL: "https://api.shop.example", auth: { image: "supabase/gotrue:v2.197.0", environment: { GOTRUE_SITE_URL: "https://shop.example", GOTRUE_SMTP_HOST: "https://smtp.shop.example", GOTRUE_SMTP_ADMIN_EMAIL: a@shop.example } } }
run: matriarch validate cluster.yaml
has: GOTRUE_SMTP_HOST
