import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// A server with nothing but systemd and sshd joins a cluster behind a firewall.
    @Suite(.serialized) struct BareServerTests {
        private static let address = "172.30.0.14"

        /// This machine is a client of the database, and a stranger to all else.
        private static func manifest() throws -> Manifest {
            try Manifest.three().withTLS().replacing("replicas: 2", "replicas: 3")
                .replacing(
                    "nodes: [node-1, node-2, node-3]", "nodes: [node-1, node-2, node-3, node-4]"
                )
                .replacing(
                    "nodes:\n",
                    """
                    firewall: { clients: [172.30.0.1] }
                    nodes:
                      node-4:
                        address: \(address)
                        ssh:
                          user: root
                          identity: ../Tests/Lab/.state/id_lab
                          knownHosts: ../Tests/Lab/.state/known_hosts

                    """)
        }

        /// The ports that do not time out, tried side by side from this machine or from a server.
        /// - Parameter onlyOpen: without those that refuse.
        private static func reached(
            at host: String, from server: String? = nil, onlyOpen: Bool = false
        ) throws -> [Int] {
            let script = """
                for port in 22 2379 2380 5000 5001 5433 7000 8008; do
                  { timeout 3 bash -c "exec 3<> /dev/tcp/\(host)/$port" 2> /dev/null; [ $? \(onlyOpen ? "!= 0" : "= 124") ] || echo $port; } &
                done; wait
                """
            let said =
                try server.map { try Lab.ssh($0, script) } ?? run("sh", ["-c", script]).output
            return said.split(separator: "\n").compactMap { Int($0) }.sorted()
        }

        @Test("it becomes a member by two commands, and its ports stay closed whatever restarts")
        func joins() throws {
            try Lab.lab("down", "bare")
            for shape in ["three", "one", "bare"] { try Lab.lab("up", shape) }
            try Lab.lab("reset", "three")
            defer {
                _ = try? Lab.lab("down", "bare")
                _ = try? Lab.lab("reset", "three")
            }
            let manifest = try Self.manifest()
            let key = Repository.state.appending(path: "id_lab.pub").path
            try manifest.operate("prepare", "--key", key, "--read-only-key", key)
            try Matriarch.apply(manifest)
            let again = try manifest.operate("prepare", "--key", key, "--read-only-key", key)
            #expect(again.text.contains("Nothing to do"), "\(again.text)")
            #expect(try Lab.ssh("matriarch@node-4", "sudo -n id -u") == "0\n")
            let seen = try Lab.ssh("matriarch-look@node-4", "id")
            #expect(seen.contains("lab-postgres-") && !seen.contains("uid="), "\(seen)")

            #expect(try Self.reached(at: "172.30.0.11") == [22, 5000, 5001, 5433])
            #expect(try Self.reached(at: "172.30.0.11", from: "hil-1") == [22])
            func expectClosed(after event: String) throws {
                // It has no etcd, so nothing is there.
                let reached = try Self.reached(at: Self.address, from: "hil-1")
                #expect(reached == [22, 2379, 2380], "\(event)")
                try Lab.until("all holds after \(event)", within: 180) {
                    try Matriarch.run("verify", try manifest.write()).status == 0
                }
            }
            try expectClosed(after: "the apply")
            let starts = try Lab.starts("node-4")
            try Lab.ssh("node-4", "systemctl restart nftables")
            try Lab.ssh("node-4", "systemctl restart docker")
            #expect(try Lab.starts("node-4") == starts)
            try expectClosed(after: "a restart of nftables and docker")
            try Lab.lab("fault", "kill", "node-4")
            try Lab.lab("fault", "start", "node-4")
            // Its kernel refuses until the rules are loaded, and only then docker may start.
            try Lab.until("its containers run again", within: 120) {
                let open = try Self.reached(at: Self.address, from: "hil-1", onlyOpen: true)
                #expect(open.allSatisfy { $0 == 22 })
                return (try? Lab.ssh("node-4", "docker ps -q"))?.isEmpty == false
            }
            try expectClosed(after: "a reboot")
            try Lab.ssh("node-1", "ufw allow 22 && ufw --force enable && ufw reload")
            #expect(try Self.reached(at: "172.30.0.11", from: "hil-1") == [22])
            try Lab.ssh("node-1", "ufw --force disable")

            try Lab.ssh("node-4", "nft delete table inet matriarch_lab")
            let verified = try Matriarch.run("verify", try manifest.write())
            #expect(verified.output.contains("5433 is open"), "\(verified.text)")
            try Matriarch.apply(manifest)
            try expectClosed(after: "a repair")
            try Self.expectTakenBack(manifest)

            try Matriarch.apply(
                try manifest.replacing("firewall: { clients: [172.30.0.1] }\n", ""), "--accept",
                "open-ports")
            #expect(try Self.reached(at: Self.address, from: "hil-1").count == 8)
            #expect(
                try Lab.ssh(
                    "node-4",
                    "ls /etc/systemd/system /opt/lab/firewall | grep -c 'matriarch_\\|nft$' || :")
                    == "0\n")
        }

        /// Its sshd keeps open sessions, and takes no new one.
        private static func expectTakenBack(_ manifest: Manifest) throws {
            let open = try manifest.replacing("[172.30.0.1]", "[172.30.0.0/24]")
            let child = try Matriarch.start([
                "apply", try open.write(), "--yes", "--accept", "open-ports",
            ]) { line in
                if line.contains(" begin ") { _ = try? Lab.lab("fault", "hang-ssh", "node-1") }
            }
            try Lab.until("the new rules are on trial") {
                try reached(at: "172.30.0.11", from: "hil-1").contains(5000)
            }
            try Lab.until("they are taken back") {
                try reached(at: "172.30.0.11", from: "hil-1") == [22]
            }
            child.kill()
            _ = child.wait()
            try Lab.lab("fault", "unhang-ssh", "node-1")
        }
    }
}
