import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Declared roles and databases, as applications meet them.
    @Suite(.serialized) struct RolesTests {
        private static let host = "172.30.0.11"

        private var hasBackups = false

        /// With a pooler, and the role `shop` that owns its database.
        private func manifest(_ roles: String = "") throws -> Manifest {
            try (hasBackups ? Manifest.three().withBackups() : Manifest.three()).replacing(
                "haproxy:\n",
                "pooler: { image: \"\(Images.pooler)\", nodes: [node-1] }\nhaproxy:\n"
            )
            .replacing("secrets:\n", "secrets:\n  shop: { env: JWT_SECRET }\n  web: { env: WEB }\n")
            .replacing(
                "  replicas: 2\n",
                """
                  replicas: 2
                  databases: { shop: { owner: shop, extensions: [pgcrypto] } }
                  roles:
                    shop: { password: { secret: shop } }
                    \(roles)

                """)
        }

        @discardableResult
        private func apply(
            _ roles: String = "", password: String = "first-of-web", _ more: String...
        ) throws -> Outcome {
            let outcome = try Matriarch.start(
                ["apply", try manifest(roles).write(), "--yes"] + more,
                environment: ["WEB": password]
            ).wait()
            #expect(outcome.status == 0, "\(roles): \(outcome.text)")
            return outcome
        }

        private static func letsIn(
            _ port: Int, _ password: String = "first-of-web", host: String = host,
            mode: String = "prefer", to statement: String = "select count(*) from pgbench_branches"
        ) throws -> Bool {
            try run(
                "psql", ["-Xw", "-h", host, "-p", "\(port)", "-U", "web", "shop", "-c", statement],
                environment: ["PGPASSWORD": password, "PGSSLMODE": mode]
            ).status == 0
        }

        private func ready() throws -> [String: String] {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            try apply()
            let variables = [
                "PGPASSWORD": try Lab.secrets()["JWT_SECRET"] ?? "", "PGUSER": "shop",
                "PGHOST": Self.host,
            ]
            #expect(try run("pgbench", ["-p", "5000", "-iq"], environment: variables).status == 0)
            return variables
        }

        @Test("a role is added, limited, given a new password and dropped, and no other notices")
        func life() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let variables = try ready()
            let starts = try Lab.allStarts()
            let loads = try [["5000"], ["5000", "-C"], ["6432"]].map {
                try Child(
                    "pgbench", ["-p"] + $0 + ["-n", "-c", "2", "-R", "20", "-T", "800"],
                    environment: variables)
            }
            let (web, ports) = (
                "web: { password: { secret: web }, reads: [shop]", [5433, 5000, 6432]
            )
            /// Removing `tls` or widening `from` needs `--accept open-ports`.
            func relax(_ role: String, password: String = "first-of-web") throws {
                try apply(role, password: password, "--accept", "open-ports")
            }
            func expect(
                _ open: [Int], _ more: String, mode: String = "prefer", isRelaxed: Bool = false
            ) throws {
                let role = "\(web), \(more) }"
                if isRelaxed { try relax(role) } else { try apply(role) }
                let found = try ports.filter { try Self.letsIn($0, mode: mode) }
                #expect(found == open, "\(more)")
            }
            try expect(ports, "connectionLimit: 20")
            #expect(try !Self.letsIn(5000, to: "delete from pgbench_history"))
            try expect([], "tls: true", mode: "disable")
            // This machine is 172.30.0.1.
            try expect([5000], "from: [192.0.2.0/24, servers]", isRelaxed: true)
            try expect(ports, "from: [172.30.0.1, servers]", isRelaxed: true)
            try apply("\(web), from: [172.30.0.1, servers], tls: true }")
            try Self.expectImported()
            try relax("\(web), from: [172.30.0.1] }")
            #expect(try Self.letsIn(5433) && !Self.letsIn(5000))
            try relax("\(web) }", password: "second-of-web")
            try Lab.until("its rules are gone") {
                try ports.allSatisfy { try Self.letsIn($0, "second-of-web") }
            }
            #expect(try !ports.contains { try Self.letsIn($0) })
            #expect(try apply().text.contains("the manifest no longer lists web;"))
            #expect(try !Self.letsIn(5000, "second-of-web"))
            #expect(
                try Matriarch.run("apply", try manifest("web: drop").write(), "--yes").status
                    == 3)
            try apply("web: drop", "--accept", "data-loss")
            for load in loads {
                load.ring()
                let outcome = load.wait()
                print(
                    "measured: \(outcome.output.split(separator: "\n").filter { $0.hasPrefix("number of") })"
                )
                #expect(outcome.status == 0, "\(outcome.text)")
                #expect(outcome.output.contains("number of failed transactions: 0 "))
            }
            #expect(try Lab.allStarts() == starts)
        }

        private static func expectImported() throws {
            let script = """
                set -eu
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                "$MATRIARCH" import root@\(host) --yes -o cluster.yaml 2> said || { cat said; exit 1; }
                eval "$(grep '^ *export ' said)"
                cat cluster.yaml
                "$MATRIARCH" plan cluster.yaml --detailed-exitcode
                """
            let outcome = try run(
                "Tests/Lab/as-user", ["bash", "-c", script],
                environment: ["MATRIARCH": Repository.program])
            #expect(outcome.status == 0, "\(outcome.text)")
            for line in [
                "shop: { owner: shop, extensions: [pgcrypto] }",
                #"web: { login: true, reads: [shop], from: ["172.30.0.1/32", servers], tls: true }"#,
            ] { #expect(outcome.output.contains(line), "\(outcome.text)") }
        }

        @Test("a copy has the logins of today, and one table comes back beside the present one")
        mutating func restored() throws {
            hasBackups = true
            defer { _ = try? Lab.lab("reset", "three") }
            _ = try ready()
            let web = "web: { password: { secret: web }, reads: [shop] }"
            try apply(web)
            func sql(_ statement: String) throws -> String {
                try Lab.sql(statement, host: Self.host, database: "shop")
            }
            _ = try sql("create role gone login password 'of then'")
            let moment = try sql(
                "select pg_sleep(1.1); select date_trunc('second', clock_timestamp()) at time zone 'UTC'"
            )
            _ = try sql("select pg_sleep(1.1); drop role gone; delete from pgbench_accounts")
            try apply(web, password: "second-of-web")
            let path = try manifest().write()
            let words = ["restore", path, "--to", "\(moment) UTC"]

            let said = try Matriarch.start(words).wait()
            let place = try #require(
                said.output.firstMatch(of: /psql -h (\S+) -p (\d+)/), "\(said.text)")
            let (host, port) = (String(place.1), Int(place.2) ?? 0)
            #expect(try Self.letsIn(port, "second-of-web", host: host))
            #expect(try !Self.letsIn(port, host: host))
            #expect(
                try Lab.sql(
                    "select rolcanlogin from pg_roles where rolname = 'gone'", host: host,
                    port: port)
                    == "f")
            _ = try Matriarch.run("restore", path, "--remove", "restored")

            let table = words + ["--database", "shop", "--table", "pgbench_accounts"]
            let back = try Matriarch.start(table).wait()
            #expect(back.output == "restored.pgbench_accounts has 100000 rows\n", "\(back.text)")
            #expect(try sql("select count(*) from pgbench_accounts") == "0")
            #expect(try Matriarch.start(table).wait().status == 3)
            #expect(try !Matriarch.run("status", path).output.contains("-table"))

            let person = try Matriarch.run(
                "psql", path, "--", "-Atq", "-c", "create table by_hand ()", "-c",
                "show application_name")
            let leader = try Lab.leader()
            let log = try Matriarch.run(
                "run", path, leader, "--", "sh", "-c", "grep -h by_hand $PGDATA/../pg_log/*.csv")
            print("measured: \(log.text)")
            #expect(person.output.contains("@") && log.output.contains(person.output.dropLast()))
        }
    }
}
