@testable import Core
import Testing

@testable import simulate

@Suite("Simulated commands that stop the cluster or replace its data")
struct OperationStoryTests {
    private func problems(of story: OperationStory) async throws -> [String] {
        try await apart { story.play().problems }
    }

    @Test(
        "succeed after kills and faults, with every feature enabled",
        arguments: Scale.sample(OperationStory.Kind.allCases))
    func everyKind(_ kind: OperationStory.Kind) async throws {
        var story = OperationStory(seed: 1)
        (story.kind, story.features) = (kind, .all)
        let problems = try await problems(of: story)
        #expect(problems == [])
    }

    @Test("violate S16 if another member leads first, or earlier data disappears")
    func invariants() async throws {
        var world = try await apart { try Features([]).settled().world }
        world.oracle.choose("postgres-2", with: DataIdentity())
        world.oracle.leads("postgres-3", with: DataIdentity(), at: .zero)
        world.oracle.protected = [99]
        world.advance(to: world.now + .seconds(1))
        let texts = world.oracle.violations.map { $0.drop { $0 != "S" } }
        #expect(
            texts == [
                "S16: postgres-3 leads with other data than was chosen",
                "S16: the earlier data directory 99 no longer exists",
            ])
    }

    @Test("violate S6 if a member starts while the member with newer rows is down")
    func olderMemberStarts() async throws {
        var world = try await apart { try Features([]).settled().world }
        let leader = try #require(world.dcs.leader)
        let replica = try #require(world.instances.names(where: \.isFollowing).first)
        world.log.commit(5, on: leader)
        world.killEveryMember()
        world.advance(to: world.now + .seconds(10))
        var oracle = world.oracle
        oracle.bringsUp(leader.service, in: world)
        #expect(oracle.violations == [])
        oracle.bringsUp(replica.service, in: world)
        #expect(
            oracle.violations.map { $0.drop { $0 != "S" } } == [
                "S6: \(replica) starts before \(leader), which has newer rows"
            ])
    }

    @Test(
        "start the newest data first when all members are down",
        arguments: Scale.sample([11, 23, 35, 47] as [UInt64]))
    func allMembersDown(_ seed: UInt64) async throws {
        #expect(try await problems(of: OperationStory(seed: seed)) == [])
    }

    /// 987, 2753 and 5222 restore onto empty servers after the bootstrap or the restore has failed. In 3738, `destroy` removed a
    /// leader whose Patroni did not respond together with its replicas. In 5155, `recover` did not set aside the data of
    /// a member whose server was unreachable only during the comparison. In 7060, a member started after `recover` with
    /// a row that the kept member lacked. In 7412, a restore onto empty servers never succeeded.
    @Test(
        "succeed with the seeds that once failed",
        arguments: Scale.sample([987, 2753, 3738, 5155, 5222, 7060, 7412] as [UInt64]))
    func formerFailures(_ seed: UInt64) async throws {
        #expect(try await problems(of: OperationStory(seed: seed, withUpgrades: false)) == [])
    }

    /// The simulated docker dated its answers within one month, so a server that was read again had a wrong clock.
    @Test("finish a renewal that was cut off while it wrote the certificates")
    func halfRenewed() async throws {
        #expect(try await problems(of: OperationStory(seed: 4_100_043)) == [])
    }

    @Test("resume a maintenance during which the leader was killed")
    func killedLeader() async throws {
        #expect(try await problems(of: OperationStory(seed: 279)) == [])
    }

    /// In 426, `upgrade --undo` asked the container that an interrupted recreation had left beside the member's own. In
    /// 1386, the upgrade's command hangs twice, each time until its limit of a day. In 4206, the leader's data was
    /// exchanged but not committed, and its server was back from a power failure before the leader key had expired.
    @Test(
        "finish or undo an upgrade with the seeds that once failed",
        arguments: Scale.sample([426, 1386, 4206] as [UInt64]))
    func formerUpgradeFailures(_ seed: UInt64) async throws {
        #expect(try await problems(of: OperationStory(seed: seed)) == [])
    }

    /// Somebody starts a member in the middle of the command.
    @Test("violate S16 without the guard that all members are down")
    func guardIsNeeded() async throws {
        var story = OperationStory(seed: 1169)
        story.features = [.backups]
        #expect(try await problems(of: story).isEmpty)
        let problems = try await problems(of: story.withoutColdStartGuard)
        #expect(
            problems.first?.contains("could lead with other data than was chosen") == true,
            "\(problems)")
    }
}
