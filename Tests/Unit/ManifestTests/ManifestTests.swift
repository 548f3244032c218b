@testable import Core
import Testing

struct ManifestTests {
    @Test("the first manifest that a reader sees is a valid one")
    func readme() throws {
        let lines = String(decoding: try Files.read("README.md"), as: UTF8.self)
            .split(separator: "\n", omittingEmptySubsequences: false)
        let start = try #require(lines.firstIndex { $0.hasPrefix("    apiVersion:") })
        let text = lines[start...].prefix { $0.hasPrefix("    ") }.joined(separator: "\n")
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "README.md")
        #expect(decoded.problems == [])
        #expect(decoded.clusters.count == 1)
    }

    @Test("Every manifest of the project decodes without a problem or a warning")
    func projectManifests() throws {
        let files = [
            "manifests/gardenos-dev.yaml", "manifests/lab-three.yaml",
            "examples/gitops/clusters/staging.yaml", "examples/gitops/clusters/production.yaml",
        ]
        var claims = Claims()
        for file in files {
            let decoded = ManifestDecoder.decode(try Files.read(file), file: file, beside: claims) {
                let path = "examples/gitops/clusters/\($0)"
                return .success(BaseFile(path: path, bytes: (try? Files.read(path)) ?? []))
            }
            claims = decoded.claims
            // The reference cluster is one server without a private network.
            let known = "PostgreSQL and HAProxy listen on the public address 203.0.113.10"
            #expect(decoded.problems.filter { $0.found != known }.map(\.description) == [])
            #expect(decoded.clusters.count == 1)
        }
    }

    /// `Tests/Staged/cases/pipelines.yaml` plays them.
    @Test(
        "The pipelines of the examples look with another key than they apply with, and apply alone")
    func pipelines() throws {
        let github = try YAMLText.parse(Files.read("examples/ci/github-actions.yml")).get()
        let gitlab = try YAMLText.parse(Files.read("examples/ci/gitlab-ci.yml")).get()
        // A pull request that waits must not drop the apply of what was merged.
        #expect(github["concurrency"] == nil)
        #expect(github["env"] == nil)
        #expect(github["permissions"] != nil)
        // A plan that nobody applies leaves no pipeline blocked.
        #expect(gitlab["apply"]?.canonicalText.contains(#""allow_failure":true"#) == true)
        for (jobs, limit) in [
            (github["jobs"], "timeout-minutes"), (gitlab, "timeout"),
        ] {
            for name in ["propose", "drift"] {
                let text = try #require(jobs?[name]).canonicalText
                #expect(text.contains("DATABASE_LOOK_KEY") && text.contains("database-look"))
                #expect(!text.contains("DATABASE_SSH_KEY") && !text.contains("PASSWORD"))
            }
            let plan = try #require(jobs?["plan"]).canonicalText
            #expect(plan.contains("DATABASE_PLAN_KEY"))
            #expect(!plan.contains("DATABASE_SSH_KEY") && !plan.contains("PASSWORD"))
            #expect(!plan.contains("pull_request") && !plan.contains("merge_request"))
            let apply = try #require(jobs?["apply"])
            #expect(apply["environment"] == .string("database"))
            #expect(apply["concurrency"] != nil || apply["resource_group"] != nil)
            for name in ["propose", "drift", "plan", "apply"] {
                let job = try #require(jobs?[name])
                #expect(
                    job[limit] != nil || gitlab["default"]?[limit] != nil, "\(name) has no limit")
                // An agent that is not given a command outlives its job, with the key in it.
                #expect(!job.canonicalText.contains("ssh-agent -s"))
            }
        }
    }

    @Test("The pipelines of the examples run actions of one commit, whatever becomes of their tags")
    func actions() throws {
        let text = String(decoding: try Files.read("examples/ci/github-actions.yml"), as: UTF8.self)
        // The user fills in the commit of Matriarch's own action.
        let uses = text.split(separator: "\n").filter {
            $0.contains("uses:") && !$0.hasSuffix("OWNER/matriarch@COMMIT")
        }
        #expect(uses.count == 5)
        for line in uses {
            let words = line.split(separator: " ")
            let commit = line.split(separator: "@").last?.prefix { $0.isHexDigit } ?? ""
            #expect(commit.count == 40 && words.suffix(2).first == "#", "\(line)")
        }
    }

    @Test("The reference cluster decodes to the cluster that it describes")
    func referenceCluster() throws {
        let bytes = try Files.read("manifests/gardenos-dev.yaml")
        let decoded = ManifestDecoder.decode(bytes, file: "cluster.yaml")
        let cluster = try #require(decoded.clusters.first)
        #expect(cluster.name == "gardenos-dev-cluster")
        #expect(
            cluster.project
                == Project(
                    name: "twincigo-crm", directory: "/opt/twincigo-crm", isDeclared: true,
                    hasDeclaredDirectory: true))
        #expect(
            cluster.nodes == [
                Node(name: "hil-1", address: "203.0.113.10", ssh: SSHSettings(user: "root"))
            ])
        #expect(cluster.secrets["superuser"] == .environment("PGPASSWORD_SUPERUSER"))
        #expect(cluster.etcd.members == [EtcdMember(name: "etcd", node: "hil-1")])
        #expect(
            cluster.postgres.members == [
                pinned("postgres-1", 5435, 8008), pinned("postgres-2", 5433, 8009),
                pinned("postgres-3", 5434, 8010),
            ])
        #expect(
            cluster.postgres.configuration["ttl"] == .int(30)
                && cluster.postgres.parameter("max_connections") == .int(200)
                && cluster.postgres.parameter("wal_level") == .string("logical")
        )
        #expect(cluster.haproxy == HAProxy(image: ImageReference("haproxy:3.0"), nodes: ["hil-1"]))
        #expect(
            cluster.rollout
                == Rollout(
                    maxLag: .mebibytes(1), stepTimeout: .seconds(600),
                    preferredLeader: "postgres-1"))
        #expect(
            cluster.services.map { "\($0.name) \($0.ports) after \($0.dependsOn)" } == [
                "rest [3000:3000] after []", "auth [9999:9999] after []",
                "realtime [4000:4000] after []", "storage [] after [rest]", "meta [] after []",
                "studio [] after [meta]",
                "gateway [8000:8000] after [auth, rest, realtime, storage, meta, studio]",
            ])
        #expect(
            cluster.services[0].environment["PGRST_DB_URI"]
                == Template([
                    .literal("postgres://authenticator:"), .encodedSecret("authenticator"),
                    .literal("@"),
                    .database(.host), .literal(":"), .database(.port), .literal("/"),
                    .database(.name),
                ]))
        #expect(cluster.services[0].environment["PGRST_ADMIN_SERVER_PORT"] == "3001")
    }

    @Test(
        "Supabase's services need an image, secrets and public addresses; the manifest's own word wins",
        arguments: SupabaseKind.allCases)
    func supabase(kind: SupabaseKind) throws {
        func service(_ more: String = "") throws -> Service {
            let text = try Files.text("manifests/lab-three.yaml")
            let start = try #require(text.firstRange(of: "supabase:\n")?.lowerBound)
            let manifest =
                text[..<start] + "supabase:\n  \(kind.rawValue): { image: \"i:1\"\(more) }\n"
            let decoded = ManifestDecoder.decode(Array(manifest.utf8), file: "m")
            return try #require(decoded.clusters.first?.services.first)
        }
        let plain = try service()
        // Their neighbours are not there, nor the secrets of what not everybody has.
        let missing = kind.defaults.keys.filter { plain.environment[$0] == nil }.sorted()
        let newKeys = ["SUPABASE_PUBLISHABLE_KEY", "SUPABASE_SECRET_KEY"]
        let expected: [SupabaseKind: [String]] = [
            .storage: ["ENABLE_IMAGE_TRANSFORMATION", "IMGPROXY_URL"],
            .studio: ["EDGE_FUNCTIONS_MANAGEMENT_FOLDER", "STUDIO_PG_META_URL"] + newKeys
                + ["SUPABASE_URL"],
            .functions: newKeys.map { $0 + "S" } + ["SUPABASE_URL"],
            .gateway: ["DASHBOARD_PASSWORD"] + newKeys,
        ]
        #expect(missing == expected[kind, default: []])
        #expect(plain.defaults == Set(kind.defaults.keys).subtracting(missing))
        let variable = try #require(kind.defaults.keys.min())
        let own = try service(", environment: { \(variable): own }")
        #expect(own.environment[variable] == "own" && !own.defaults.contains(variable))
    }

    private func pinned(_ name: MemberName, _ postgres: UInt16, _ patroni: UInt16) -> PinnedMember {
        PinnedMember(
            name: name, node: "hil-1", ports: MemberPorts(postgres: postgres, patroni: patroni))
    }
}
