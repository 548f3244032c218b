@testable import Core

/// The lead moves a few times while clients wait at poolers and things go wrong: whatever happens, they go
/// on (S15). At last it moves in a calm, and no transaction may fail.
struct PoolerStory: Sendable {
    let number: UInt64

    struct Ending: Sendable {
        var problems: [String]
        var trace: [String]
    }

    func play(_ starts: Starts, isTold: Bool = false) -> Ending {
        let start = starts[.pooler]
        let time = VirtualTime(startingAt: start.world.now)
        var world = start.world
        world.seed = Seed(number)
        if isTold { world.story = [] }
        let simulated = Simulated(world, time: time, answers: start.answers)
        time.run {
            for round in 0..<3 {
                await moveLead(round, in: simulated)
                simulated.setFaults(Faults())
                simulated.look { $0.calm() }
                await time.sleep(for: .seconds(60))
            }
            _ = await process(3, in: simulated)?.runInCalm()
        }
        return simulated.look {
            Ending(problems: Array($0.oracle.violations.prefix(3)), trace: $0.story ?? [])
        }
    }

    /// In an update other steps come before and after the switchover.
    private var isUpdate: Bool { number % 3 == 0 }

    private func process(_ round: Int, in world: Simulated) -> Process? {
        guard let leader = world.look({ $0.dcs.leader }) else { return nil }
        var process = Process(
            desired: Shape.pooler.desired, goal: .successor(of: leader),
            controller: Controller(round, in: world), isUnattended: true)
        if isUpdate {
            process.goal = .manifest
            process.desired.postgres.image = ImageReference("spilo-17:\(round + 2)")
        }
        return process
    }

    private func moveLead(_ round: Int, in world: Simulated) async {
        guard var process = process(round, in: world) else { return }
        let faults = world.look { world in
            func soon() -> Duration { .milliseconds(world.seed.number(10...15_000)) }
            let lead = Duration.seconds(isUpdate ? 30 : 0)
            if world.seed.oneIn(3) { process.killedAfter = lead + soon() }
            if world.seed.oneIn(2) { process.interruptedAfter = lead + soon() }
            if world.seed.oneIn(2) { process.insistsAfter = soon() }
            let kind = world.seed.number(world.seed.oneIn(3) ? Faults.crashes : Faults.kinds)
            return Faults(
                isActive: true, commands: world.seed.pick([6, 12, 40]),
                ticks: world.seed.pick([100, 400]),
                theme: Faults.crashes.contains(kind) ? kind : nil,
                strike: Faults.Strike(acts: isUpdate ? 3 : 1, kind: kind, delay: soon()))
        }
        world.setFaults(faults)
        _ = await process.run()
    }
}
