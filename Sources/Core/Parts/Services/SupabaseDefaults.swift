extension SupabaseKind {
    /// Variables that a manifest need not name, as it would write them. One with a secret counts where the
    /// manifest has a secret of that name.
    var defaults: [String: String] {
        switch self {
        case .meta:
            [
                "PG_META_DB_HOST": "${database.host}", "PG_META_DB_PORT": "${database.port}",
                "PG_META_DB_NAME": "${database.name}", "PG_META_DB_USER": "supabase_admin",
                "PG_META_DB_PASSWORD": "${secret.supabase_admin}", "PG_META_PORT": "8080",
            ]
        case .auth:
            [
                "GOTRUE_API_HOST": "0.0.0.0", "GOTRUE_API_PORT": "9999",
                "GOTRUE_DB_DRIVER": "postgres",
                "GOTRUE_DB_DATABASE_URL": Self.address(of: "supabase_auth_admin"),
                "GOTRUE_JWT_SECRET": "${secret.jwt}", "GOTRUE_JWT_EXP": "3600",
                // Without them tokens have no role, and row security sees `anon`.
                "GOTRUE_JWT_AUD": "authenticated",
                "GOTRUE_JWT_DEFAULT_GROUP_NAME": "authenticated",
                "GOTRUE_JWT_ADMIN_ROLES": "service_role",
                "GOTRUE_MAILER_URLPATHS_INVITE": Self.verification,
                "GOTRUE_MAILER_URLPATHS_CONFIRMATION": Self.verification,
                "GOTRUE_MAILER_URLPATHS_RECOVERY": Self.verification,
                "GOTRUE_MAILER_URLPATHS_EMAIL_CHANGE": Self.verification,
            ]
        case .rest:
            [
                "PGRST_DB_URI": Self.address(of: "authenticator"),
                "PGRST_DB_SCHEMAS": "public,storage", "PGRST_DB_ANON_ROLE": "anon",
                "PGRST_DB_EXTRA_SEARCH_PATH": "public,extensions",
                "PGRST_JWT_SECRET": "${secret.jwt}", "PGRST_ADMIN_SERVER_PORT": "3001",
                // `postgrest --ready` asks nowhere else.
                "PGRST_ADMIN_SERVER_HOST": "localhost",
            ]
        case .realtime:
            [
                "DB_HOST": "${database.host}", "DB_PORT": "${database.port}",
                "DB_NAME": "${database.name}", "DB_USER": "supabase_admin",
                "DB_PASSWORD": "${secret.supabase_admin}",
                "DB_AFTER_CONNECT_QUERY": "SET search_path TO _realtime",
                "DB_ENC_KEY": "${secret.realtime-encryption}",
                "API_JWT_SECRET": "${secret.jwt}", "METRICS_JWT_SECRET": "${secret.jwt}",
                "SECRET_KEY_BASE": "${secret.secret-key-base}", "ANON_KEY": "${secret.anon-key}",
                "APP_NAME": "realtime", "PORT": "4000", "DNS_NODES": "''",
                "ERL_AFLAGS": "-proto_dist inet_tcp", "RLIMIT_NOFILE": "10000",
                // Without it there is no tenant that anybody could connect to.
                "SEED_SELF_HOST": "true", "RUN_JANITOR": "true",
            ]
        case .storage:
            [
                "DATABASE_URL": Self.address(of: "supabase_storage_admin"),
                "ANON_KEY": "${secret.anon-key}", "SERVICE_KEY": "${secret.service-role-key}",
                // The same by its newer and its older name.
                "AUTH_JWT_SECRET": "${secret.jwt}", "PGRST_JWT_SECRET": "${secret.jwt}",
                "STORAGE_BACKEND": "file", "FILE_STORAGE_BACKEND_PATH": "/var/lib/storage",
                "FILE_SIZE_LIMIT": "52428800", "REQUEST_ALLOW_X_FORWARDED_PATH": "true",
                "TENANT_ID": "stub", "REGION": "stub", "GLOBAL_S3_BUCKET": "stub",
                "ENABLE_IMAGE_TRANSFORMATION": "true", "IMGPROXY_URL": "http://imgproxy:5001",
            ]
        case .studio:
            [
                "POSTGRES_HOST": "${database.host}", "POSTGRES_PORT": "${database.port}",
                "POSTGRES_DB": "${database.name}", "POSTGRES_PASSWORD": "${secret.supabase_admin}",
                "STUDIO_PG_META_URL": "http://meta:8080", "SUPABASE_URL": "http://gateway:8000",
                "SUPABASE_ANON_KEY": "${secret.anon-key}",
                "SUPABASE_SERVICE_KEY": "${secret.service-role-key}",
                "SUPABASE_PUBLISHABLE_KEY": "${secret.publishable-key}",
                "SUPABASE_SECRET_KEY": "${secret.secret-api-key}",
                "AUTH_JWT_SECRET": "${secret.jwt}", "HOSTNAME": "0.0.0.0",
                // Its pages of logs need a service of their own.
                "ENABLED_FEATURES_LOGS_ALL": "false",
                "EDGE_FUNCTIONS_MANAGEMENT_FOLDER": Self.functionsInStudio,
                // Where it saves queries; without it the editor fails.
                "SNIPPETS_MANAGEMENT_FOLDER": "/app/snippets",
            ]
        case .gateway:
            [
                "KONG_DATABASE": "off", "KONG_DNS_ORDER": "LAST,A,CNAME",
                // Docker's DNS answers last ten minutes, but a recreated service can have another address.
                "KONG_DNS_VALID_TTL": "5", "KONG_DNS_NOT_FOUND_TTL": "1",
                // Headers with long tokens, and answers to long queries, are 502 with Kong's own.
                "KONG_NGINX_PROXY_PROXY_BUFFER_SIZE": "160k",
                "KONG_NGINX_PROXY_PROXY_BUFFERS": "64 160k",
                "SUPABASE_ANON_KEY": "${secret.anon-key}",
                "SUPABASE_SERVICE_KEY": "${secret.service-role-key}",
                "SUPABASE_PUBLISHABLE_KEY": "${secret.publishable-key}",
                "SUPABASE_SECRET_KEY": "${secret.secret-api-key}",
                "DASHBOARD_USERNAME": "supabase",
                "DASHBOARD_PASSWORD": "${secret.dashboard-password}",
            ]
        case .functions:
            [
                "JWT_SECRET": "${secret.jwt}", "SUPABASE_URL": "http://gateway:8000",
                "SUPABASE_ANON_KEY": "${secret.anon-key}",
                "SUPABASE_SERVICE_ROLE_KEY": "${secret.service-role-key}", "VERIFY_JWT": "true",
                "SUPABASE_PUBLISHABLE_KEYS": #"{"default":"${secret.publishable-key}"}"#,
                "SUPABASE_SECRET_KEYS": #"{"default":"${secret.secret-api-key}"}"#,
            ]
        case .imgproxy:
            [
                "IMGPROXY_BIND": ":5001", "IMGPROXY_LOCAL_FILESYSTEM_ROOT": "/",
                "IMGPROXY_USE_ETAG": "true", "IMGPROXY_AUTO_WEBP": "true",
                "IMGPROXY_MAX_SRC_RESOLUTION": "16.8",
            ]
        }
    }

    /// Where studio has the functions, which it shows and edits.
    fileprivate static let functionsInStudio = "/app/edge-functions"
    static let functionsFolder = "/home/deno/functions"

    /// Variables that follow from the public address, with what comes after it.
    var addresses: [String: String] {
        switch self {
        case .auth: ["API_EXTERNAL_URL": "/auth/v1", "GOTRUE_JWT_ISSUER": "/auth/v1"]
        case .storage: ["STORAGE_PUBLIC_URL": ""]
        case .studio, .functions: ["SUPABASE_PUBLIC_URL": ""]
        case .meta, .rest, .realtime, .gateway, .imgproxy: [:]
        }
    }

    /// Those that an existing service never gets later: GoTrue finds no account of another `aud`.
    static let lasting: Set = ["GOTRUE_JWT_AUD"]

    /// Two names of one thing: who declares the one means the other as well.
    static let synonyms: Set = ["AUTH_JWT_SECRET", "PGRST_JWT_SECRET"]

    /// The default of a variable, as far as the manifest leaves it to Matriarch.
    func text(of variable: String, besides declared: Set<String>) -> String? {
        let hasTwoNames = self == .storage && Self.synonyms.contains(variable)
        let names = hasTwoNames ? Self.synonyms : [variable]
        return names.isDisjoint(with: declared) ? defaults[variable] : nil
    }

    /// Variables without which it ends at once or answers nobody.
    var needs: [String] {
        switch self {
        case .auth:
            ["API_EXTERNAL_URL", "GOTRUE_SITE_URL", "GOTRUE_DB_DATABASE_URL", "GOTRUE_JWT_SECRET"]
        case .realtime:
            [
                "API_JWT_SECRET", "METRICS_JWT_SECRET", "SECRET_KEY_BASE", "DB_ENC_KEY",
                "DB_PASSWORD",
            ]
        case .rest: ["PGRST_DB_URI"]
        case .storage: ["DATABASE_URL", "AUTH_JWT_SECRET"]
        case .meta: ["PG_META_DB_PASSWORD"]
        case .studio: ["STUDIO_PG_META_URL"]
        case .functions: ["JWT_SECRET"]
        case .gateway, .imgproxy: []
        }
    }

    /// Realtime takes its tenant from the first part of the name that it is asked by. Supabase's own
    /// gateway asks by this one.
    var networkNames: [String] { self == .realtime ? ["realtime-dev.supabase-realtime"] : [] }

    /// Keys that it refuses at its start, or at the first request, unless they are as long.
    var keyLengths: [String: ClosedRange<Int>] {
        switch self {
        case .realtime: ["SECRET_KEY_BASE": 64...4096, "DB_ENC_KEY": 16...16]
        case .rest: ["PGRST_JWT_SECRET": 32...65_536]
        default: [:]
        }
    }

    private static let verification = "/auth/v1/verify"

    private static func address(of role: String) -> String {
        "postgres://\(role):${secret.\(role).encoded}@${database.host}:${database.port}/${database.name}"
    }
}

extension Service {
    /// Adds what the manifest leaves to Matriarch.
    mutating func addDefaults(
        of kind: SupabaseKind, knowing secrets: Set<SecretName>, publicURL: String? = nil
    ) {
        let declared = Set(environment.keys)
        for (variable, path) in kind.addresses where !declared.contains(variable) {
            environment[variable] = publicURL.map { Template([.literal($0 + path)]) }
        }
        for variable in kind.defaults.keys {
            guard !(kind == .gateway && image.isEnvoy && variable.hasPrefix("KONG_")),
                let text = kind.text(of: variable, besides: declared),
                case .success(let template) = Template.read(text),
                secrets.isSuperset(of: template.secretNames)
            else { continue }
            environment[variable] = template
            defaults.insert(variable)
        }
        if kind == .functions, command == nil, entrypoint == nil {
            command = ["start", "--main-service", "\(SupabaseKind.functionsFolder)/main"]
            hasOwnCommand = false
        }
    }

    /// What it is told of the others. A name of the project's network means nothing on another server.
    mutating func meet(_ services: [Service]) {
        func isNear(_ kind: SupabaseKind) -> Bool {
            services.contains { $0.kind == kind && Set($0.nodes).isSuperset(of: nodes) }
        }
        func forget(_ variable: String) {
            guard defaults.remove(variable) != nil else { return }
            environment[variable] = nil
        }
        if !isNear(.meta) { forget("STUDIO_PG_META_URL") }
        if !isNear(.gateway) { forget("SUPABASE_URL") }
        for variable in ["IMGPROXY_URL", "ENABLE_IMAGE_TRANSFORMATION"] {
            // Whoever adds imgproxy wants a storage that runs already to use it, too.
            if isNear(.imgproxy) { defaults.remove(variable) } else { forget(variable) }
        }
        if !volumes.contains(where: { $0.target == SupabaseKind.functionsInStudio }) {
            forget("EDGE_FUNCTIONS_MANAGEMENT_FOLDER")
        }
        if environment["LOGFLARE_URL"] != nil { forget("ENABLED_FEATURES_LOGS_ALL") }
        if kind == .studio {
            let rest = services.first { $0.kind == .rest }?.environment ?? [:]
            for variable in ["PGRST_DB_SCHEMAS", "PGRST_DB_EXTRA_SEARCH_PATH", "PGRST_DB_MAX_ROWS"]
            where environment[variable] == nil && rest[variable] != nil {
                environment[variable] = rest[variable]
                defaults.insert(variable)
            }
        }
        let known = services.first { $0.kind == .studio }?.environment["SUPABASE_PUBLIC_URL"]
        if kind == .storage, environment["STORAGE_PUBLIC_URL"] == nil, let known {
            environment["STORAGE_PUBLIC_URL"] = known
            defaults.insert("STORAGE_PUBLIC_URL")
        }
    }
}
