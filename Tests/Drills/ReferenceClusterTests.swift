import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// The reference cluster on one server, made by hand before Matriarch came.
    @Suite(.serialized) struct ReferenceClusterTests {
        @Test("9: a cluster made by hand must be adopted without restarting what matches")
        func adoption() throws {
            try Lab.lab("down", "one")
            try Lab.lab("up", "one", "--hand-built")
            // What a person built has the max_connections that Spilo chose, and whoever leads leads:
            // then nothing of Postgres differs.
            let manifest = try onTheLab(Manifest("gardenos-dev")).replacing(
                "max_connections: 200, wal_level: logical", ""
            ).replacing(", preferredLeader: postgres-1", "")
            let before = try Lab.starts("hil-1")
            let postmasters = try Lab.postmasterStarts(Lab.referenceMembers)
            let plan = try Matriarch.plan(manifest)
            #expect(plan.status == 2, "\(plan.text)")
            #expect(plan.text.contains("adopt"), "\(plan.text)")
            for member in ["postgres-1", "postgres-2", "postgres-3"] {
                #expect(
                    !plan.output.contains("~ \(member)"), "\(member) would restart: \(plan.text)")
            }
            let refused = try Matriarch.run("apply", try manifest.write(), "--yes")
            #expect(refused.status == 3, "\(refused.text)")
            #expect(refused.text.contains("--accept adopt"), "\(refused.text)")
            try Matriarch.apply(manifest, "--accept", "adopt")
            #expect(
                try Lab.postmasterStarts(Lab.referenceMembers) == postmasters,
                "Postgres was restarted")
            let after = try Lab.starts("hil-1")
            for member in ["postgres-1", "postgres-2", "postgres-3", "etcd"] {
                #expect(before[member] == after[member], "\(member) was restarted")
            }
            // /cluster is as old as a turn of Patroni's loop.
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3, Lab.referenceMembers)
            }
            #expect(
                try Lab.ssh("hil-1", "ls /opt/twincigo-crm").contains("before-matriarch"),
                "the hand-written compose file was not kept")
            try closes(manifest)
            try Lab.lab("down", "one")
        }

        private func onTheLab(_ manifest: Manifest) throws -> Manifest {
            let login = "user: root, identity: ../Tests/Lab/.state/id_lab, knownHosts: "
            return try manifest.replacing("gardenos-dev-cluster", "gardenos-lab-cluster")
                .replacing("203.0.113.10", "172.30.0.20")
                .replacing("{ user: root }", "{ \(login)../Tests/Lab/.state/known_hosts }")
                // The lab's gateway has no routes.
                .replacing("      KONG_DECLARATIVE_CONFIG: /home/kong/kong.yml\n", "")
                .replacing(#"    volumes: ["./kong/kong.yml:/home/kong/kong.yml:ro"]\#n"#, "")
        }

        /// What a person builds is open to everyone, and stays so until that is accepted (S13).
        private func closes(_ manifest: Manifest) throws {
            let closed = try manifest.replacing("exposePatroni: true", "exposePatroni: false")
            let inside = [8008, 8009, 8010, 7000]
            #expect(try Matriarch.plan(closed).output.contains("listen on all addresses"))
            #expect(try Ports.reached(inside, at: "172.30.0.20") == inside)
            let writer = try Writer(hosts: ["172.30.0.20"])
            try Matriarch.apply(closed, "--accept", "close-ports")
            let result = try writer.stop()
            #expect(result.lost == 0, "\(result)")
            #expect(try Ports.reached(inside, at: "172.30.0.20") == [])
            #expect(try Ports.reached([5000, 5001], at: "172.30.0.20") == [5000, 5001])
            #expect(try !Matriarch.plan(closed).output.contains("listen on all addresses"))
            let answer = try Lab.ssh(
                "hil-1",
                "curl -s -o /dev/null -w %{http_code} -X PATCH -d '{}' http://127.0.0.1:8008/config"
            )
            #expect(answer == "401", "Patroni changes something without a password")
        }
    }
}

/// Who answers at a server's ports.
enum Ports {
    /// Those that take a connection, from this machine or from another server.
    static func reached(_ ports: [Int], at host: String, from server: String? = nil) throws -> [Int]
    {
        let script =
            ports.map {
                "timeout 3 bash -c '</dev/tcp/\(host)/\($0)' 2>/dev/null && echo \($0)"
            }.joined(separator: "; ") + "; true"
        let output =
            try server.map { try Lab.ssh($0, script) } ?? run("bash", ["-c", script]).output
        return output.split(separator: "\n").compactMap { Int($0) }
    }
}
