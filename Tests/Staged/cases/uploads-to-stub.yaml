# Uploads go to a store elsewhere, by the lines that the official compose file has for it.
right: The bucket is missing.
cluster.yaml:
  secrets: { supabase_admin: { env: ADMIN_PASSWORD }, authenticator: { env: ADMIN_PASSWORD }, supabase_auth_admin: { env: ADMIN_PASSWORD }, supabase_storage_admin: { env: ADMIN_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE }, key: { env: APP_PASSWORD } }
  supabase:
    publicURL: https://api.shop.example
    storage: { image: "supabase/storage-api:v1.89.12", environment: { STORAGE_BACKEND: s3, GLOBAL_S3_ENDPOINT: "https://store.example", GLOBAL_S3_FORCE_PATH_STYLE: true, AWS_ACCESS_KEY_ID: { secret: key }, AWS_SECRET_ACCESS_KEY: { secret: key } } }
run: matriarch validate cluster.yaml
has: "GLOBAL_S3_BUCKET|bucket"
