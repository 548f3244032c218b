import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Repairs that follow only what `status` prints.
    @Suite(.serialized, DefaultCluster.Scope())
    struct DiagnosisTests {
        /// The lab's servers have no systemd, which would otherwise be a warning.
        init() throws {
            _ = try DefaultCluster.running {
                try $0.replacing("firewall: { ", "firewall: { boot: manual, ")
            }
        }

        private func status() throws -> String {
            try Matriarch.run("status", try DefaultCluster.running().write()).output
        }

        /// Waits until the first line has the cause, and runs the last command of the first next step.
        private func followStatus(after cause: String) throws {
            var seen = ""
            defer { print(seen) }
            try Lab.until("status leads with: \(cause)", within: 120) {
                seen = try status()
                return seen.prefix { $0 != "\n" }.contains(cause)
            }
            let command = try #require(seen.firstMatch(of: /\nnext .*: matriarch (.*)/)).1
            let outcome = try Matriarch.start(
                command.split(separator: " ").map(String.init) + ["--yes"]
            ).wait()
            try #require(outcome.status == 0, "\(outcome.text)")
        }

        private func waitUntilHealthy() throws {
            try DefaultCluster.waitUntilHealthy()
            var seen = ""
            defer { print(seen) }
            try Lab.until("status has no warning") {
                seen = try status()
                return seen.hasPrefix("lab is healthy.") && !seen.contains("\ndrift")
            }
        }

        @Test("passwords that were changed with ALTER ROLE are restored")
        func passwords() throws {
            let manifest = try DefaultCluster.running()
            try waitUntilHealthy()
            let roles = ["standby", "authenticator", "app"]
            try DefaultCluster.command(
                "psql", "--", "-c", roles.map { "ALTER ROLE \($0) PASSWORD 'by-hand';" }.joined())
            let seen = try status()
            #expect(roles.allSatisfy { seen.contains("password of the role \($0) ") }, "\(seen)")
            #expect(
                try Matriarch.run("switchover", try manifest.write(), "--yes").text.contains(
                    "login-refused"))
            try followStatus(after: "was changed outside the manifest")
            #expect(try DefaultCluster.sql("select 1", port: 5000).status == 0)
            try DefaultCluster.withWriters("a switchover") {
                try DefaultCluster.command("switchover", "--yes")
            }
            try waitUntilHealthy()
        }

        @Test("an etcd member with damaged files is rebuilt")
        func damagedEtcd() throws {
            let id = try Lab.container("etcd-3", on: "node-3")
            _ = try Lab.ssh(
                "node-3",
                "docker kill \(id) && for file in $(find /var/lib/docker/volumes/lab_etcd-3 -name db -o -name '*.wal');"
                    + " do head -c 65536 /dev/urandom > $file; done && docker start \(id)")
            try followStatus(after: "times; last error: ")
            try waitUntilHealthy()
        }

        /// Fills the leader's disk, and expects that `cure` makes another member the leader without losing a row.
        private func withFullDisk(_ name: String, cure: (String) throws -> Void) throws {
            let manifest = try DefaultCluster.running()
            let node = try Lab.node(of: try Lab.leader())
            try DefaultCluster.withWriters(name) {
                try Lab.lab("fault", "full-disk", node)
                defer { _ = try? Lab.lab("fault", "free-disk", node) }
                try cure(node)
                #expect(try Lab.node(of: try Lab.leader()) != node)
                #expect(try status().contains("free up disk space on \(node)"))
                try Lab.lab("fault", "free-disk", node)
                try Lab.until("apply succeeds") {
                    try Matriarch.run("apply", try manifest.write(), "--yes").status == 0
                }
                try waitUntilHealthy()
            }
            #expect(try DefaultCluster.sql("create table \"\(name)\" ()").status == 0)
        }

        @Test("a switchover resumes writes after the leader's disk has filled up")
        func fullDisk() throws {
            try DefaultCluster.running().recycleWAL()
            try withFullDisk("a switchover on a full disk") {
                try followStatus(after: "the disk on \($0) is full")
            }
        }

        @Test("Patroni replaces a leader that has no space for its next WAL segment")
        func crashOnFullDisk() throws {
            try withFullDisk("a crash on a full disk") { node in
                let file = try DefaultCluster.running().write()
                try Lab.until("another member is the leader", within: 180) {
                    if try Lab.node(of: try Lab.leader()) != node { return true }
                    _ = try Matriarch.run(
                        "psql", file, "--", "-c",
                        "SELECT pg_logical_emit_message(true, 'drill', '')",
                        "-c", "SELECT pg_switch_wal()")
                    return false
                }
            }
        }

        /// It runs last, because the other tests reach the members at their usual addresses.
        @Test("a stopped cluster comes back at new addresses")
        func renumbered() throws {
            var manifest = try DefaultCluster.running()
            try #require(try DefaultCluster.sql("create table kept as select 42").status == 0)
            try DefaultCluster.command("stop", "--yes")
            defer {
                for number in 1...3 {
                    _ = try? Lab.ssh("node-\(number)", "ip addr del 10.77.0.\(number)/24 dev eth0")
                }
            }
            for number in 1...3 {
                _ = try Lab.ssh("node-\(number)", "ip addr replace 10.77.0.\(number)/24 dev eth0")
                let address = "address: 172.30.0.1\(number)\n"
                manifest = try manifest.replacing(
                    address, "\(address)    privateAddress: 10.77.0.\(number)\n")
            }
            try DefaultCluster.apply(manifest, "--accept", "data-loss", "--accept", "close-ports")
            #expect(try DefaultCluster.command("psql", "--", "-Atc", "table kept").output == "42\n")
        }
    }
}
