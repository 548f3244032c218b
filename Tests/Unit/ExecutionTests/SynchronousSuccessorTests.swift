@testable import Core
import TestCluster
import Testing

/// The switchover of an update waited for the planned replica after Patroni had made another one synchronous.
@Suite("A switchover in synchronous mode")
struct SynchronousSuccessorTests {
    private static let lag = ByteCount.mebibytes(1)

    private static var topology: Topology {
        let ports = MemberPorts(postgres: 5434, patroni: 8009)
        return Topology(
            desired: Bench.topology.desired,
            members: Bench.topology.members + [PlacedMember(name: "pg-3", node: "n2", ports: ports)]
        )
    }

    private func switchover(
        _ id: StepID, from: MemberName, to: MemberName, or alternatives: [MemberName] = [],
        after: [StepID] = []
    ) -> Step {
        let reason = TakedownReason.handsOver(to: to, isOptional: false, alternatives: alternatives)
        return step(
            id, .patroni(.switchover(from: from, to: to)), after: after,
            guards: reason.guards(from, Self.lag), done: .leads(to))
    }

    private func cluster(synchronous: MemberName?) -> Observed {
        var observed = Observed(members: [
            "pg-1": .known(PatroniMember(role: .leader, state: .running))
        ])
        for name in ["pg-2", "pg-3"] as [MemberName] {
            observed.members[name] = .known(
                PatroniMember(
                    role: name == synchronous ? .syncStandby : .replica, state: .streaming))
        }
        return observed
    }

    @Test(
        "goes to the listed replica that is synchronous",
        arguments: ["pg-2", "pg-3"] as [MemberName])
    func choice(standby: MemberName) {
        var bench = Bench(
            [switchover("a", from: "pg-1", to: "pg-2", or: ["pg-3"])], topology: Self.topology)
        bench.read("a", ["switchoverPossible": "wait:none"], observed: cluster(synchronous: nil))
        #expect(bench.acts.isEmpty)
        bench.read("a", observed: cluster(synchronous: standby))
        #expect(bench.acts == [.patroni(.switchover(from: "pg-1", to: standby))])
        #expect(bench.run.states[0].step.done == .leads(standby))
    }

    @Test("never goes to a replica that the plan does not list")
    func unlisted() {
        var bench = Bench([switchover("a", from: "pg-1", to: "pg-2")], topology: Self.topology)
        bench.read("a", observed: cluster(synchronous: "pg-3"))
        #expect(bench.acts == [.patroni(.switchover(from: "pg-1", to: "pg-2"))])
    }

    @Test("is followed by a switchover to the preferred leader that starts from the chosen replica")
    func preferredLeader() {
        var bench = Bench(
            [
                switchover("a", from: "pg-1", to: "pg-2", or: ["pg-3"]),
                step("b", .task(Checkpoint(member: "pg-2")), after: ["a"]),
                switchover("c", from: "pg-2", to: "pg-1", after: ["b"]),
            ], topology: Self.topology)
        bench.read("a", observed: cluster(synchronous: "pg-3"))
        #expect(bench.run.states[1].step.action == .task(Checkpoint(member: "pg-3")))
        #expect(bench.run.states[2].step == switchover("c", from: "pg-3", to: "pg-1", after: ["b"]))
    }
}
