# Supabase keeps its extensions in a schema of their own, which the roles of an existing cluster could not use.
applied:
  secrets: { jwt: { env: J }, authenticator: { env: U } }
  postgres: { roles: { app: {} }, databases: { crm: { owner: app } } }
  supabase: { rest: { image: "postgrest/postgrest:v14.5", nodes: [node-1], allowUnfilteredWrites: true } }
seen:
  catalog:
    roles:
      app: { login: false, inherits: true }
    databases: { crm: { owner: app, extensions: [], lacking: 0, lacksExtensionUsage: true } }
plan: |
  [] -> #1 give-database:crm, its owner, readers or writers lack USAGE on the schema extensions
