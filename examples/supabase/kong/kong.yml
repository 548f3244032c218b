# The API gateway for the Supabase services, for Kong 3. Copy this file to kong/kong.yml in the project directory
# (/opt/NAME by default) on the gateway's server; see docs/setup/supabase.md. The shell that starts Kong substitutes the
# environment variables that Matriarch sets. Do not use dollar signs, backquotes or backslashes for anything else.
_format_version: "3.0"

services:
  # The host names and ports match the manifest's services. For a service on another server, use its address.
  - name: auth
    url: http://auth:9999/
    routes: [{ name: auth, paths: [/auth/v1/] }]
    plugins: &browsers
      - name: cors
        config: { exposed_headers: ["*"], max_age: 3600 }
  - name: oauth
    url: http://auth:9999/.well-known/oauth-authorization-server
    routes: [{ name: oauth, paths: [/.well-known/oauth-authorization-server/auth/v1] }]
    plugins: *browsers
  - name: rest
    url: http://rest:3000/
    routes: [{ name: rest, paths: [/rest/v1/] }]
    plugins: *browsers
  # Realtime derives its tenant from the request's host name.
  - name: realtime
    url: http://realtime-dev.supabase-realtime:4000/socket/
    routes: [{ name: realtime, paths: [/realtime/v1/] }]
    plugins: *browsers
  - name: realtime-api
    url: http://realtime-dev.supabase-realtime:4000/api/
    routes: [{ name: realtime-api, paths: [/realtime/v1/api/] }]
    plugins: *browsers
  - name: storage
    url: http://storage:5000/
    routes: [{ name: storage, paths: [/storage/v1/] }]
    plugins: *browsers
  # Functions handle CORS themselves.
  - name: functions
    url: http://functions:9000/
    read_timeout: 400000
    routes: [{ name: functions, paths: [/functions/v1/] }]
  - name: studio
    url: http://studio:3000/
    routes: [{ name: studio, paths: [/] }]

plugins:
  - name: pre-function
    config:
      access:
        - |
          -- Maps each API key that applications send to the JWT that the services expect.
          local admin = [[${SUPABASE_SERVICE_KEY}]]
          local tokens = {
            [ [[${SUPABASE_PUBLISHABLE_KEY}]] ] = [[${SUPABASE_ANON_KEY}]],
            [ [[${SUPABASE_SECRET_KEY}]] ] = admin,
            [ [[${SUPABASE_ANON_KEY}]] ] = [[${SUPABASE_ANON_KEY}]],
            [admin] = admin,
          }
          local user, password = [[${DASHBOARD_USERNAME}]], [[${DASHBOARD_PASSWORD}]]
          local request, path = kong.service.request, kong.request.get_path()

          local function is(...)
            for _, start in ipairs({ ... }) do
              if path:sub(1, #start) == start then return true end
            end
            return false
          end
          local function refuse(status, text, headers)
            return kong.response.exit(status, text, headers)
          end
          -- Whether a request to PostgREST limits its rows. A name with a dot filters only an embedded table.
          local no_filter = { select = 1, order = 1, limit = 1, offset = 1, columns = 1, on_conflict = 1, apikey = 1 }
          local function has_filter(query)
            for name in query:gmatch("([^&=]+)=[^&]+") do
              name = name:gsub("%%(%x%x)", function(code) return string.char(tonumber(code, 16)) end)
              if not no_filter[name] and not name:gsub("^not%.", ""):gsub('%b""', ""):find("%.") then return true end
            end
            return false
          end

          if is("/mcp", "/api/mcp", "/realtime/v1/api/tenants", "/realtime/v1/api/openapi") then
            return refuse(403, "this is closed")
          end
          -- CORS preflight requests carry no API key; the cors plugin answers them.
          if kong.request.get_method() == "OPTIONS"
            and is("/auth/v1/", "/rest/v1/", "/realtime/v1/", "/storage/v1/", "/functions/v1/") then
            return
          end
          -- Users reach these paths from an email link or another service, without an API key.
          if is("/auth/v1/verify", "/auth/v1/callback", "/auth/v1/authorize", "/auth/v1/.well-known/",
            "/auth/v1/sso/saml/acs", "/auth/v1/sso/saml/metadata",
            "/.well-known/oauth-authorization-server/auth/v1") then
            return
          end
          -- Storage and functions do their own authentication, because file links and webhooks send no API key.
          local needs_key = is("/auth/v1/", "/rest/v1/", "/realtime/v1/")
          if not needs_key and not is("/storage/v1/", "/functions/v1/") then
            if password == "" then return refuse(403, "the dashboard has no password yet") end
            local right = "Basic " .. ngx.encode_base64(user .. ":" .. password)
            if kong.request.get_header("authorization") ~= right then
              return refuse(401, "log in first", { ["WWW-Authenticate"] = 'Basic realm="Supabase"' })
            end
            return request.clear_header("authorization")
          end

          local key = kong.request.get_header("apikey") or kong.request.get_query_arg("apikey")
          local token = key and key ~= "" and tokens[key]
          if not token then
            return needs_key and refuse(401, "a key of the API is missing, or wrong")
          end
          -- The OpenAPI description of all tables.
          if path == "/rest/v1/" and token ~= admin then
            return refuse(403, "this needs the secret key")
          end
          local method = kong.request.get_method()
          if (method == "DELETE" or method == "PATCH") and is("/rest/v1/")
            and [[${ALLOW_UNFILTERED_WRITES}]] ~= "true" and not has_filter(kong.request.get_raw_query()) then
            return refuse(400, "a DELETE or PATCH needs a filter")
          end
          request.set_header("apikey", token)
          request.set_header("x-api-key", token)
          -- A logged-in user sends their own JWT.
          local own = kong.request.get_header("authorization")
          if not own or own:sub(1, 10) == "Bearer sb_" then
            request.set_header("authorization", "Bearer " .. token)
          end
