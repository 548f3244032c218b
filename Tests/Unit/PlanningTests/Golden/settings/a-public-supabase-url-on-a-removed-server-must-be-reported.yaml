# The URL that init writes names the first server, and nothing said so when that server was emptied.
applied:
  secrets: { jwt: { env: J }, authenticator: { env: U }, supabase_auth_admin: { env: V }, authority: { env: A } }
  tls: { ca: managed }
  haproxy: { ports: { gateway: 8443 } }
  supabase:
    publicURL: "https://10.0.0.11:8443"
    auth: { image: "supabase/gotrue:v2.197.0", nodes: [node-1, node-2], environment: { GOTRUE_SITE_URL: "https://shop.example" } }
    gateway: { image: "kong/kong:3.9.3", nodes: [node-1, node-2] }
only: [supabase-url-not-served]
plan: nothing
---
manifest:
  haproxy: { nodes: [node-2, node-3] }
  supabase: { auth: { nodes: [node-2] }, gateway: { nodes: [node-2] } }
only: [supabase-url-not-served]
plan: |
  note: [supabase-url-not-served] Supabase's public URL names node-1, where HAProxy does not serve the gateway, so links in emails and to uploads will fail: change publicURL under supabase
