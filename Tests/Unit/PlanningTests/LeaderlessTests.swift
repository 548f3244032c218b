@testable import Core
import Testing

/// Members are there and nobody leads: what brings a leader back must not wait for one.
@Suite struct LeaderlessTests {
    private static let lag = ByteCount.mebibytes(1)
    private static let election = Verdict.mustLast(
        "there is no leader; waiting for an election", after: .seconds(20))

    @Test("once another leads, the ordinary rules must hold, and a leader is never taken down")
    func somebodyLeads() throws {
        var world = World.three()
        try world.observeConverged()
        let topology = Topology(desired: world.desired, members: [])
        func verdict(_ member: MemberName) -> Verdict {
            Rules.check(
                .canBeSpared(member, maxLag: Self.lag), topology: topology,
                observed: world.observed)
        }
        #expect(
            verdict("postgres-1")
                == .unneeded("postgres-1 is the leader and is working again", patience: .zero))
        #expect(verdict("postgres-2") == .holds)
        world.change("postgres-3") { $0.replicationState = nil }
        #expect(
            verdict("postgres-2") == .wait("postgres-3 is running but not streaming"))
        #expect(
            verdict("postgres-3")
                == .mustLast("postgres-3 may recover by itself", after: .seconds(15)))
    }

    /// Its clients lost their reads by a restart, and an election the one that was to win it (seed 58295).
    @Test("a silent replica whose Postgres works must not be restarted where nobody leads")
    func silentReplica() throws {
        var world = World.three()
        try world.observeConverged()
        world.observed.members["postgres-1"] = .unreachable("connection refused")
        world.observed.views["postgres-1"] = .unreachable("connection refused")
        for name in ["postgres-2", "postgres-3"] as [MemberName] {
            world.change(name) { $0.replicationState = nil }
            world.observed.views[name] = .known(ClusterView(members: []))
        }
        let topology = Topology(desired: world.desired, members: [])
        func verdict(_ activity: PostgresActivity) -> Verdict {
            world.observed.activity = ["postgres-1": .known(activity)]
            return Rules.check(
                .canBeSpared("postgres-1", maxLag: Self.lag), topology: topology,
                observed: world.observed)
        }
        #expect(verdict(PostgresActivity()) == Self.election)
        guard case .failing(let reason, patience: .seconds(120)) = verdict(.init(isKnown: true))
        else {
            Issue.record("\(verdict(.init(isKnown: true)))")
            return
        }
        #expect(reason.contains("docker compose restart"))
    }
}
