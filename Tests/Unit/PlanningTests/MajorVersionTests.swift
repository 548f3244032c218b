@testable import Core
import Testing

/// Spilo's images hold five major versions each, and the data's wins.
@Suite("Major versions of PostgreSQL") struct MajorVersionTests {
    @Test("a new replica must be made for the version that it copies")
    func newReplica() throws {
        var world = try converged()
        for name in world.observed.members.keys {
            world.change(name) { $0.serverVersion = 160_004 }
        }
        let blueprint = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).blueprint
        let spec = blueprint.spec(ContainerAddress("postgres-3", on: "node-3"))
        #expect(spec?.environment["PGVERSION"]?.description == "16")
    }
}
