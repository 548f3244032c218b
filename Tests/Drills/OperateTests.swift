import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// What an operator asks of a running cluster, while a client writes through HAProxy.
    @Suite(.serialized) struct OperateTests {
        private let manifest: Manifest

        init() throws { manifest = try .deployed() }

        @Test("the lead moves, members restart, data is copied anew: each is asked for and done")
        func verbs() throws {
            let writer = try Writer()
            let first = try Lab.leader()
            #expect(
                try manifest.operate("switchover").output.hasSuffix(
                    "\(try Lab.leader()) is the leader.\n"))
            #expect(try Lab.leader() != first)
            try manifest.operate("switchover", "--to", first)
            #expect(try Lab.leader() == first)
            #expect(
                try manifest.operate("switchover", "--to", first).output
                    == "Nothing to do: \(first) is the leader.\n")

            let restarts = try Lab.postmasterRestarts()
            try manifest.operate("restart", "postgres", "haproxy@node-3")
            let after = try Lab.postmasterRestarts()
            for (member, times) in restarts {
                #expect((after[member] ?? []).count > times.count, "\(member) did not restart")
            }

            try manifest.operate("pause")
            #expect(try Matriarch.plan(manifest).text.contains("matriarch resume"))
            try manifest.operate("switchover", expecting: 3)
            try manifest.operate("resume")

            let leader = try Lab.leader()
            let replica = try #require(try Lab.cluster().keys.filter { $0 != leader }.max())
            let node = try Lab.node(of: replica)
            let id = try Lab.container(replica, on: node)
            try Lab.ssh(node, "docker exec \(id) touch /home/postgres/pgdata/pgroot/data/old")
            // A copy could not be made: the data stays.
            try Lab.lab("fault", "close-postgres", node)
            let refused = try manifest.operate("rebuild", replica, expecting: 3)
            try Lab.lab("fault", "open-postgres", node)
            #expect(refused.text.contains("\(replica) cannot clone \(leader): "), "\(refused.text)")
            try Lab.ssh(node, "docker exec \(id) ls /home/postgres/pgdata/pgroot/data/old")
            try Lab.until("\(replica) streams again") { try Lab.isHealthy(members: 3) }
            try manifest.operate("rebuild", replica)
            #expect(
                try Lab.ssh(node, "docker exec \(id) ls /home/postgres/pgdata/pgroot/data")
                    .split(separator: "\n").contains("old") == false)
            try manifest.operate("rebuild", leader, expecting: 3)
            let result = try writer.stop()
            print("measured: operated on, writer through HAProxy: \(result.line)")
            #expect(result.lost == 0)
            try Matriarch.expectNoChanges(manifest)

            let path = try manifest.write()
            let verified = try run(Repository.program, ["verify", path, "--write"])
            #expect(verified.status == 0, "\(verified.text)")
            #expect(verified.output.contains("postgres-3 has what was committed"))
            let logs = try run(
                Repository.program,
                ["logs", path, "postgres", "--since", "10m", "--grep", "starting"])
            #expect(logs.output.contains("LOG: starting PostgreSQL"), "\(logs.text.suffix(2000))")
            let answer = try run(
                Repository.program,
                ["psql", path, "--replica", "--", "-XAtc", "show in_hot_standby"])
            #expect(answer.status == 0 && answer.output == "on\n", "\(answer.text)")
            // Everybody logs in as `postgres`: only this tells the database's log who it was.
            let name = try run(
                Repository.program, ["psql", path, "--", "-XAtc", "show application_name"])
            #expect(name.output.hasPrefix("psql of "), "\(name.text)")
            #expect(
                try run(Repository.program, ["run", path, "postgres-1", "--", "false"]).status == 1)
            let ended = try run("script", ["-qec", Self.terminalOfEndedPsql(path), "/dev/null"])
            #expect(ended.output.contains("ended with 143\r\nas it was\r\n"), "\(ended.text)")
        }

        /// In a terminal: `psql` is ended by a signal once it takes each key as it is.
        private static func terminalOfEndedPsql(_ path: String) -> String {
            """
            before=$(stty -g)
            (for _ in $(seq 300); do stty -F /dev/tty -a | grep -q -- ' -icanon' && break; sleep 0.1; done
            kill "$(cat '\(path).process')") &
            sh -c 'echo $$ > "$2.process"; exec "$1" psql "$2"' sh \(Repository.program) \(path)
            echo "ended with $?"
            [ "$(stty -g)" = "$before" ] && echo 'as it was'
            """
        }

        /// Restarts each server that asks for it, as `reboot` does, until the child ends.
        private func restartServers(while child: Child) throws -> [String] {
            var restarted: [String] = []
            while child.isRunning {
                for server in Lab.servers
                where (try? Lab.ssh(server, "rm /tmp/restart-me")) != nil {
                    #expect(try Lab.ssh(server, "docker ps -q") == "", "\(server) did not rest")
                    try Lab.lab("fault", "kill", server)
                    try Lab.lab("fault", "start", server)
                    restarted.append(server)
                }
                Thread.sleep(forTimeInterval: 0.5)
            }
            return restarted
        }

        @Test("every server is restarted in turn, then the whole cluster stops: no row is lost")
        func rest() throws {
            let writer = try Writer()
            let home = try Lab.node(of: try Lab.leader())
            let child = try Child(
                Repository.program,
                ["maintain", try manifest.write(), "--yes", "--each", "--"]
                    + ["touch /tmp/restart-me; sleep 120"])
            let restarted = try restartServers(while: child)
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text)")
            #expect(restarted.sorted() == Lab.servers)
            #expect(restarted.last == home, "the leader's server is the last")
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3)
            }
            let leader = try Lab.leader()
            try manifest.operate("stop")
            for server in Lab.servers { #expect(try Lab.ssh(server, "docker ps -q") == "") }
            try manifest.operate("start")
            #expect(try Lab.leader() == leader, "the old leader had the newest data")
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3)
            }
            let result = try writer.stop()
            print("measured: stopped and started, writer through HAProxy: \(result.line)")
            #expect(result.lost == 0)
            try Matriarch.expectNoChanges(manifest)
        }
    }
}
