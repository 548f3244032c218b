import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// The store of the backups is away, and so is something else.
    @Suite(.serialized) struct StoreTroubleTests {
        /// Patroni gives each waiting file of the log to our archive program before Postgres starts. A
        /// silent store kept the database away for minutes, and after an hour for hours.
        @Test("a server that dies while the store is silent must cost less than a minute of writes")
        func silentStore() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Manifest.freshWithBackups()
            let node = try Lab.node(of: try Lab.leader())
            let others = Lab.servers.filter { $0 != node }
            let hosts = others.compactMap { Lab.addresses[$0] }
            try Lab.lab("fault", "store", "hang")
            defer { _ = try? Lab.lab("fault", "store", "unhang") }
            for _ in 1...10 { try Self.nextFile(hosts[0]) }

            let writer = try Writer(hosts: hosts)
            try Lab.lab("fault", "kill", node)
            try Lab.until("another member takes writes") { try Self.takesWrites(hosts[0]) }
            let result = try writer.stop()
            print("measured: the leader's server died, and the store was silent: \(result.line)")
            #expect(result.lost == 0)
            #expect(result.longestPause < 60)

            // Now nobody is left who could take over: each recovers from a crash.
            for other in others { try Lab.lab("fault", "kill", other) }
            let began = ContinuousClock.now
            for server in Lab.servers { try Lab.lab("fault", "start", server) }
            try Lab.until("the database is back") { try Self.takesWrites(hosts[0]) }
            let time = ContinuousClock.now - began
            print("measured: all servers died, and the store was silent: back after \(time)")
            #expect(time < .seconds(60))
            try Lab.lab("fault", "store", "unhang")
            try Lab.until("nothing is left to do") { try Matriarch.plan(manifest).status == 0 }
        }

        /// It deleted what it had, and began anew.
        @Test("a restore whose connection to the store is cut must go on, and bring each row")
        func cutConnection() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Manifest.freshWithBackups()
            let host = try #require(Lab.addresses["node-1"])
            _ = try Lab.sql("CREATE TABLE said (number int)", host: host)
            let count = 40
            for number in 1...count {
                _ = try Lab.sql("INSERT INTO said VALUES (\(number))", host: host)
                try Self.nextFile(host)
            }
            try Lab.until("the store has the log", within: 300) {
                try Lab.sql(
                    "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'",
                    host: host) == "0"
            }
            let child = try Matriarch.start([
                "restore", try manifest.write(), "--yes", "--to", "latest", "--as", "whole",
            ])
            func fetched() throws -> Int {
                try Lab.servers.reduce(0) { count, server in
                    let log = try Lab.ssh(
                        server,
                        "cat /var/lib/docker/volumes/*whole*/_data/pgroot/backup-postgres.log"
                            + " 2>/dev/null || :")
                    return count
                        + log.split(separator: "\n").count { $0.contains("restored log file") }
                }
            }
            try Lab.until("it gets the log") { try fetched() > 0 }
            try Lab.lab("fault", "store", "stop")
            let before = try fetched()
            Thread.sleep(forTimeInterval: 5)
            try Lab.lab("fault", "store", "start")
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text)")
            #expect(before < count, "it had all before the cut")
            let place = try BackupTests.place(of: outcome.output)
            let rows = try Lab.sql("SELECT count(*) FROM said", host: place.host, port: place.port)
            #expect(rows == "\(count)")
        }

        private static func nextFile(_ host: String) throws {
            _ = try Lab.sql(
                "SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()", host: host)
        }

        private static func takesWrites(_ host: String) throws -> Bool {
            let answer = try? Lab.sql("CREATE TEMPORARY TABLE try_it (); SELECT 1", host: host)
            return answer == "1"
        }
    }
}
