applied:
  secrets: { jwt: { env: J }, authenticator: { env: U }, supabase_auth_admin: { env: V } }
  supabase:
    publicURL: http://api.shop.example:8000
    auth: { image: "supabase/gotrue:v2.197.0", nodes: [node-1], environment: { GOTRUE_SITE_URL: "https://shop.example" } }
    gateway: { image: "kong/kong:3.9.3", nodes: [node-1] }
only: [supabase-plain-gateway]
plan: |
  note: [supabase-plain-gateway] Supabase's public URL uses http, so passwords and tokens cross the network unencrypted: put an HTTPS proxy in front of the gateway, and set publicURL: https://…
