@testable import Core
import Testing

@testable import simulate

/// The world's clients, and the judge of what they feel.
@Suite("Clients that commit")
struct WriterTests {
    /// What they feel of a trouble of the leader, and in the minute after it.
    private func felt(
        in shape: simulate.Shape, of trouble: @escaping @Sendable (inout World, MemberName) -> Void
    ) async throws -> Felt {
        var world = try await apart { try ClusterSimulation.settled(shape).world }
        world.advance(to: world.now + .seconds(10))
        world.writers.felt = Felt()
        trouble(&world, try #require(world.dcs.leader))
        world.advance(to: world.now + .seconds(60))
        #expect(world.writers.areServed)
        return world.writers.felt
    }

    @Test("lose the last row with a leader that is killed, unless a standby is synchronous")
    func killed() async throws {
        let usual = try await felt(in: .asynchronous) { $0.kill($1) }
        #expect(usual.lostRows == 1)
        #expect(usual.withoutWrites > DCS().keyLifetime)
        #expect(try await felt(in: .threeServers) { $0.kill($1) }.lostRows == 0)
        #expect(try await felt(in: .synchronous) { $0.kill($1) }.lostRows == 0)
    }

    @Test("lose nothing where Postgres recovers from a crash, and go on without its key's end")
    func postgresAlone() async throws {
        let felt = try await felt(in: .pooler) { world, leader in
            world.instances[leader]?.activity = .recovering(
                until: world.now + .seconds(30), leads: true)
        }
        #expect((felt.lostRows, felt.pauses, felt.failed) == (0, 1, 2))
        #expect(felt.withoutWrites > .seconds(29) && felt.withoutWrites < .seconds(31))
    }

    @Test("get another leader where Patroni alone has died")
    func patroniAlone() async throws {
        let felt = try await felt(in: .asynchronous) { $0.crashPatroni(of: $1) }
        #expect(felt.lostRows == 0)
        #expect(felt.withoutWrites > DCS().keyLifetime && felt.withoutWrites < .seconds(25))
    }

    @Test("fail at a pooler where the lead moves and nobody holds them, and the judge says so")
    func notHeld() async throws {
        let felt = try await felt(in: .pooler) { world, leader in
            if let next = world.instances.keys.first(where: { $0 != leader }) {
                world.move(from: leader, to: next)
            }
        }
        var oracle = Oracle()
        oracle.judge(felt, announced: .replicaRestart, at: .zero)
        #expect(
            oracle.violations == [
                "0.0 seconds: writes paused for 1.8 seconds, and the plan did not say so",
                "0.0 seconds: S15: 2 transactions failed at poolers",
            ])
    }

    @Test("wait at a pooler during an update, and lose neither a transaction nor a row")
    func update() async throws {
        let felt = try await apart {
            let start = try ClusterSimulation.settled(.pooler)
            let time = VirtualTime(startingAt: start.world.now)
            let world = Simulated(start.world, time: time, answers: start.answers)
            var desired = Shape.pooler.desired
            desired.postgres.image = ImageReference("spilo-17:2")
            let process = Process(desired: desired, controller: Controller(1, in: world))
            return time.run { await process.runInCalm().felt }
        }
        let seen = try #require(felt)
        #expect((seen.lostRows, seen.pauses, seen.failed) == (0, 1, 0))
        #expect(seen.rows > 0 && seen.longestWait >= seen.withoutWrites)
    }
}
