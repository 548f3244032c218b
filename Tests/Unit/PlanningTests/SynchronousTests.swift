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

    @Test("Patroni's own synchronous mode must take the place of Postgres' setting")
    func standbyNames() throws {
        let names = #"{"postgresql": {"parameters": {"synchronous_standby_names": "*"}}}"#
        #expect(
            StrictMode.setting(in: try JSONText.value(of: names.utf8))
                == "synchronous_standby_names")
        #expect(StrictMode.setting(in: .object(["synchronous_mode": .bool(true)])) == nil)
    }
}
