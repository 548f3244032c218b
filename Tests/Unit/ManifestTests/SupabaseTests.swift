@testable import Core
import Testing

/// Supabase as people run it: behind HTTPS, with Envoy or Kong, functions and resized images.
struct SupabaseTests {
    private func services(_ text: String) throws -> [SupabaseKind: Service] {
        let manifest = try Files.text("manifests/lab-three.yaml")
        let start = try #require(manifest.firstRange(of: "supabase:\n")?.lowerBound)
        let decoded = ManifestDecoder.decode(
            Array((manifest[..<start] + "supabase:\n" + text).utf8), file: "m")
        #expect(decoded.problems.filter { $0.severity == .error } == [])
        let found = try #require(decoded.clusters.first?.services)
        return Dictionary(
            uniqueKeysWithValues: found.compactMap { one in one.kind.map { ($0, one) } })
    }

    @Test("one public address gives all others, and the manifest's own word wins")
    func publicURL() throws {
        let found = try services(
            """
              publicURL: https://api.shop.example
              auth: { image: "a:1", environment: { GOTRUE_JWT_ISSUER: shop } }
              storage: { image: "s:1" }
              studio: { image: "t:1" }
              functions: { image: "f:1" }

            """)
        let address: Template = "https://api.shop.example"
        #expect(found[.auth]?.environment["API_EXTERNAL_URL"] == "https://api.shop.example/auth/v1")
        #expect(found[.auth]?.environment["GOTRUE_JWT_ISSUER"] == "shop")
        #expect(found[.storage]?.environment["STORAGE_PUBLIC_URL"] == address)
        #expect(found[.studio]?.environment["SUPABASE_PUBLIC_URL"] == address)
        #expect(found[.functions]?.environment["SUPABASE_PUBLIC_URL"] == address)
        // Whoever declares it wants services that run to have it, too.
        #expect(
            found.values.allSatisfy {
                $0.defaults.isDisjoint(with: ($0.kind?.addresses ?? [:]).keys)
            })
    }

    /// Large uploads were sent on to `http`, which browsers block on pages of HTTPS.
    @Test("storage takes its public address from studio, where nothing else names it")
    func addressOfStudio() throws {
        let found = try services(
            """
              storage: { image: "s:1" }
              studio: { image: "t:1", environment: { SUPABASE_PUBLIC_URL: "https://b.example" } }

            """)
        #expect(found[.storage]?.environment["STORAGE_PUBLIC_URL"] == "https://b.example")
        #expect(found[.storage]?.defaults.contains("STORAGE_PUBLIC_URL") == true)
    }

    /// Its pages about the API showed schemas that PostgREST does not serve, and those about logs only failed.
    @Test("studio knows what rest serves, and shows logs only where something keeps them")
    func studio() throws {
        let rest = "  rest: { image: \"r:1\", environment: { PGRST_DB_SCHEMAS: \"public,app\" } }\n"
        let plain = try services(rest + "  studio: { image: \"t:1\" }\n")[.studio]?.environment
        #expect(plain?["PGRST_DB_SCHEMAS"] == "public,app")
        #expect(plain?["PGRST_DB_EXTRA_SEARCH_PATH"] == "public,extensions")
        #expect(plain?["PGRST_DB_MAX_ROWS"] == nil)
        #expect(plain?["ENABLED_FEATURES_LOGS_ALL"] == "false")
        let own = try services(
            rest + "  studio:\n    image: \"t:1\"\n"
                + "    environment: { LOGFLARE_URL: \"http://logs:4000\", PGRST_DB_SCHEMAS: app }\n"
        )[
            .studio]?.environment
        #expect(own?["PGRST_DB_SCHEMAS"] == "app")
        #expect(own?.keys.contains("ENABLED_FEATURES_LOGS_ALL") == false)
    }

    @Test("a gateway has the variables of its program alone")
    func gateways() throws {
        let kong = try services("  gateway: { image: \"kong/kong:3.9.3\" }\n")[.gateway]
        #expect(kong?.environment["KONG_NGINX_PROXY_PROXY_BUFFER_SIZE"] == "160k")
        #expect(kong?.environment["KONG_NGINX_PROXY_PROXY_BUFFERS"] == "64 160k")
        let envoy = try services(
            "  gateway: { image: \"envoyproxy/envoy:v1.39.6\", health: { path: /healthz } }\n")[
                .gateway]
        #expect(envoy?.environment.keys.contains { $0.hasPrefix("KONG_") } == false)
        #expect(envoy?.environment["SUPABASE_ANON_KEY"] != nil)
        #expect(envoy?.health?.test.prefix(2) == ["CMD", "bash"])
    }

    @Test("storage resizes images where imgproxy runs beside it, also one that ran before")
    func images() throws {
        let found = try services(
            """
              storage: { image: "s:1", nodes: [node-1] }
              imgproxy: { image: "i:1", nodes: [node-1] }

            """)
        let storage = try #require(found[.storage])
        #expect(storage.environment["IMGPROXY_URL"] == "http://imgproxy:5001")
        #expect(!storage.defaults.contains("IMGPROXY_URL") && storage.dependsOn == ["imgproxy"])
        let apart = try services(
            """
              storage: { image: "s:1", nodes: [node-1] }
              imgproxy: { image: "i:1", nodes: [node-2] }

            """)
        #expect(apart[.storage]?.environment["ENABLE_IMAGE_TRANSFORMATION"] == nil)
    }

    @Test("only what needs no session goes through a pooler, and the manifest's own address wins")
    func pooler() throws {
        let pooler = "pooler: { image: \"p:1\", nodes: [node-1] }\n"
        let plain = "  rest: { image: \"r:1\" }\n  storage: { image: \"s:1\" }\n"
        #expect(try services(plain + pooler) == services(plain))
        let ready = """
              rest: { image: "r:1", environment: { PGRST_DB_CHANNEL_ENABLED: false } }
              storage: { image: "s:1", environment: { TUS_LOCK_TYPE: s3 } }

            """
        let found = try services(ready + pooler)
        let direct = try services(ready)
        let rest = try #require(direct[.rest]?.environment["PGRST_DB_URI"])
        let storage = try #require(direct[.storage]?.environment["DATABASE_URL"])
        #expect(found[.rest]?.environment["PGRST_DB_URI"] == rest.throughPooler)
        #expect(found[.storage]?.environment["DATABASE_POOL_URL"] == storage.throughPooler)
        // Migrations and the listener.
        #expect(found[.storage]?.environment["DATABASE_URL"] == storage)
        #expect(direct[.storage]?.environment["DATABASE_POOL_URL"] == nil)
        #expect(rest.throughPooler != rest && storage.throughPooler != storage)
        let own = try services(
            """
              rest: { image: "r:1", environment: { PGRST_DB_CHANNEL_ENABLED: false, PGRST_DB_URI: a } }
              storage: { image: "s:1", environment: { TUS_LOCK_TYPE: s3, DATABASE_POOL_URL: b } }

            """ + pooler)
        #expect(own[.rest]?.environment["PGRST_DB_URI"] == "a")
        #expect(own[.storage]?.environment["DATABASE_POOL_URL"] == "b")
    }

    @Test("functions have a command, unless the manifest says what they run")
    func functions() throws {
        let plain = try services("  functions: { image: \"f:1\" }\n")[.functions]
        #expect(plain?.command == ["start", "--main-service", "/home/deno/functions/main"])
        let own = try services("  functions: { image: \"f:1\", entrypoint: [sh, -c, run] }\n")[
            .functions]
        #expect(own?.command == nil && own?.entrypoint == ["sh", "-c", "run"])
    }
}
