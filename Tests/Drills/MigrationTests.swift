import Foundation
import Synchronization
import TestProcesses
import Testing

extension LabTests {
    /// Migrations from a plain PostgreSQL, whose role is no superuser, into the default cluster.
    @Suite(.serialized, DefaultCluster.Scope()) struct MigrationTests {
        private static let insert = "insert into orders (note) values ('probe')"

        /// Starts a new source, empties the cluster's database, and returns the manifest with a `migration` block.
        private func prepare(scale: Int) throws -> Manifest {
            _ = try DefaultCluster.running()
            try sourceServer("start", "\(scale)")
            return try declareMigration()
        }

        private func declareMigration() throws -> Manifest {
            try DefaultCluster.command(
                "psql", "--", "-c",
                "drop schema if exists matriarch_migration cascade; drop table if exists public.orders,"
                    + " public.pgbench_accounts, public.pgbench_branches, public.pgbench_tellers, public.pgbench_history"
            )
            let state = Repository.state.path
            return try Manifest("lab-default").replacing(
                "\nsecrets:\n",
                """

                migration:
                  source: { secret: source }
                  sourceAdmin: { secret: source-admin }
                  acceptDifferences: [COLLATION OF THE DATABASE]

                secrets:
                  source: { file: \(state)/source.url }
                  source-admin: { file: \(state)/source-admin.url }

                """)
        }

        private func sourceServer(_ arguments: String...) throws {
            let outcome = try Child(
                Repository.root.appending(path: "Tests/Lab/source-server").path, arguments
            ).wait()
            try #require(outcome.status == 0, "\(outcome.text)")
        }

        private func onSource(_ statement: String) throws -> Outcome {
            try DefaultCluster.sql(
                statement, host: "172.30.0.1", port: 5455,
                environment: ["PGDATABASE": "shop", "PGSSLMODE": "disable"])
        }

        /// The sides that accept a write from a client that bypasses the pooler.
        private func writableSides() throws -> [String] {
            let outcomes = [
                ("source", try onSource(Self.insert)),
                ("cluster", try DefaultCluster.sql(Self.insert, port: 5000)),
            ]
            return outcomes.filter { $1.status == 0 }.map(\.0)
        }

        private func waitForPoolers() throws {
            for host in ["172.30.0.11", "172.30.0.12"] {
                try Lab.until("the pooler on \(host) accepts writes", within: 30) {
                    try DefaultCluster.sql(Self.insert, host: host).status == 0
                }
            }
        }

        @Test("the guide migrates 5 million rows, and no transaction fails in either direction")
        func guide() throws {
            let manifest = try prepare(scale: 50)
            defer { try? sourceServer("stop") }
            let page = try Page("migrate", for: manifest)
            func type(_ command: String) throws -> String {
                let printed = try page.type(command)
                print("measured: \(command)\n\(printed)")
                return printed
            }
            try page.type("matriarch apply cluster.yaml")
            #expect(try type("matriarch migrate check cluster.yaml").contains("replica-identity"))
            _ = try type("matriarch migrate start cluster.yaml --accept replica-identity")
            _ = try type("matriarch migrate start cluster.yaml --accept source-logins")
            try Matriarch.expectNoChanges(manifest)
            try waitForPoolers()
            #expect(try writableSides() == ["source"])
            try page.type("matriarch migrate cutover cluster.yaml", ends: 3)

            for (command, writer) in [
                ("cutover", "cluster"), ("rollback", "source"), ("cutover", "cluster"),
            ] {
                for step in ["verify", command] {
                    let load = try Pgbench()
                    defer { load.cancel() }
                    _ = try type("matriarch migrate \(step) cluster.yaml")
                    _ = try type("matriarch migrate status cluster.yaml")
                    try load.finish(step)
                }
                #expect(try writableSides() == [writer])
                let status = try Matriarch.run("status", page.manifest).output
                #expect(status.contains("writes go to the \(writer), lag"), "\(status)")
            }

            let load = try Pgbench()
            defer { load.cancel() }
            #expect(
                try Matriarch.plan(try Manifest("lab-default")).text.contains(
                    "[migration-unfinished]"))
            // The rollback's slot stays behind on the former leader.
            try DefaultCluster.command("switchover", "--yes", "--accept", "unfinished")
            // Both manifests have one file name.
            _ = try manifest.write()
            #expect(try type("matriarch migrate status cluster.yaml").contains("loses the writes"))
            _ = try type("matriarch migrate finish cluster.yaml")
            for member in try Lab.cluster().keys {
                let slots = try Lab.ssh(
                    try Lab.node(of: member),
                    "docker exec -u postgres lab-\(member)-1 psql -Atc 'table pg_replication_slots'"
                )
                #expect(!slots.contains("logical"))
            }
            try DefaultCluster.apply(try Manifest("lab-default"))
            try load.finish("finish, and removal of the block")
            #expect(try writableSides() == ["cluster"])
            #expect(try DefaultCluster.sql("table orders", as: "reports").status == 0)
            #expect(try onSource("select count(*) from pg_replication_slots").output == "0\n")
            let query = "select has_table_privilege('anon', 'orders', 'select')"
            #expect(try DefaultCluster.sql(query).output == "f\n")
            #expect(page.untyped == [])
        }

        @Test(
            "the copy survives a kill and a failover, and a cutover survives a kill at ten moments")
        func faults() throws {
            let manifest = try prepare(scale: 10)
            defer { try? sourceServer("stop") }
            try DefaultCluster.apply(manifest)
            try killing(
                "start", ["--accept", "replica-identity", "--accept", "source-logins"],
                after: "copied ", delay: 0)
            let victim = try Lab.node(of: try Lab.leader())
            try Lab.lab("fault", "kill", victim)
            let others = Lab.threeMembers.filter { $0.host != Lab.addresses[victim] }
            try Lab.until("a replica has become the leader") {
                (try? Lab.node(of: Lab.leader(others))).map { $0 != victim } ?? false
            }
            try Lab.lab("fault", "start", victim)
            try DefaultCluster.waitUntilHealthy()
            try DefaultCluster.command("migrate start", "--yes")
            try waitForPoolers()

            let switching = "move writes from the source"
            let moments =
                [("add a subscription", 0.2), ("catch up", 0.2)]
                + [0, 0.2, 0.4, 0.6, 0.8, 1, 1.3, 1.6].map { (switching, $0) }
            var isProven = false
            for (step, delay) in moments {
                if !isProven { try DefaultCluster.command("migrate verify") }
                try killing("cutover", [], after: step, delay: delay)
                try waitForPoolers()
                // It waits for a switch that is still running on the leader.
                let status = try DefaultCluster.command("migrate status").output
                let sides = try writableSides()
                print("measured: killed \(delay) s into “\(step)”: \(sides) accepts writes")
                #expect(sides.count == 1 && status.contains("to:  the \(sides[0])"), "\(status)")
                isProven = sides == ["source"]
                if !isProven { try DefaultCluster.command("migrate rollback", "--yes") }
            }
            try DefaultCluster.command("migrate verify")
            try DefaultCluster.command("migrate finish", "--yes")
            #expect(try writableSides() == ["source"])
            try waitForPoolers()
            try DefaultCluster.apply(try Manifest("lab-default"))
        }

        @Test("the guide for Neon leads through a cutover and a rollback, without a superuser")
        func managedService() throws {
            _ = try DefaultCluster.running()
            try sourceServer("start", "1", "neon")
            defer { try? sourceServer("stop") }
            try DefaultCluster.apply(
                try declareMigration().replacing(
                    "sourceAdmin: { secret: source-admin }", "roles: { neondb_owner: app }"
                )
                .replacing(
                    "  source-admin: { file: \(Repository.state.path)/source-admin.url }\n", ""))
            let check = try DefaultCluster.command("migrate check").output
            #expect(check.contains("what the provider has granted to neondb_owner"), "\(check)")
            try DefaultCluster.command("migrate start", "--yes", "--accept", "replica-identity")
            for (command, rows) in [("cutover", 1), ("rollback", 1), ("cutover", 2)] {
                #expect(
                    try DefaultCluster.command("migrate verify").output.contains("Expected pause"))
                try DefaultCluster.command("migrate \(command)", "--yes")
                try DefaultCluster.command("migrate status")
                guard command == "cutover" else { continue }
                try waitForPoolers()
                let count = try DefaultCluster.sql("select count(*) / 2 from orders")
                #expect(count.output == "\(rows)\n", "\(count.text)")
            }
            try DefaultCluster.command("migrate verify")
            try DefaultCluster.command("migrate finish", "--yes")
            try DefaultCluster.apply(try Manifest("lab-default"))
        }

        @Test("in session mode, a cutover and a rollback disconnect the pooler's clients")
        func sessionMode() throws {
            let manifest = try prepare(scale: 1).replacing(
                "pool_mode: transaction", "pool_mode: session")
            defer { try? sourceServer("stop") }
            try DefaultCluster.apply(manifest, "--accept", "pool-mode")
            try DefaultCluster.command(
                "migrate start", "--yes", "--accept", "replica-identity", "--accept",
                "source-logins")
            try waitForPoolers()
            for command in ["cutover", "rollback"] {
                try DefaultCluster.command("migrate verify")
                let session = try readingSession()
                try DefaultCluster.command("migrate \(command)", "--yes")
                try waitForPoolers()
                let isDisconnected =
                    (try? Lab.until("the session has ended", within: 10) { !session.isRunning })
                    != nil
                session.terminate()
                let outcome = session.wait()
                #expect(isDisconnected, "\(command): \(outcome.text.suffix(200))")
            }
            try DefaultCluster.command("migrate verify")
            try DefaultCluster.command("migrate finish", "--yes")
            try DefaultCluster.apply(try Manifest("lab-default"), "--accept", "pool-mode")
        }

        /// A client of the pooler that repeats a query in one session, and exits when it is disconnected.
        private func readingSession() throws -> Child {
            let script = #"""
                exec psql -XAtq -h 172.30.0.11 -p 6432 <<'SQL'
                select 1;
                \warn connected
                \watch 0.2
                SQL
                """#
            let session = try Child(
                "sh", ["-c", script], environment: try DefaultCluster.login(of: "app"))
            try Lab.until("the session has started") { session.errors.contains("connected") }
            return session
        }

        @Test("another Matriarch cluster is the source of a major upgrade")
        func otherCluster() throws {
            _ = try DefaultCluster.running()
            try Lab.lab("up", "one")
            try Lab.lab("reset", "one")
            defer { _ = try? Lab.lab("down", "one") }
            let old = try startOldCluster()
            try DefaultCluster.apply(
                try declareMigration().replacing(
                    "clients: [172.30.0.1]", "clients: [172.30.0.1, 172.30.0.20]"),
                "--accept", "open-ports")
            try DefaultCluster.command(
                "migrate start", "--yes", "--accept", "replica-identity", "--accept",
                "source-logins")
            try waitForPoolers()
            for (command, version) in [("cutover", "17"), ("rollback", "15"), ("cutover", "17")] {
                try DefaultCluster.command("migrate verify")
                let load = try Pgbench()
                defer { load.cancel() }
                try DefaultCluster.command("migrate \(command)", "--yes")
                try load.finish("\(command) between two clusters")
                #expect(try DefaultCluster.sql("show server_version").output.hasPrefix(version))
            }
            try DefaultCluster.command("migrate verify")
            try DefaultCluster.command("migrate finish", "--yes")
            try DefaultCluster.apply(try Manifest("lab-default"))
            #expect(try DefaultCluster.sql("table orders", as: "reports").status == 0)
            // `start` has stored the new cluster's SCRAM secrets in the old one.
            let reverted = try Matriarch.run("apply", old, "--yes")
            print("measured: apply on the old cluster\n\(reverted.text)")
            #expect(
                reverted.status == 0 && reverted.output.contains("the password of the role app"))
            #expect(try Matriarch.run("plan", old, "--detailed-exitcode").status == 0)
        }

        /// Creates the cluster with pgbench's tables, makes it the source, and returns the path of its manifest.
        private func startOldCluster() throws -> String {
            let path = Repository.root.appending(path: "Tests/Lab/source-cluster.yaml").path
            let applied = try Matriarch.run("apply", path, "--yes")
            try #require(applied.status == 0, "\(applied.text)")
            let login = try DefaultCluster.login(of: "app").merging([
                "PGHOST": "172.30.0.20", "PGPORT": "5000", "PGSSLMODE": "require",
                "PGSSLROOTCERT": "",
            ]) { $1 }
            let orders = "create table orders (id bigserial primary key, note text)"
            for (program, options) in [("pgbench", ["-iq", "-s2"]), ("psql", ["-Xc", orders])] {
                let outcome = try run(program, options, environment: login)
                try #require(outcome.status == 0, "\(outcome.text)")
            }
            let password = try #require(try Lab.secrets()["PGPASSWORD_SUPERUSER"])
            for file in ["source.url", "source-admin.url"] {
                let url = "postgresql://postgres:\(password)@172.30.0.20:5000/crm?sslmode=require"
                try #require(
                    FileManager.default.createFile(
                        atPath: Repository.state.appending(path: file).path,
                        contents: Data(url.utf8), attributes: [.posixPermissions: 0o600]))
            }
            return path
        }

        /// Runs a subcommand, and sends it SIGKILL some time after a line that announces `step`.
        private func killing(
            _ command: String, _ options: [String], after step: String, delay: Double
        )
            throws
        {
            let process = Atomic<Int32>(0)
            let child = try Matriarch.start(
                ["migrate", command, try DefaultCluster.running().write(), "--yes"] + options
            ) {
                guard $0.contains(step), $0.contains(" act ") || step == "copied " else { return }
                DispatchQueue.global().asyncAfter(deadline: .now() + delay) {
                    let id = process.load(ordering: .relaxed)
                    if id != 0 { kill(id, SIGKILL) }
                }
            }
            process.store(child.id, ordering: .relaxed)
            let outcome = child.wait()
            process.store(0, ordering: .relaxed)
            #expect(outcome.status == -SIGKILL, "\(step), \(delay): \(outcome.text)")
        }
    }
}
