import Foundation
import TestProcesses
import Testing

@testable import Core

@Suite("The firewall")
struct FirewallTests {
    private static func topology() throws -> Topology {
        let text = """
            apiVersion: matriarch/v1
            kind: Cluster
            name: shop
            nodes: { a: { address: 203.0.113.1, privateAddress: 10.0.0.1 }, b: { address: 10.0.0.2 } }
            secrets: { superuser: { env: A }, replication: { env: B } }
            etcd: { image: "etcd:v3.5.33", members: { etcd-1: { node: a } } }
            postgres: { image: "spilo-17:4.0-p3", database: shop, replicas: 1 }
            haproxy: { image: "haproxy:3.0", nodes: [a], exposeClients: true }
            services: { web: { image: "web:1", node: a, ports: ["80:80"] } }
            firewall: { clients: [198.51.100.0/24, "fd00::/8"], monitoring: [10.0.9.5] }
            """
        let desired = try #require(
            ManifestDecoder.decode(Array(text.utf8), file: "manifest").clusters.first)
        return Topology(placing: desired, asSeenIn: .empty(["a", "b"]))
    }

    private static func rules(_ topology: Topology) throws -> FirewallRules {
        FirewallRules(try #require(topology.desired.components[Firewall.self]), on: "a", topology)
    }

    @Test("each port must be open to its own callers, and those of services must be left alone")
    func text() throws {
        let topology = try Self.topology()
        let all = "tcp dport { 2379, 2380, 5000, 5001, 5433, 7000, 8008 }"
        #expect(
            FileSpec.meaning(
                of: try Self.rules(topology).file(of: topology.desired).content.reveal())
                    == """
                    table inet matriarch_shop
                    delete table inet matriarch_shop
                    table inet matriarch_shop {
                      chain published {
                        type filter hook prerouting priority -110; policy accept;
                        iif lo accept
                        iifname "docker0" accept
                        iifname "br-*" accept
                        ct direction reply accept
                        fib daddr oifname "br-*" tcp dport { 2379, 2380, 5000, 5001, 5432, 7000, 8008 } drop
                        fib daddr type != local accept
                        tcp sport 900-999 \(all) drop
                        ip saddr 10.0.0.1 \(all) accept
                        ip saddr 10.0.0.2 \(all) accept
                        ip saddr 203.0.113.1 \(all) accept
                        ip saddr 198.51.100.0/24 tcp dport { 5000, 5001, 5433 } accept
                        ip6 saddr fd00::/8 tcp dport { 5000, 5001, 5433 } accept
                        ip saddr 10.0.9.5 tcp dport { 7000, 8008 } accept
                        \(all) drop
                      }
                    }
                    """)
    }

    @Test(
        "the range for restored copies must leave out SSH, services, and ports that are not for clients"
    )
    func copiesRange() throws {
        var topology = try Self.topology()
        topology.desired.nodes[0].ssh.port = 5540
        topology.desired.services[0].ports = [PortMapping(host: 5601, container: 80)]
        topology.desired.haproxy?.statsPort = 5631
        let rules = FirewallRules(
            try #require(topology.desired.components[Firewall.self]), on: "a", topology,
            mayHaveCopies: true, sshPorts: [22, 5555])
        let lines = rules.file(of: topology.desired).content.reveal().split(separator: "\n")
        let range = "5532-5539, 5541-5554, 5556-5600, 5602-5630"
        #expect(
            lines.contains(
                "    tcp dport { 2379, 2380, 5000, 5001, 5433, 5631, 8008, \(range) } drop"))
        #expect(
            lines.contains(
                "    ip saddr 198.51.100.0/24 tcp dport { 5000, 5001, 5433, \(range) } accept"))
    }

    @Test("nothing but addresses may get from a server's file into rules (S14)")
    func lyingServer() throws {
        var rules = try Self.rules(Self.topology())
        #expect(FirewallRules(json: rules.json) == rules)
        rules.servers.append("10.0.0.3 accept\n}; flush ruleset")
        #expect(FirewallRules(json: rules.json) == nil)
    }

    @Test("only a time-out may count as closed")
    func verdicts() throws {
        func verdict(_ said: String) throws -> String {
            let promise = try Firewall.verdict("", on: [2379, 8008], from: "b", Array(said.utf8))
            return "\(promise.verdict): \(promise.measured)"
        }
        #expect(
            try verdict("8008 28 0.000000\n2379 28 0.000000\n")
                == "holds: 2 of 2 ports are filtered, tested from b")
        #expect(
            try verdict("2379 7 0.000000\n8008 28 0.000312\n")
                == "broken: 2379 is not filtered, 8008 is open")
        // It could not take one of its own ports.
        #expect(throws: AnswerProblem.self) { try verdict("2379 45 0.000000\n8008 28 0.000000\n") }
    }

    /// `nft` is a stand-in that notes what it is told; `FirewallPacketTests` has the real one.
    @Test("rules that nobody confirms must be taken back, and can't be confirmed later")
    func trial() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "firewall-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let (nft, log) = (folder.appending(path: "nft").path, folder.appending(path: "log"))
        _ = FileManager.default.createFile(
            atPath: nft, contents: Data("#!/bin/sh\necho \"$*\" >> '\(log.path)'\n".utf8),
            attributes: [.posixPermissions: 0o755])
        var topology = try Self.topology()
        topology.desired.project.directory = folder.path
        let facts = Facts(
            blueprint: try Blueprint(topology: topology, secrets: nil), observed: Observed())
        let task = LoadFirewall(node: "a", rules: try Self.rules(topology), patience: 1)
        let scripts = try task.effects(facts).compactMap {
            if case .command(let command, _) = $0 { command.script } else { nil }
        }
        func run(_ script: Script) throws -> Running.Outcome {
            let shell = try Running(
                ["sh", "-c", script.text], environment: ["PATH": "\(folder.path):/usr/bin:/bin"])
            if case .plain(let text) = script.input { shell.say(Data(text.utf8)) }
            return shell.end()
        }
        #expect(scripts.map(\.needsNewConnection) == [false, false, true])
        for script in scripts.prefix(2) { #expect(try run(script).status == 0) }
        try until("the rules are taken back", within: .seconds(60), every: .milliseconds(100)) {
            (try? String(contentsOf: log, encoding: .utf8))?.hasSuffix(
                "delete table inet matriarch_shop\n") == true
        }
        #expect(
            try run(scripts[2]).errors
                == "the new firewall rules were not confirmed in time and were rolled back: apply again\n"
        )
        #expect(!FileManager.default.fileExists(atPath: folder.appending(path: Firewall.path).path))
    }
}
