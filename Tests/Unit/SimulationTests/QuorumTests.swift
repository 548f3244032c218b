@testable import Core
import Testing

@testable import simulate

/// The model of Patroni's quorum commit in strict mode, with the `fast` timing.
@Suite("Simulated quorum commit")
struct QuorumTests {
    private func settled() async throws -> (World, leader: MemberName, replicas: [MemberName]) {
        var world = try await apart { try ClusterSimulation.settled(.threeServers).world }
        world.pass(10)
        world.writers.felt = Felt()
        return (world, try #require(world.dcs.leader), world.instances.names(where: \.isFollowing))
    }

    @Test("has the settings that a manifest gets without any key")
    func defaults() async throws {
        let declared = try await apart { try Features([]).settled().world.base }
        var modelled = Shape.cluster().postgres.configuration.object ?? [:]
        let parameters = modelled.removeValue(forKey: "postgresql")?["parameters"]
        for (key, value) in modelled { #expect(declared.postgres.configuration[key] == value) }
        #expect(
            declared.postgres.parameter("wal_sender_timeout") == parameters?["wal_sender_timeout"])
    }

    @Test("confirms commits with either replica, and none without a replica")
    func commits() async throws {
        var (world, _, replicas) = try await settled()
        world.kill(replicas[0])
        world.pass(30)
        #expect(world.writers.felt.pauses == 0)
        world.kill(replicas[1])
        world.pass(60)
        #expect(world.writers.felt.withoutWrites == .seconds(60))
    }

    @Test("fails over only once both replicas answer, and to the more advanced one")
    func election() async throws {
        var (world, leader, replicas) = try await settled()
        world.instances[replicas[0]]?.isHeld = true
        world.pass(3)
        let ahead = ContainerAddress(
            replicas[1].service, on: try #require(world.instances[replicas[1]]?.node))
        world.kill(leader)
        world.kill(replicas[1])
        world.pass(120)
        #expect(world.dcs.leader == nil)
        world.run(ahead)
        world.pass(60)
        #expect(world.dcs.leader == replicas[1])
        #expect(world.writers.felt.lostRows == 0)
    }

    @Test("replaces a leader whose crash recovery exceeds primary_start_timeout")
    func slowRecovery() async throws {
        var (world, leader, _) = try await settled()
        world.crashPostgres(of: leader)
        world.instances[leader]?.activity = .recovering(
            until: world.now + .seconds(50), leads: true)
        world.pass(17)
        #expect(world.dcs.leader != leader && world.writers.areServed)
        #expect(world.writers.felt.lostRows == 0)
    }
}

extension World {
    fileprivate mutating func pass(_ seconds: Int) {
        for _ in 0..<seconds { advance(to: now + .seconds(1)) }
    }
}
