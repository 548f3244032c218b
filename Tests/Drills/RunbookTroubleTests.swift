import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// For each problem, `status` reports its code, and the remedy in docs/reference/problems.md works.
    @Suite(.serialized) struct RunbookTroubleTests {
        private static let status = "matriarch status cluster.yaml"

        /// Waits until `status` fails and its output contains all of `words`.
        private func see(_ words: String..., on page: Page, within limit: TimeInterval) throws {
            try Lab.until("status reports \(words)", within: limit) {
                let seen = try Matriarch.run("status", page.manifest)
                let text = seen.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
                return seen.status == 1 && words.allSatisfy { text.contains($0) }
            }
            try page.type(Self.status, ends: 1)
        }

        private func isHealthy(_ page: Page) throws {
            try Lab.until("status is content") {
                try Matriarch.run("status", page.manifest).status == 0
            }
        }

        @Test("an application that takes every connection must be found, and its sessions ended")
        func connections() throws {
            let page = try Page(
                "runbook", "operations", "recover", "problems", for: try Manifest.deployed())
            let leader = try Lab.leader()
            let node = try Lab.node(of: leader)
            let host = Lab.addresses[node] ?? ""
            _ = try Lab.sql("drop role if exists app", host: host)
            _ = try Lab.sql("create role app login", host: host)
            // If this test fails, its sessions must not make the following tests fail too.
            defer {
                _ = try? Lab.sql(
                    "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app';"
                        + " drop role if exists app", host: host)
            }
            // A login that ends again, such as that of `status`, can leave a slot free after the burst, and
            // the problem is then only a warning. So the application keeps connecting.
            try Lab.ssh(
                node,
                """
                docker exec -d \(try Lab.container(leader, on: node)) bash -c '
                for i in $(seq 150); do
                  [ $i -le 120 ] || sleep 1
                  sleep 600 | psql -U app postgres &
                done; wait'
                """)
            try see("connections-exhausted", on: page, within: 60)
            let commands = try page.commands(under: "## connections-exhausted")
            try #require(commands.count == 2)
            #expect(try page.type(commands[0]).contains("app"))
            try page.type(commands[1])
            try isHealthy(page)
            _ = try Lab.sql("drop role app", host: host)
        }

        @Test("a full disk must be named, and the replica on it come back once there is room")
        func disk() throws {
            let manifest = try Manifest.deployed()
            let page = try Page("runbook", "operations", "recover", "problems", for: manifest)
            let leader = try Lab.leader()
            let replica = try #require(try Lab.cluster().keys.sorted().first { $0 != leader })
            let node = try Lab.node(of: replica)
            try Lab.lab("fault", "full-disk", node)
            defer { _ = try? Lab.lab("fault", "free-disk", node) }
            try see("disk-space-low", on: page, within: 60)
            let queries = try page.commands(under: "## disk-space-low").filter { !Page.acts($0) }
            try #require(queries.count == 2)
            for command in queries {
                try page.type(command, ["postgres-1": leader])
            }
            try Lab.lab("fault", "free-disk", node)
            try Lab.until("all stream") { try Lab.isHealthy(members: 3) }
            try EtcdRecovery.wait(afterFullDiskOn: node)
            try Matriarch.apply(manifest)
            try isHealthy(page)
            try Matriarch.expectNoChanges(manifest)
        }

        /// It said "works, but the next failure may stop it", while each row was refused.
        @Test("where the leader's disk is full, the first advice must let clients write again")
        func leadersDisk() throws {
            let manifest = try Manifest.deployed()
            let page = try Page("runbook", "operations", "recover", "problems", for: manifest)
            let node = try Lab.node(of: try Lab.leader())
            try manifest.recycleWAL()
            try Lab.lab("fault", "full-disk", node)
            defer { _ = try? Lab.lab("fault", "free-disk", node) }
            try see("leader-disk-full", on: page, within: 60)
            let seen = try Matriarch.run("status", page.manifest).output
            #expect(seen.firstMatch(of: /^\S+ is down: writes are failing/) != nil)
            let advice = try #require(
                seen.firstMatch(of: /next +switch over to \S+ on \S+: matriarch (switchover .*)/))
            let words = advice.1.split(separator: " ").map(String.init)
            let moved = try run(Repository.program, words + ["--yes"])
            // Patroni may be quicker, once Postgres ends for want of room.
            let place = try Lab.node(of: try Lab.leader())
            #expect(place != node, "\(moved.text)")
            let host = Lab.addresses[place] ?? ""
            _ = try Lab.sql("create table room (i int); drop table room", host: host)
            try Lab.lab("fault", "free-disk", node)
            try EtcdRecovery.wait(afterFullDiskOn: node)
            // The former leader retries its replication every five seconds.
            try Lab.until("all members stream") { try Lab.isHealthy(members: 3) }
            try Matriarch.apply(manifest)
            try isHealthy(page)
        }

        @Test("a password that was changed by hand must be named, and the page's way back work")
        func password() throws {
            let page = try Page(
                "runbook", "operations", "recover", "problems", for: try Manifest.deployed())
            let host = Lab.addresses[try Lab.node(of: try Lab.leader())] ?? ""
            let password = try #require(try Lab.secrets()["PGPASSWORD_STANDBY"])
            defer { _ = try? Lab.sql("alter role standby password '\(password)'", host: host) }
            _ = try Lab.sql("alter role standby password 'another'", host: host)
            _ = try Lab.sql("select pg_terminate_backend(pid) from pg_stat_replication", host: host)
            try see(
                "replica-not-streaming", "password authentication failed", on: page, within: 120)
            try page.type(
                "matriarch psql cluster.yaml",
                keys: ["\\password standby", password, password, "\\q"])
            try Lab.until("all stream") { try Lab.isHealthy(members: 3) }
            try isHealthy(page)
        }

        /// It takes five minutes until a file that waits is a failure.
        @Test(
            "an archive that fails must be named, and take all that waits once its store is back",
            .enabled(if: Faults.areAllWanted))
        func archive() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer {
                _ = try? Lab.lab("fault", "store", "start")
                _ = try? Lab.lab("reset", "three")
            }
            let manifest = try SpiloArchiveTests.archiving(key: "store-key")
            try Matriarch.apply(manifest)
            let page = try Page("runbook", "operations", "recover", "problems", for: manifest)
            let host = Lab.addresses[try Lab.node(of: try Lab.leader())] ?? ""
            func fill() throws -> String {
                try Lab.sql(
                    "select pg_logical_emit_message(false, 'test', 'x'); select pg_switch_wal()",
                    host: host)
            }
            func isArchived() throws -> Bool {
                try Lab.sql(
                    "select last_archived_time > coalesce(last_failed_time, '-infinity')"
                        + " from pg_stat_archiver", host: host) == "t"
            }
            _ = try fill()
            try Lab.until("the log is archived", isArchived)
            try Lab.lab("fault", "store", "stop")
            _ = try fill()
            try see("wal-archiving-failing", on: page, within: 900)
            try page.type("matriarch logs cluster.yaml postgres --errors --since 1h")
            try Lab.lab("fault", "store", "start")
            try Lab.until("what waited is archived", within: 300, isArchived)
            try isHealthy(page)
        }
    }
}
