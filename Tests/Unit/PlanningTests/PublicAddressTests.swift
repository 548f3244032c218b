@testable import Core
import LibYAML
import TestCluster
import Testing

@Suite("The firewall of a cluster on public addresses")
struct PublicAddressTests {
    private static let loaded = ["unit", "drop-in", "table", "intact"]

    /// Three servers whose rules are loaded. The first one reports `words` about its firewall.
    private func cluster(firstReports words: [String] = loaded) throws -> World {
        var world = try converged {
            for index in 0..<3 { $0.nodes[index].address = "203.0.113.1\(index)" }
            $0.postgres.environment[PlainConnections.variable] = "false"
            $0.components.add(Firewall(View(nil, at: .start)))
        }
        world.observed.tellOfFirewall(words, on: "node-1")
        return world
    }

    @Test("Docker's drop-in is written again if it is missing")
    func dropIn() throws {
        #expect(try cluster().plan().steps == [])
        let steps = try cluster(firstReports: ["unit", "table", "intact"]).plan().steps
        #expect(steps.map { ($0.action.task as? LoadFirewall)?.node } == ["node-1"])
    }

    @Test("a server without systemd blocks the plan")
    func withoutSystemd() throws {
        var world = try cluster()
        let answer = try #require(world.observed.components[Firewall.service]?["node-1"]?.value)
        world.observed.components[Firewall.service]?["node-1"] = .known(
            answer.merged(with: .object(["found": .strings(["nft", "table", "intact"])])))
        #expect(try world.plan().blockers.map(\.code) == [.publicAddressWithoutSystemd])
    }

    @Test("a public address on a bridge that looks like Docker's blocks the plan")
    func bridge() throws {
        let exposed = try cluster(firstReports: Self.loaded + ["bridge:203.0.113.10/24"])
        #expect(try exposed.plan().blockers.map(\.code) == [.publicAddressOnBridge])
        #expect(
            try cluster(firstReports: Self.loaded + ["bridge:172.18.0.1/16"]).plan().blockers == [])
    }

    @Test("a container starts on a server that has lost its rules only after they are loaded")
    func lostRules() throws {
        var world = try cluster(firstReports: ["unit", "drop-in"])
        try world.see(.object(["haproxy@node-1": .string("exited")]))
        let applied = try world.plan()
        #expect(applied.blockers == [])
        #expect(applied.steps.first?.action.task is LoadFirewall)
        #expect(
            try world.plan(for: .working(nil)).blockers.map(\.code) == [.publicAddressUnprotected])
    }
}
