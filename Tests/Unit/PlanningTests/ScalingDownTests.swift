@testable import Core
import Testing

/// Copies on one server are gone together.
@Suite("Scaling down") struct ScalingDownTests {
    @Test("must keep copies on as many servers as before, whoever leads")
    func servers() throws {
        // postgres-1 and postgres-4 are on node-1, and the latter leads.
        var world = try converged(replicas: 3, leader: "postgres-4")
        world.desired.postgres.members = []
        let places = try world.topology().members.map { "\($0.name) \($0.node)" }
        #expect(
            places == [
                "postgres-1 node-1", "postgres-2 node-2", "postgres-3 node-3", "postgres-4 node-1",
            ])
        world.desired.postgres.replicas = 2
        #expect(try Set(world.topology().members.map(\.node)).count == 3)
        world.desired.postgres.replicas = 1
        let two = try world.topology().members.map { "\($0.name) \($0.node)" }
        #expect(two == ["postgres-2 node-2", "postgres-4 node-1"])
    }

    @Test("a fourth member must get the next name and free ports")
    func fourth() throws {
        var world = try converged()
        world.desired.postgres.replicas = 3
        #expect(
            try world.topology().member("postgres-4")
                == PlacedMember(
                    name: "postgres-4", node: "node-1",
                    ports: MemberPorts(postgres: 5433, patroni: 8009)))
    }
}
