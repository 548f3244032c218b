@testable import Core
import Testing

/// `plan --diff` shows what is on the servers, where people write what they like.
struct FileChangeTests {
    private func changes(_ world: World) throws -> [FileChange] {
        let look = try Look(world.desired, world.secrets, world.observed, options: PlanOptions())
        return FileChange.all(in: look, world.secrets)
    }

    @Test("what somebody edited on a server must be shown before it is lost")
    func edited() throws {
        var world = try converged()
        #expect(try changes(world).isEmpty)
        world.change("node-2") { node in
            guard case .plain(let text)? = node.files["haproxy/haproxy.cfg"]?.content else {
                return
            }
            let edited = text.reveal().replacing(
                "  maxconn", with: "  no option forwardfor\n  maxconn", maxReplacements: 1)
            node.files["haproxy/haproxy.cfg"]?.content = ObservedText(edited)
        }
        let change = try #require(try changes(world).first)
        #expect(try changes(world).count == 1 && change.node == "node-2")
        #expect(
            change.lines.filter { $0.hasPrefix("-") || $0.hasPrefix("+") }.allSatisfy {
                $0 == "-   no option forwardfor"
            })
        #expect(change.lines.count < 10)
    }

    /// `haproxy.cfg (differs) → as declared` told a reviewer nothing.
    @Test("what changes in HAProxy's file must be said in words")
    func words() throws {
        var world = try converged()
        world.desired.postgres.replicas = 3
        let causes = try world.plan().steps.filter { $0.id.rawValue.hasPrefix("reload:haproxy") }
            .flatMap(\.causes)
        #expect(causes.contains(.topology("haproxy.cfg adds postgres-4")))
        let old = ObservedFile("  server a 10.0.0.1:1 check\n  server b 10.0.0.2:1\n", mode: 0o644)
        let new = FileSpec(
            path: "x/y.cfg",
            content: ResolvedText("  server a 10.0.0.9:1 check\n  server c 10.0.0.2:1\n# b\n"))
        #expect(FileWords.change(of: new, from: old) == "y.cfg adds c, removes b, changes a")
        #expect(FileWords.change(of: new, from: nil) == nil)
    }

    @Test("no secret must be shown, neither ours nor one that a person wrote down")
    func secrets() throws {
        var world = try converged()
        let written = [
            "    POSTGRES_PASSWORD: hunter2", "    API_KEY=hunter2", "    stats auth admin:hunter2",
            "    hunter2MIIEvQIBADANBgkqhkiG9w0B", "    DATABASE: postgres://a:hunter2@b/c",
            "    note: s3cret-super", "    hunter2MIIEvQIBADANBgkqhkiG9w0B==",
            "    command: --api-token hunter2 --url=http://x",
            "    SERVICE: eyJhbGci.eyJodW50ZXIy.hunter2",
            "    LICENSE: \"hunter2AKIAIOSFODNN7EXAMPLE\"",
        ]
        world.change("node-1") { node in
            for path in ["compose.yaml", "env/postgres-1.env"] {
                guard case .plain(let text)? = node.files[path]?.content else { continue }
                let edited = text.reveal().replacing("s3cret-standby", with: "hunter2")
                let comment = path.hasPrefix("env/") ? "# once hunter2\n" : ""
                node.files[path]?.content = ObservedText(
                    edited + written.joined(separator: "\n") + "\n" + comment)
            }
        }
        world.secrets.values["superuser"] = Secret("an0ther-super")
        let changes = try changes(world)
        #expect(Set(changes.map(\.path)).isSuperset(of: ["compose.yaml", "env/postgres-1.env"]))
        let shown = changes.flatMap(\.lines).joined(separator: "\n")
        for secret in ["hunter2", "s3cret", "an0ther-super"] { #expect(!shown.contains(secret)) }
        #expect(shown.contains("-     POSTGRES_PASSWORD: (sensitive)"))
        #expect(shown.contains("PGPASSWORD_STANDBY= (sensitive)"))
    }

    /// `COOKIE: hunterhunter` of an old compose file stood in the summary of a pipeline's job.
    @Test("of the variables that a person wrote into a compose file only names must be shown")
    func variables() throws {
        var world = try converged()
        world.change("node-1") { node in
            node.files["compose.yaml"]?.content = ObservedText(
                """
                x-common: &common
                  COOKIE: hunterhunter
                services:
                  web:
                    image: registry.example/web:1.4
                    environment:
                      <<: *common
                      COOKIE: "hunterhunter"
                      pin: 123456
                      MOTTO: |
                        hunterhunter: yes

                      # COOKIE: hunterhunter
                    restart: always
                  job:
                    environment:
                    - COOKIE=hunterhunter
                    ports: ["8080:80"]
                  one: { environment: { COOKIE: hunterhunter } }
                """)
        }
        let change = try #require(try changes(world).first { $0.path == "compose.yaml" })
        let shown = change.lines.joined(separator: "\n")
        for value in ["hunter", "123456"] { #expect(!shown.contains(value), "\(shown)") }
        for line in [
            "-       COOKIE: (sensitive)", "-       pin: (sensitive)",
            "-     - COOKIE= (sensitive)", "-     restart: always", "-     ports: [\"8080:80\"]",
            "-     image: registry.example/web:1.4",
        ] { #expect(change.lines.contains(line), "\(line) is not in\n\(shown)") }
    }
}
