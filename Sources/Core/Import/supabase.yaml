supabase:
  publicURL: PUBLIC_URL
  rest:
    EVERY_NODE
    image: postgrest/postgrest:v14.18
    environment: { PGRST_DB_POOL: POOL_LIMIT }
    health: { test: [CMD, postgrest, --ready] }
  auth:
    EVERY_NODE
    image: supabase/gotrue:v2.197.0
    # To allow sign-ups, set your site's URL and a mail server. See docs/setup/supabase.md.
    environment:
      GOTRUE_SITE_URL: "http://localhost:3000"
      GOTRUE_DISABLE_SIGNUP: true
      # HAProxy sets this header. Behind another proxy, name the header that has the client's address there.
      GOTRUE_RATE_LIMIT_HEADER: X-Client-Address
      GOTRUE_DB_MAX_POOL_SIZE: POOL_LIMIT
    health: { path: /health }
  realtime:
    ONE_NODE
    image: supabase/realtime:v2.148.3
    health: { path: /api/tenants/realtime-dev/health }
  storage:
    image: supabase/storage-api:v1.89.12
    UPLOADS
      DATABASE_MAX_CONNECTIONS: POOL_LIMIT
    health: { path: /status }
  meta:
    ONE_NODE
    image: supabase/postgres-meta:v0.100.0
    health: { path: /health }
  studio:
    ONE_NODE
    image: supabase/studio:2026.11.02-sha-a05e7ec
    volumes: ["snippets:/app/snippets"]
  gateway:
    EVERY_NODE
    image: kong/kong:3.9.3
    health: { test: [CMD, kong, health] }
    environment: { KONG_DECLARATIVE_CONFIG: /tmp/kong.yml }
    # The shell inserts the API keys into the routes, and then starts Kong.
    entrypoint: [sh, -c]
    command:
      - |
        cat > /tmp/kong.yml <<END
KONG_ROUTES
        END
        exec /entrypoint.sh kong docker-start
