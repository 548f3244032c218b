import Foundation
import Synchronization
import TestProcesses
import Testing

extension LabTests {
    /// Major upgrades of the default cluster, with separate directories for data and WAL. Each test begins and ends
    /// on the old version.
    @Suite(.serialized, DefaultCluster.Scope()) struct UpgradeTests {
        private static let (old, new) = Images.isNewest ? (17, 18) : (15, 17)
        /// The look-alike of version 18 has another glibc.
        private static let consent =
            "major-upgrade,single-copy" + (Images.isNewest ? ",collation" : "")
        /// Whether the rehearsal has refused the data because of the column option `pg_attver`.
        private static let rejectsColumnVersions = Atomic(false)

        private func cluster() throws -> Manifest {
            var isNew = false
            let manifest = try DefaultCluster.running { manifest in
                isNew = true
                for node in Lab.servers { try Lab.ssh(node, "mkdir -p /opt/data /opt/wal") }
                return try manifest.replacing(
                    "  database: crm\n",
                    "  version: \(Self.old)\n  dataPath: /opt/data\n  walPath: /opt/wal\n  database: crm\n"
                )
            }
            guard isNew else { return manifest }
            try Pgbench.initialize()
            try sql(
                "do $$ begin for i in 1..96 loop execute format('create table t%s (id serial primary key,"
                    + " name citext); insert into t%1$s (name) select md5(g::text) from generate_series(1, 100) g',"
                    + " i); end loop; end $$")
            if Images.isNewest { try makeUpgradable(manifest) }
            return manifest
        }

        /// Debian's PostgreSQL 18 is an older release than its 17, and rejects the option `pg_attver` that 17 gives to
        /// every column. The rehearsal has to say so. Without the option, the data is as an earlier 17 would write it.
        private func makeUpgradable(_ manifest: Manifest) throws {
            let rehearsal = try Matriarch.run(
                "upgrade", try upgraded(manifest).write(), "--rehearse")
            guard rehearsal.status != 0 else { return }
            try #require(rehearsal.errors.contains("is an older release than"), "\(rehearsal.text)")
            Self.rejectsColumnVersions.store(true, ordering: .relaxed)
            try removeColumnVersions()
            try DefaultCluster.command("backup create")
        }

        private func removeColumnVersions() throws {
            for database in ["crm", "postgres", "template1"] {
                try DefaultCluster.command(
                    "psql", "--database", database, "--", "-c",
                    "update pg_attribute set attoptions = null where attoptions is not null")
            }
        }

        /// The writers create a table, whose columns get the option `pg_attver` too.
        private func withWriters(_ name: String, _ work: () throws -> Void) throws {
            try DefaultCluster.withWriters(name) {
                if Self.rejectsColumnVersions.load(ordering: .relaxed) {
                    try removeColumnVersions()
                }
                try work()
            }
        }

        private func upgraded(_ manifest: Manifest) throws -> Manifest {
            let declared = try manifest.replacing("version: \(Self.old)", "version: \(Self.new)")
            guard declared.text.contains(Images.older) else { return declared }
            return try declared.replacing(
                Images.older, Images.isNewest ? Images.newest : Images.newer)
        }

        @discardableResult
        private func sql(_ statement: String) throws -> String {
            var outcome = try DefaultCluster.sql(statement)
            try Lab.until("the pooler answers: \(outcome.text)") {
                if outcome.status != 0 { outcome = try DefaultCluster.sql(statement) }
                return outcome.status == 0
            }
            return String(outcome.output.dropLast())
        }

        private func version() throws -> Int? {
            Int(try sql("select current_setting('server_version_num')::int / 10000"))
        }

        private func expectIntactData(of version: Int) throws {
            #expect(try self.version() == version)
            #expect(try sql("select count(*) from t96") == "100")
            let leader = try Lab.leader()
            try Lab.ssh(
                try Lab.node(of: leader),
                "docker exec -u postgres lab-\(leader)-1 /usr/lib/postgresql/\(version)/bin/pg_amcheck"
                    + " --database crm --install-missing --heapallindexed")
        }

        @Test(
            "the guide upgrades without a failed transaction, undoes the upgrade, and releases the data"
        )
        func guide() throws {
            let manifest = try upgraded(try cluster())
            let page = try Page("upgrades", for: manifest)
            #expect(
                try page.type("matriarch plan cluster.yaml").contains("[upgrade-not-rehearsed]"))
            print("measured: " + (try page.type("matriarch upgrade cluster.yaml --rehearse")))
            #expect(
                try page.type("matriarch plan cluster.yaml").contains("according to the rehearsal"))

            let load = try Pgbench()
            defer { load.cancel() }
            try page.type(
                "matriarch apply cluster.yaml --accept major-upgrade,single-copy",
                ["major-upgrade,single-copy": Self.consent])
            try load.finish("upgrade from \(Self.old) to \(Self.new)")
            try Matriarch.expectNoChanges(manifest)
            try expectIntactData(of: Self.new)

            try sql("create table after_upgrade ()")
            try page.type("matriarch upgrade cluster.yaml --undo --accept data-loss")
            #expect(try sql("select to_regclass('after_upgrade') is null") == "t")
            try expectIntactData(of: Self.old)
            try page.type("matriarch restore cluster.yaml --forget --accept data-loss")
            for node in Lab.servers {
                #expect(try Lab.ssh(node, "find /opt/data /opt/wal -name '*.aside-*'") == "")
            }
            #expect(page.untyped == [])
            try DefaultCluster.apply(
                try manifest.replacing("version: \(Self.new)", "version: \(Self.old)"))
        }

        @Test("a power failure of the leader's server during pg_upgrade ends on the old version")
        func powerFailure() throws {
            let manifest = try upgraded(try cluster())
            try withWriters("power failure during pg_upgrade") {
                let isCuttingOver = Atomic(false)
                let apply = try Matriarch.start([
                    "apply", try manifest.write(), "--yes", "--accept", Self.consent,
                ]) {
                    if $0.contains("done") && $0.contains("run pg_upgrade --check") {
                        isCuttingOver.store(true, ordering: .relaxed)
                    }
                }
                try Lab.until("pg_upgrade --check has run", within: 600) {
                    isCuttingOver.load(ordering: .relaxed) || !apply.isRunning
                }
                guard apply.isRunning else {
                    throw LabFailure("the apply ended too early: \(apply.wait().text)")
                }
                var victim: String?
                try Lab.until("pg_upgrade restores the schema") {
                    victim = try Lab.servers.first {
                        try Lab.ssh(
                            $0, "grep -l '^pg_restore$' /proc/[0-9]*/comm 2> /dev/null || :") != ""
                    }
                    return victim != nil
                }
                try Lab.lab("fault", "kill", victim ?? "")
                apply.kill()
                _ = apply.wait()
                let others = Lab.threeMembers.filter { $0.host != Lab.addresses[victim ?? ""] }
                try Lab.until("a replica has become the leader") {
                    (try? Lab.node(of: Lab.leader(others))).map { $0 != victim } ?? false
                }
                try Lab.lab("fault", "start", victim ?? "")
                try DefaultCluster.waitUntilHealthy()
            }
            try expectIntactData(of: Self.old)
        }

        /// Each attempt resumes the one before, so the ten moments cover one upgrade from its start to its end.
        @Test(
            "an apply that is killed at ten moments loses no row, and a backup of the old version is restored"
        )
        func kills() throws {
            let manifest = try upgraded(try cluster())
            let moments: [(step: String, delay: Double)] = [
                ("check that", 0), ("create before the upgrade", 1),
                ("run pg_upgrade --check", 2), ("record that the upgrade has begun", 0),
                ("upgrade to PostgreSQL", 0), ("upgrade to PostgreSQL", 6),
                ("set its data aside", 0.3), ("collect planner statistics", 0.5),
                ("update the extensions", 0.3), ("create after the upgrade", 0.5),
            ]
            let system = try sql("select system_identifier from pg_control_system()")
            try withWriters("ten kills of an upgrade") {
                for moment in moments {
                    let process = Atomic<Int32>(0)
                    let apply = try Matriarch.start([
                        "apply", try manifest.write(), "--yes", "--accept", Self.consent,
                    ]) {
                        guard $0.contains(" act "), $0.contains(moment.step) else { return }
                        DispatchQueue.global().asyncAfter(deadline: .now() + moment.delay) {
                            let id = process.load(ordering: .relaxed)
                            if id != 0 { kill(id, SIGKILL) }
                        }
                    }
                    process.store(apply.id, ordering: .relaxed)
                    let outcome = apply.wait()
                    process.store(0, ordering: .relaxed)
                    #expect(outcome.status == -SIGKILL, "\(moment): \(outcome.text)")
                    try sql("insert into t1 (name) values ('after a kill')")
                    print("measured: killed at \(moment): version \(try version() ?? 0)")
                }
                try DefaultCluster.apply(manifest)
            }
            #expect(try sql("select count(*) from t1") == "\(100 + moments.count)")
            try expectIntactData(of: Self.new)

            let list = try DefaultCluster.command("backup list").output
            try #require(list.contains(system), "\(list)")
            try DefaultCluster.command(
                "restore", "--to", "latest", "--in-place", "--from", system, "--accept",
                "data-loss", "--yes")
            try DefaultCluster.apply(
                try manifest.replacing("version: \(Self.new)", "version: \(Self.old)"))
            try expectIntactData(of: Self.old)
        }

        @Test(
            "an image that is built from examples/image rolls out under any name, and adds an extension"
        )
        func derivedImage() throws {
            let manifest = try cluster()
            let running = try #require(
                manifest.text.firstMatch(of: #/ghcr.io/zalando/spilo(-1\d):(\S+)/#))
            let base = "matriarch-lab/spilo\(running.1 == "-18" ? "-18" : ""):\(running.2)"
            let built = try Child(
                "sh",
                [
                    "-ec",
                    "docker build -q --build-arg BASE=\(base) --build-arg EXTENSIONS=hypopg -t matriarch-lab/derived:1"
                        + " examples/image; LAB_TEMPORARY=\(Repository.state.path) /usr/bin/python3 Tests/Lab/lib/publish.py"
                        + " 172.30.0.5 example/database:1=matriarch-lab/derived:1",
                ]
            ).wait()
            try #require(built.status == 0, "\(built.text)")
            try DefaultCluster.withWriters("rollout of a derived image") {
                try DefaultCluster.apply(
                    try manifest.replacing(String(running.0), "ghcr.io/example/database:1")
                        .replacing("extensions: [citext]", "extensions: [citext, hypopg]"))
            }
            #expect(try sql("select count(*) from pg_extension where extname = 'hypopg'") == "1")
        }
    }
}
