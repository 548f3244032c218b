@testable import Core
import Synchronization

/// The person in an `OperationStory`, who repeats a command until it succeeds.
struct Operator: Sendable {
    let world: Simulated
    var desired: Desired
    let judge: @Sendable (Topology) -> Judge
    /// What a second person runs at a random moment during each command, and again right after it.
    var colleague: (@Sendable (OperationRunner) async throws -> Void)?
    private(set) var log: [String] = []

    struct Failure: Error {
        var text: String
    }

    /// The kinds of `World.trouble` that leave the data alone: a killed member, a server that is cut off, loses its
    /// lock or its SSH, or reboots.
    private static let worldFaults = [1, 7, 17, 18, 22]
    private static let startByHand = 23

    init(world: Simulated, desired: Desired, judge: @escaping @Sendable (Topology) -> Judge) {
        (self.world, self.desired, self.judge) = (world, desired, judge)
    }

    /// Runs a command twice with faults and a kill at a random moment, and then without faults until it succeeds.
    /// - Parameters:
    ///   - hasWorldFaults: servers and members fail as well, not only commands and readings.
    ///   - startsByHand: somebody may start a stopped container in the middle of the command.
    ///   - fallback: the command that the operator types instead after a refusal that asks for it.
    mutating func run(
        hasWorldFaults: Bool = true, startsByHand: Bool = true,
        orElse fallback: ((inout Process) -> Void)? = nil,
        _ command: (inout Process) -> Void
    ) async throws(Failure) {
        let kinds =
            (hasWorldFaults ? Self.worldFaults : [])
            + Array(repeating: Self.startByHand, count: startsByHand ? 4 : 0)
        var (hasActed, isRefused) = (false, false)
        for round in 0..<8 {
            var process = process()
            if isRefused, let fallback { fallback(&process) } else { command(&process) }
            if round < 2 { disturb(&process, by: kinds) }
            let end = try await run(process)
            if end.isSuccess { return }
            // Only an attempt that was cut short excuses a refusal, and only if the backups are unclear since.
            let isUnclear = ["--from", "There is no backup", "several databases"].contains {
                end.failure?.contains($0) == true
            }
            if hasActed, isUnclear { isRefused = true }
            hasActed =
                hasActed || end.failure == "killed" || !end.steps.isEmpty
                || end.failure?.contains("Refusal.stopped") == true
            if end.blockers.contains(where: { $0.code == .patroniPaused }) {
                var resume = self.process()
                resume.goal = .paused(false)
                _ = try await run(resume)
            }
            // Maintenance rightly takes nothing down while a killed member stays stopped.
            let isDown = ["has exited (137)", "[no-leader]", "[start-needs-leader]"].contains(
                where: end.description.contains)
            if process.operation != nil, round >= 2, isDown {
                var start = self.process()
                start.operation = { try await $0.reach(.working(nil)) }
                _ = try await run(start)
            }
            await world.time.sleep(for: .seconds(45))
            await world.letDataWorkEnd()
        }
        throw Failure(text: "S11: the command does not succeed in a calm")
    }

    /// Runs a command once, and kills it at a random moment.
    mutating func interrupt(_ command: (inout Process) -> Void) async throws(Failure) {
        var process = process()
        command(&process)
        process.killedAfter = .milliseconds(world.look { $0.seed.number(10...90_000) })
        _ = try await run(process)
        await world.letDataWorkEnd()
    }

    /// Applies the manifest until the plan is empty, and compares the world with the manifest.
    mutating func converge() async throws(Failure) {
        var complaints = ["the plan is not empty"]
        for _ in 0..<ClusterSimulation.rounds {
            var process = process()
            process.secrets = Shape.secrets
            let end = try await run(process)
            if end.isConverged, let blueprint = end.blueprint {
                let story = Story(desired)
                complaints = world.look { story.complaints(about: $0, blueprint) }
                if complaints.isEmpty { return }
            }
            await world.time.sleep(for: .seconds(30))
            await world.letDataWorkEnd()
        }
        throw Failure(text: "S11: " + complaints.joined(separator: "; "))
    }

    func expect(_ what: String, _ holds: (World) -> Bool) throws(Failure) {
        guard world.look({ holds($0) }) else {
            throw Failure(text: "S16: the command succeeded, but it is not true that \(what)")
        }
    }

    private func process(from first: Int = 300) -> Process {
        Process(
            desired: desired, controller: Controller(first + log.count, in: world), judge: judge,
            isUnattended: true, secrets: nil)
    }

    private func runColleague(_ number: Int, within seconds: Int) async {
        await world.time.sleep(for: .seconds(world.look { $0.seed.number(0...seconds) }))
        var other = process(from: number)
        other.operation = colleague
        _ = await other.run()
    }

    private func disturb(_ process: inout Process, by kinds: [Int]) {
        let (faults, kill) = world.look { world -> (Faults, Duration?) in
            var faults = Faults(
                isActive: true, commands: world.seed.pick([8, 40, 400]), readings: 400,
                ticks: 1 << 40)
            if !kinds.isEmpty, world.seed.oneIn(2) {
                faults.strike = Faults.Strike(
                    acts: world.seed.number(1...3), kind: world.seed.pick(kinds),
                    delay: .milliseconds(world.seed.number(0...world.seed.pick([4000, 15_000]))))
            }
            return (
                faults, world.seed.oneIn(4) ? nil : .milliseconds(world.seed.number(10...50_000))
            )
        }
        process.killedAfter = kill
        world.setFaults(faults)
    }

    private mutating func run(_ process: Process) async throws(Failure) -> Process.End {
        let end = await withTaskGroup { group in
            if colleague != nil { group.addTask { [self] in await runColleague(600, within: 40) } }
            return await process.run()
        }
        if colleague != nil { await runColleague(900, within: 0) }
        log.append(end.description)
        world.setFaults(Faults())
        // A strike that was still pending would otherwise hit the next attempt as any kind of trouble.
        world.state.withLock { $0.strikesAt = nil }
        let violation = world.look { world in
            world.heal()
            return world.oracle.violations.first
        }
        if let violation { throw Failure(text: violation) }
        return end
    }
}
