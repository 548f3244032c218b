# The API gateway for the Supabase services, for Envoy 1.39. Copy this file to envoy/envoy.yaml in the project
# directory (/opt/NAME by default) on the gateway's server; see docs/setup/supabase.md. The API keys come from
# environment variables that Matriarch sets in the gateway's container.
#
# A route's `access` value sets what a client needs: any API key (key), the secret API key (admin), or the
# dashboard login (studio). A route without `access` is public.

static_resources:
  listeners:
    - name: api
      address: { socket_address: { address: 0.0.0.0, port_value: 8000 } }
      filter_chains:
        - filters:
            - name: envoy.filters.network.http_connection_manager
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
                stat_prefix: api
                use_remote_address: true
                # Normalize paths, so that a different spelling of a path cannot bypass an access rule.
                normalize_path: true
                merge_slashes: true
                path_with_escaped_slashes_action: REJECT_REQUEST
                upgrade_configs: [{ upgrade_type: websocket }]
                stream_idle_timeout: 300s
                http_filters:
                  - name: envoy.filters.http.cors
                    typed_config: { "@type": type.googleapis.com/envoy.extensions.filters.http.cors.v3.Cors }
                  - name: envoy.filters.http.lua
                    typed_config:
                      "@type": type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua
                      default_source_code:
                        inline_string: |
                          -- Maps each API key that applications send to the JWT that the services expect.
                          local tokens = {}
                          local function know(key, token)
                            key, token = os.getenv(key), os.getenv(token)
                            if key and key ~= "" and token and token ~= "" then tokens[key] = token end
                          end
                          know("SUPABASE_ANON_KEY", "SUPABASE_ANON_KEY")
                          know("SUPABASE_PUBLISHABLE_KEY", "SUPABASE_ANON_KEY")
                          know("SUPABASE_SERVICE_KEY", "SUPABASE_SERVICE_KEY")
                          know("SUPABASE_SECRET_KEY", "SUPABASE_SERVICE_KEY")
                          local admin = os.getenv("SUPABASE_SERVICE_KEY")
                          local user, password = os.getenv("DASHBOARD_USERNAME"), os.getenv("DASHBOARD_PASSWORD")

                          local function refuse(request, status, text, more)
                            local headers = { [":status"] = status, ["content-type"] = "text/plain" }
                            for name, value in pairs(more or {}) do headers[name] = value end
                            request:respond(headers, text .. "\n")
                          end

                          local function ask_for_login(request, headers)
                            if not password or password == "" then
                              return refuse(request, "403", "the dashboard has no password yet")
                            end
                            local right = "Basic " .. request:base64Escape((user or "") .. ":" .. password)
                            if headers:get("authorization") ~= right then
                              return refuse(request, "401", "log in first",
                                { ["www-authenticate"] = 'Basic realm="Supabase"' })
                            end
                            headers:remove("authorization")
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

                          function envoy_on_request(request)
                            local headers = request:headers()
                            local access = request:metadata():get("access")
                            if access == "studio" then return ask_for_login(request, headers) end

                            local key = headers:get("apikey")
                            if not key then
                              key = ("&" .. (headers:get(":path"):match("%?(.*)") or "")):match("&apikey=([^&]*)")
                            end
                            local token = key and tokens[key]
                            if access and not token then
                              return refuse(request, "401", "a key of the API is missing, or wrong")
                            end
                            if access == "admin" and token ~= admin then
                              return refuse(request, "403", "this needs the secret key")
                            end
                            if not token then return end
                            local method, path = headers:get(":method"), headers:get(":path")
                            if (method == "DELETE" or method == "PATCH") and path:sub(1, 9) == "/rest/v1/"
                              and os.getenv("ALLOW_UNFILTERED_WRITES") ~= "true"
                              and not has_filter(path:match("%?(.*)") or "") then
                              return refuse(request, "400", "a DELETE or PATCH needs a filter")
                            end
                            headers:replace("apikey", token)
                            headers:replace("x-api-key", token)
                            -- A logged-in user sends their own JWT.
                            local own = headers:get("authorization")
                            if not own or own:sub(1, 10) == "Bearer sb_" then
                              headers:replace("authorization", "Bearer " .. token)
                            end
                          end
                  - name: envoy.filters.http.router
                    typed_config: { "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router }
                route_config:
                  virtual_hosts:
                    - name: api
                      domains: ["*"]
                      routes:
                        # For health checks.
                        - match: { path: /healthz }
                          direct_response: { status: 200, body: { inline_string: "ok\n" } }

                        # Users reach these paths from an email link or another service, without an API key.
                        - match:
                            safe_regex:
                              regex: /auth/v1/(verify|callback|authorize|\.well-known/.*|sso/saml/(acs|metadata))
                          route:
                            cluster: auth
                            regex_rewrite: { pattern: { regex: ^/auth/v1 }, substitution: "" }
                          typed_per_filter_config: &browsers
                            envoy.filters.http.cors:
                              "@type": type.googleapis.com/envoy.extensions.filters.http.cors.v3.CorsPolicy
                              allow_origin_string_match: [{ safe_regex: { regex: ".*" } }]
                              allow_methods: GET, POST, PUT, PATCH, DELETE, HEAD, OPTIONS
                              # The * wildcard does not cover the Authorization header.
                              allow_headers: "*, authorization"
                              expose_headers: "*"
                              max_age: "3600"
                        - match: { path: /.well-known/oauth-authorization-server/auth/v1 }
                          route: { cluster: auth, prefix_rewrite: /.well-known/oauth-authorization-server }
                          typed_per_filter_config: *browsers
                        - match: { prefix: /auth/v1/ }
                          route: { cluster: auth, prefix_rewrite: / }
                          metadata: &key { filter_metadata: { envoy.filters.http.lua: { access: key } } }
                          typed_per_filter_config: *browsers

                        # The OpenAPI description of all tables, followed by the tables themselves.
                        - match: { path: /rest/v1/ }
                          route: { cluster: rest, prefix_rewrite: /, timeout: 60s }
                          metadata: { filter_metadata: { envoy.filters.http.lua: { access: admin } } }
                          typed_per_filter_config: *browsers
                        - match: { prefix: /rest/v1/ }
                          route: { cluster: rest, prefix_rewrite: /, timeout: 60s }
                          metadata: *key
                          typed_per_filter_config: *browsers

                        # Realtime derives its tenant from the request's host name.
                        - match: { safe_regex: { regex: "/realtime/v1/api/(tenants|openapi).*" } }
                          direct_response: { status: 403 }
                        - match: { prefix: /realtime/v1/api/ }
                          route:
                            cluster: realtime
                            prefix_rewrite: /api/
                            host_rewrite_literal: realtime-dev.supabase-realtime
                          metadata: *key
                          typed_per_filter_config: *browsers
                        - match: { prefix: /realtime/v1/ }
                          route:
                            cluster: realtime
                            prefix_rewrite: /socket/
                            host_rewrite_literal: realtime-dev.supabase-realtime
                            timeout: 0s
                          metadata: *key
                          typed_per_filter_config: *browsers

                        # Storage does its own authentication, because file links and S3 clients send no API key.
                        - match: { prefix: /storage/v1/ }
                          route: { cluster: storage, prefix_rewrite: /, timeout: 0s }
                          request_headers_to_add:
                            - header: { key: x-forwarded-prefix, value: /storage/v1 }
                              append_action: OVERWRITE_IF_EXISTS_OR_ADD
                          typed_per_filter_config: *browsers

                        # Functions handle CORS themselves, and require a JWT if VERIFY_JWT is set.
                        - match: { prefix: /functions/v1/ }
                          route: { cluster: functions, prefix_rewrite: /, timeout: 400s }

                        # Anyone who can use Studio has administrator access to the database.
                        - match: { safe_regex: { regex: "(/api)?/mcp.*" } }
                          direct_response: { status: 403 }
                        - match: { prefix: / }
                          route: { cluster: studio, timeout: 60s }
                          metadata: { filter_metadata: { envoy.filters.http.lua: { access: studio } } }

  # The host names are the manifest's service names. For a service on another server, use its address and port.
  clusters:
    - name: auth
      type: STRICT_DNS
      load_assignment:
        cluster_name: auth
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: auth, port_value: 9999 } } } }]
    - name: rest
      type: STRICT_DNS
      load_assignment:
        cluster_name: rest
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: rest, port_value: 3000 } } } }]
    - name: realtime
      type: STRICT_DNS
      load_assignment:
        cluster_name: realtime
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: realtime, port_value: 4000 } } } }]
    - name: storage
      type: STRICT_DNS
      load_assignment:
        cluster_name: storage
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: storage, port_value: 5000 } } } }]
    - name: functions
      type: STRICT_DNS
      load_assignment:
        cluster_name: functions
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: functions, port_value: 9000 } } } }]
    - name: studio
      type: STRICT_DNS
      load_assignment:
        cluster_name: studio
        endpoints:
          - lb_endpoints: [{ endpoint: { address: { socket_address: { address: studio, port_value: 3000 } } } }]
