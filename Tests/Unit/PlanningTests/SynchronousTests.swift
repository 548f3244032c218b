@testable import Core
import Testing

@Suite("Synchronous mode") struct SynchronousTests {
    @Test("a priority of zero counts where the tag beside it is missing")
    func priorities() {
        #expect(Rules.isNeverSynchronous(["sync_priority": .string("0")]))
        #expect(!Rules.isNeverSynchronous(["sync_priority": .int(0), "nosync": .bool(false)]))
        #expect(!Rules.isNeverSynchronous(["sync_priority": .int(2)]))
        #expect(Rules.mayNotLead(["failover_priority": .int(0)]))
        #expect(!Rules.mayNotLead(["failover_priority": .int(0), "nofailover": .bool(false)]))
    }

    /// A healthy first apply ended with a warning that no replica could be promoted.
    @Test("an apply waits while Patroni has yet to choose a synchronous standby")
    func firstStandby() throws {
        var world = try converged()
        #expect(try !world.look().awaitsSynchronousStandby)
        world.observed.configuration = .known(.object(["synchronous_mode": .bool(true)]))
        #expect(try world.look().awaitsSynchronousStandby)
    }

    @Test(
        "a disk that fills up after planning stops a switchover that could lose commits without consent"
    )
    func diskFillsUp() throws {
        var world = try converged()
        func stops(accepting accepted: Set<Hazard> = []) throws -> Bool? {
            try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed,
                goal: .leader("postgres-2"), options: PlanOptions(accepting: accepted)
            ).plan.steps.compactMap { $0.action.task as? Checkpoint }.first?.failsIfDiskIsFull
        }
        #expect(try stops() == true)
        #expect(try stops(accepting: [.dataLoss]) == false)
        try world.see(.object(["postgres-2": .object(["isSyncStandby": .bool(true)])]))
        world.observed.configuration = .known(.object(["synchronous_mode": .bool(true)]))
        #expect(try stops() == false)
    }

    @Test("Patroni's own synchronous mode must take the place of Postgres' setting")
    func standbyNames() throws {
        let names = #"{"postgresql": {"parameters": {"synchronous_standby_names": "*"}}}"#
        #expect(
            StrictMode.setting(in: try JSONText.value(of: names.utf8))
                == "synchronous_standby_names")
        #expect(StrictMode.setting(in: .object(["synchronous_mode": .bool(true)])) == nil)
    }
}
