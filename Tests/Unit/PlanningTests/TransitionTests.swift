@testable import Core
import Testing

/// What passes by itself within seconds is waited for before a plan is made to be applied.
@Suite struct TransitionTests {
    /// Its server was rebooted while it was behind: it was restarted, and then wiped.
    @Test("a replica that replays its own log must be told from one that stands still")
    func replay() throws {
        func world(at location: Int64) throws -> World {
            var world = try converged()
            world.change("postgres-3") { ($0.replicationState, $0.location) = (nil, location) }
            return world
        }
        let first = try world(at: 500)
        #expect(Transition.mayReplay(first.observed))
        #expect(try !Transition.mayReplay(converged().observed))
        func steps(at location: Int64) throws -> [StepID] {
            var later = try world(at: location)
            later.observed = later.observed.since(first.observed)
            return try later.plan().steps.map(\.id)
        }
        #expect(try steps(at: 500) == ["restart:postgres-3"])
        #expect(try steps(at: 501) == [])
    }
}
