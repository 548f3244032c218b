@testable import Core
import TestCluster
import Testing

/// Members that get other ports or another address, while clients have to find the leader.
@Suite("Members that move") struct MovingMembersTests {
    private static let ports = MemberPorts(postgres: 6432, patroni: 9008)

    private func ids(_ plan: Plan) -> [String] {
        plan.steps.map(\.id.rawValue).filter { !$0.hasPrefix("write:") && !$0.hasPrefix("pull:") }
    }

    @Test("what HAProxy loads must lead to the old place of who has yet to move, and be awaited")
    func file() throws {
        var world = try converged()
        for index in 0...2 { world.desired.postgres.members[index].ports = Self.ports }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        let step = try #require(proposal.plan.steps.first { $0.id == "reload:haproxy@node-1:2" })
        let effects = try ActionEffects(proposal.blueprint).effects(
            of: step.action, seeing: world.observed)
        guard case .command(let command, on: "node-1")? = effects.first,
            case .plain(let text) = command.script.input
        else {
            Issue.record("\(effects)")
            return
        }
        let servers = text.split(separator: "\n").filter { $0.hasPrefix("  server ") }.prefix(3)
        #expect(
            servers == [
                "  server postgres-1 10.0.0.11:5432 check port 8008",
                "  server postgres-2 10.0.0.12:6432 check port 9008",
                "  server postgres-3 10.0.0.13:6432 check port 9008",
            ])
        #expect(try verdict(of: step, world) != .holds, "HAProxy has loaded another file")
    }

    private func verdict(of step: Step, _ world: World) throws -> Verdict {
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        return Rules.isMet(step.done, topology: proposal.topology, observed: world.observed)
    }

    /// The order in which steps may run: each step with all that it comes after.
    private func waits(_ id: StepID, for other: StepID, in plan: Plan) -> Bool {
        guard let step = plan.steps.first(where: { $0.id == id }) else { return false }
        return step.after.contains { $0 == other || waits($0, for: other, in: plan) }
    }

    @Test(
        "HAProxy was not told of a member that moved in an earlier apply: the lead must wait for that"
    )
    func stale() throws {
        var world = try converged {
            for index in 1...2 { $0.postgres.members[index].ports = Self.ports }
        }
        world.change("node-1") { shown in
            shown.files[HAProxy.configurationPath] = shown.files[HAProxy.configurationPath].map {
                guard case .plain(let text) = $0.content else { return $0 }
                let old = text.reveal().replacing(
                    "10.0.0.12:6432 check port 9008", with: "10.0.0.12:5432 check port 8008")
                return ObservedFile(old, mode: $0.mode)
            }
        }
        world.desired.postgres.members[0].ports = Self.ports
        let plan = try world.plan()
        #expect(
            ids(plan) == [
                "reload:haproxy@node-1", "checkpoint:postgres-1", "switchover:postgres-2",
                "recreate:postgres-1", "reload:haproxy@node-1:2", "reload:haproxy@node-2",
                "reload:haproxy@node-3",
            ])
        #expect(waits("checkpoint:postgres-1", for: "reload:haproxy@node-1", in: plan))
    }

    @Test("HAProxy must go on finding members by their names while one server becomes two")
    func grown() throws {
        var world = try converged(replicas: 1) { desired in
            desired.nodes = [desired.nodes[0]]
            desired.etcd.members = [desired.etcd.members[0]]
            desired.haproxy?.nodes = ["node-1"]
            desired.postgres.members = (1...2).map {
                PinnedMember(
                    name: MemberName("postgres-\($0)"), node: "node-1",
                    ports: MemberPorts(postgres: 5432 + UInt16($0), patroni: 8007 + UInt16($0)))
            }
        }
        world.desired.nodes.append(Node(name: "node-2", address: "10.0.0.12"))
        world.observed.nodes["node-2"] = Observed(empty: world.desired.nodes).nodes["node-2"]
        let told = try world.plan().steps.compactMap { step -> [String]? in
            guard case .container(.reload(let formerPlaces), _, .component) = step.action else {
                return nil
            }
            return formerPlaces.map(\.endpoint)
        }
        #expect(told == [["postgres-1:5432"], []])
    }
}
