import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Operations and faults on the default cluster, each beside two writers that must lose no row.
    @Suite(.serialized, DefaultCluster.Scope()) struct EveryFeatureTests {
        @Test("a replica is added and removed")
        func scale() throws {
            let manifest = try DefaultCluster.running()
            try DefaultCluster.withWriters("adding and removing a replica") {
                try DefaultCluster.apply(try manifest.replacing("replicas: 2", "replicas: 3"))
                try DefaultCluster.waitUntilHealthy(members: 4)
                try DefaultCluster.apply(manifest)
                try DefaultCluster.waitUntilHealthy()
            }
        }

        /// Idle connections to the first database used up the role's share.
        @Test(
            "a role with a connection limit can use one database after another through the pooler")
        func limitedRole() throws {
            _ = try DefaultCluster.running()
            // The role has a share of two connections, so the third client waits.
            let clients = try (0..<3).map { _ in
                try Child(
                    "psql",
                    [
                        "-XAtq", "-h", "172.30.0.11", "-p", "6432", "-c",
                        "SELECT pg_backend_pid() FROM pg_sleep(2)",
                    ], environment: try DefaultCluster.login(of: "reports"))
            }
            let outcomes = clients.map { $0.wait() }
            #expect(outcomes.allSatisfy { $0.status == 0 }, "\(outcomes.map(\.text))")
            #expect(Set(outcomes.map(\.output)).count == 2)

            let other = try DefaultCluster.sql(
                "SELECT current_database()", as: "reports", environment: ["PGDATABASE": "postgres"])
            #expect(other.output == "postgres\n", "\(other.text)")
        }

        @Test("an apply is blocked if the image lacks the locale of a new database")
        func missingLocale() throws {
            func plan(locale: String) throws -> Outcome {
                try Matriarch.plan(
                    try DefaultCluster.running().replacing(
                        "  databases:\n", "  databases:\n    wiki: { locale: \(locale) }\n"))
            }
            let missing = try plan(locale: "fr_FR.UTF-8")
            #expect(missing.text.contains("database-locale-unavailable"), "\(missing.text)")
            #expect(try plan(locale: "C.UTF-8").status == 2)
        }

        @Test("maintain --each visits every server")
        func maintainEach() throws {
            let manifest = try DefaultCluster.running()
            try DefaultCluster.withWriters("maintain --each") {
                // node-1 alone has Supabase's services.
                try DefaultCluster.command(
                    "maintain", "--each", "--accept", "outage", "--yes", "--", "touch /tmp/visited")
                try DefaultCluster.waitUntilHealthy()
            }
            for node in Lab.servers { try Lab.ssh(node, "test -e /tmp/visited") }
            try Matriarch.expectNoChanges(manifest)
        }

        /// A hold lowers `max_user_connections`, which would lock the role out of one database if it stayed in force.
        @Test("a role with a connection limit works during and after a switchover")
        func limitedRoleInSwitchover() throws {
            _ = try DefaultCluster.running()
            let script = Repository.state.appending(path: "short-query.sql")
            try "SELECT pg_sleep(0.02);\n".write(to: script, atomically: true, encoding: .utf8)
            let load = try Child(
                "pgbench",
                ["-n", "-h", "172.30.0.11", "-p", "6432", "-c", "4", "-R", "20", "-T", "30"]
                    + ["-f", script.path], environment: try DefaultCluster.login(of: "reports"))
            try DefaultCluster.command("switchover", "--yes")
            let outcome = load.wait()
            #expect(outcome.status == 0, "\(outcome.text)")
            try DefaultCluster.waitUntilHealthy()

            for database in ["crm", "postgres"] {
                let answer = try DefaultCluster.sql(
                    "SELECT current_database()", as: "reports",
                    environment: ["PGDATABASE": database])
                #expect(answer.output == "\(database)\n", "\(answer.text)")
            }
        }

        @Test("an image with another user ID is refused before any member uses it")
        func otherUser() throws {
            let manifest = try DefaultCluster.running()
            let other = try manifest.replacing("zalando/\(Images.older)", "lab/spilo-17:other-user")
            let outcome = try Matriarch.start(["apply", try other.write(), "--yes"]).wait()
            #expect(outcome.status == 4, "\(outcome.text)")
            #expect(outcome.text.contains("other-user has ID 100; expected 101"), "\(outcome.text)")
            for node in Lab.servers {
                #expect(!(try Lab.ssh(node, "docker ps -a")).contains("other-user"))
            }
            try DefaultCluster.apply(manifest)
        }

        @Test("the servers' credentials cannot delete a locked backup", .enabled(if: MinIO.isUsed))
        func objectLock() throws {
            _ = try DefaultCluster.running()
            func request(_ words: String...) throws -> Outcome {
                try run(Repository.root.appending(path: "Tests/Lab/lab").path, ["s3"] + words)
            }
            let versions = try request("?versions=").output
                .matches(of: /<Key>([^<]+)<\/Key>.*?<VersionId>([^<]+)</)
            for folder in ["/basebackups_005/", "/wal_005/"] {
                let object = try #require(versions.first { $0.1.contains(folder) })
                let deletion = try request("/\(object.1)?versionId=\(object.2)", "-X", "DELETE")
                #expect(deletion.output.contains("WORM protected"), "\(deletion.text)")
            }
            try DefaultCluster.command("backup verify")
        }

        @Test("restore --as serves a copy with the committed rows")
        func restoredCopy() throws {
            _ = try DefaultCluster.running()
            let table = try DefaultCluster.sql("create table copied as select 7 as id")
            try #require(table.status == 0, "\(table.text)")
            try DefaultCluster.withWriters("restore --as") {
                let restore = try DefaultCluster.command(
                    "restore", "--to", "latest", "--as", "drill", "--yes")
                let host = try #require(
                    restore.output.matches(of: /172\.30\.0\.\d+/).last, "\(restore.text)")
                let rows = try DefaultCluster.sql(
                    "select id from copied", host: String(host.0), port: 5532)
                #expect(rows.output == "7\n", "\(rows.text)")
                try DefaultCluster.command("restore", "--remove", "drill", "--yes")
            }
        }

        @Test(
            "the cluster is restored in place, the restore is undone, and all servers are replaced")
        func procedures() throws {
            let manifest = try DefaultCluster.running()
            func expectRows(_ expected: String) throws {
                try Lab.until("the table has the rows \(expected)") {
                    try DefaultCluster.sql("select string_agg(id::text, ' ' order by id) from kept")
                        .output == expected + "\n"
                }
            }
            func restore(_ words: String...) throws {
                let options = words + ["--accept", "data-loss", "--yes"]
                let outcome = try Matriarch.start(["restore", try manifest.write()] + options)
                    .wait()
                try #require(outcome.status == 0, "\(outcome.text)")
            }
            try #require(try DefaultCluster.sql("create table kept as select 1 as id").status == 0)
            let time = try DefaultCluster.sql("select now()").output.dropLast()
            try #require(try DefaultCluster.sql("insert into kept values (2)").status == 0)

            try restore("--to", String(time), "--in-place")
            try expectRows("1")
            try restore("--undo")
            try expectRows("1 2")

            try DefaultCluster.command("stop", "--yes")
            try DefaultCluster.command("start", "--yes")
            try expectRows("1 2")

            try Lab.lab("reset", "node-1", "node-2", "node-3")
            try restore("--to", "latest", "--in-place")
            // The restore has left out the services, whose ports this apply opens on a running cluster.
            try DefaultCluster.apply(manifest, "--accept", "open-ports")
            try expectRows("1 2")
            try DefaultCluster.waitUntilHealthy()
        }

        @Test("a dead server is replaced by a new one")
        func deadServer() throws {
            let manifest = try DefaultCluster.running()
            try Lab.lab("up", "one")
            try Lab.lab("reset", "one")
            defer {
                _ = try? Lab.lab("down", "one")
                _ = try? Lab.lab("fault", "start", "node-3")
            }
            let replaced = try manifest.replacing(
                "etcd-3: { node: node-3 }", "etcd-4: { node: hil-1 }"
            )
            .replacing("node-3", "hil-1").replacing("172.30.0.13", "172.30.0.20")
            try DefaultCluster.withWriters("replacing a dead server") {
                try Lab.lab("fault", "kill", "node-3")
                try Lab.until("Patroni no longer lists the dead server's member") {
                    try Lab.isHealthy(members: 2)
                }
                try DefaultCluster.apply(replaced)
                try DefaultCluster.waitUntilHealthy()
            }
            #expect(try Lab.cluster().values.contains { $0.host == "172.30.0.20" })
        }
    }
}
