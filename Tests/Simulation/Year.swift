@testable import Core
import Synchronization

/// `watch` over a long time: edits, approvals, faults, its own deaths, a clock that jumps, and people who apply by
/// hand. Between two rounds the calendar goes on by up to two hours, and the servers by some seconds.
final class Year: Sendable {
    struct State {
        var seed: Seed
        var desired = Shape.threeServers.desired
        var edits = 0

        /// From the servers' time to the calendar's. It begins on a Monday.
        var ahead: Int64 = 1_799_020_800
        var approvals: [Approval] = []
        /// What an approver has seen and signed, by edit.
        var approved: [Int: Set<Action>] = [:]
        var notes: [UInt8]?
        var processes = 1000
        var counts: [String: Int] = [:]
        var problems: [String] = []
    }

    let state: Mutex<State>
    let world: Simulated
    private let policy: Policy

    private static let policy = """
        apiVersion: matriarch/v1
        kind: Policy
        windows: { allow: Mon-Fri 02:00-04:00, deny: Wed }
        apply: { repair: now, harmless: now, replicaRestart: window, writePause: [approval, window] }
        """

    init(seed number: UInt64, from start: Start) throws {
        var world = start.world
        world.seed = Seed(number)
        self.world = Simulated(
            world, time: VirtualTime(startingAt: world.now), answers: start.answers)
        state = Mutex(State(seed: Seed(number)))
        policy = try Policy(Array(Self.policy.utf8), file: "policy.yaml")
    }

    var now: Int64 { state.withLock { $0.ahead } + world.time.now.components.seconds }

    /// With summer time.
    static func local(_ moment: Int64) -> Int64 {
        moment + ((90..<300).contains(moment / 86_400 % 365) ? 7200 : 3600)
    }

    /// By other means than the policy's.
    var isInWindow: Bool {
        let hours = (Self.local(now) - 1_799_020_800) / 3600
        return [0, 1, 3, 4].contains(hours / 24 % 7) && [2, 3].contains(hours % 24)
    }

    func count(_ what: String) { state.withLock { $0.counts[what, default: 0] += 1 } }
    private func oneIn(_ count: Int) -> Bool { state.withLock { $0.seed.oneIn(count) } }
    private func number(_ range: ClosedRange<Int>) -> Int {
        state.withLock { $0.seed.number(range) }
    }

    /// - Returns: what went wrong, and how often things happened.
    func play(days: Int) -> (problems: [String], counts: [String: Int]) {
        let end = now + Int64(days) * 86_400
        var watcher = Watcher("demo")
        var problems: [String] = []
        // After the last day nothing goes wrong, and nothing is edited.
        while problems.isEmpty, now < end || !watcher.sight.isCalm {
            let (old, isOver) = (watcher, now >= end)
            guard let next = world.time.run({ await self.hour(old, isCalm: isOver) }),
                now < end + 21 * 86_400
            else {
                problems = ["it does not come to rest: \(old.sight.text(after: nil))"]
                break
            }
            watcher = next
            problems = state.withLock { $0.problems } + world.look { $0.oracle.violations }
        }
        return (problems, state.withLock { $0.counts })
    }

    private func hour(_ old: Watcher, isCalm: Bool) async -> Watcher {
        let skip = Int64(number(120...7200))
        state.withLock { $0.ahead += skip }
        if !isCalm, oneIn(100) { edit() }
        if old.sight.state == .approval, oneIn(8) { await approve() }
        let isTroubled = !isCalm && oneIn(isInWindow ? 4 : 60)
        if isTroubled {
            count("rounds with faults")
            world.setFaults(Faults(isActive: true, commands: 12, readings: 60, ticks: 25))
            await world.time.sleep(for: .seconds(20))
        }
        var isAlive = true
        await withTaskGroup(of: Void.self) { group in
            if isTroubled, oneIn(3) { group.addTask { await self.jump() } }
            if isTroubled, oneIn(8) {
                group.addTask { _ = await self.round(Watcher("demo"), dies: false) }
            }
            if isTroubled, oneIn(20) {
                count("applies by hand")
                group.addTask { _ = await self.process().run() }
            }
            isAlive = await round(old, dies: isTroubled && oneIn(3))
        }
        if isTroubled {
            world.setFaults(Faults())
            world.look { $0.calm() }
        }
        await world.time.sleep(for: .seconds(old.sight.isCalm && !isTroubled ? 1 : 60))
        return isAlive ? old : Watcher("demo", notes: state.withLock { $0.notes })
    }

    /// - Returns: whether it has lived to the end.
    private func round(_ watcher: Watcher, dies: Bool) async -> Bool {
        count("rounds")
        let process = process()
        let order = state.withLock {
            Watcher.Order(
                policy, manifest: "edit-\($0.edits)", approvals: $0.approvals
            )
        }
        let servers = WatchedYear(
            year: self, process: process, manifest: order.manifest, hasRoom: !dies || oneIn(2))
        return await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                _ = await watcher.round(order, in: servers)
                return true
            }
            if dies {
                group.addTask {
                    await self.world.time.sleep(for: .milliseconds(self.number(10...40_000)))
                    return false
                }
            }
            let isAlive = await group.next() == true
            if !isAlive {
                count("deaths")
                process.controller.die()
            }
            group.cancelAll()
            await group.waitForAll()
            process.controller.ends()
            // One that has only looked would slow the world down.
            world.look { world in
                let number = process.controller.number
                if world.controllers[number]?.staying.isEmpty == true {
                    world.controllers[number] = nil
                }
            }
            return isAlive
        }
    }

    private func process() -> Process {
        let (desired, number) = state.withLock { state in
            state.processes += 1
            return (state.desired, state.processes)
        }
        return Process(
            desired: desired, controller: Controller(number, in: world), isUnattended: true)
    }

    private func jump() async {
        await world.time.sleep(for: .seconds(number(0...20)))
        let step = Int64(number(-7200...7200))
        state.withLock { $0.ahead += step }
        count("jumps of the clock")
    }

    private func edit() {
        count("edits")
        state.withLock { state in
            state.edits += 1
            switch state.seed.number(0...4) {
            case 0: state.desired.postgres.image = ImageReference("spilo-17:\(state.edits + 1)")
            case 1: state.desired.postgres.replicas = state.seed.number(2...3)
            case 2:
                state.desired.configure(connections: Int64(100 + state.edits))
            case 3: state.desired.haproxy?.maxConnections = 500 + state.edits
            default:
                state.desired.services =
                    state.seed.oneIn(2) ? [] : [Shape.service("rest", port: 3000)]
            }
        }
    }

    /// Somebody plans on another machine, and signs that.
    private func approve() async {
        let manifest = state.withLock { "edit-\($0.edits)" }
        guard let look = try? await process().session(PlanOptions()).look(),
            !look.plan.steps.isEmpty
        else { return }
        count("approvals")
        let approval = Approval(
            who: "ada", cluster: "demo", plan: look.seal(manifest: manifest), time: now)
        state.withLock { state in
            state.approvals = state.approvals.suffix(20) + [approval]
            state.approved[state.edits, default: []].formUnion(look.plan.steps.map(\.action))
        }
    }

    /// Right before an act of the controller.
    func judge(_ step: Step) {
        count("acts")
        let isRepair =
            step.id.rawValue.hasPrefix("start:")
            || step.causes.allSatisfy { if case .broken = $0 { true } else { false } }
        let isLate = step.disruption != .none && !isRepair && !isInWindow
        let needsApproval = step.disruption >= .writePause || !step.hazards.isEmpty
        if needsApproval { count("acts by approval") }
        state.withLock { state in
            if isLate { state.problems.append("\(step.id) acts outside of a window") }
            if needsApproval, state.approved[state.edits]?.contains(step.action) != true {
                state.problems.append("\(step.id) acts, and nobody has approved it")
            }
        }
    }
}

/// One round's way into it.
private struct WatchedYear: WatchedWorld {
    let year: Year
    let process: Process
    let manifest: String
    /// On its own disk.
    let hasRoom: Bool

    var now: Int64 { year.now }
    func local(_ moment: Int64) -> Int64 { Year.local(moment) }
    var session: PlanningSession { process.session(PlanOptions()) }

    func engine(_ session: PlanningSession, for user: any OperationUser) -> Engine {
        let witness = Witness(user, process)
        var engine = process.engine(session, for: witness) { Moments.text(of: year.now) }
        let effects = engine.effects
        engine.effects = { JudgedEffects(base: effects($0), witness: witness, year: year) }
        return engine
    }

    func history() -> HistoryReport {
        let lines = year.world.history.withLock { $0.suffix(24).joined(separator: "\n") }
        let answers = process.desired.nodes.map { ($0.name, Array(lines.utf8)) }
        return HistoryReport(
            cluster: "demo", history: ApplyHistory(Dictionary(uniqueKeysWithValues: answers)),
            limit: 1, unreachable: [:])
    }

    func author() -> Author {
        var author = process.author
        author.manifestDigest = manifest
        return author
    }

    /// Nobody is elected, so the locks alone keep two apart.
    func otherController(_: Look, for _: Duration?) -> String? { nil }
    func takeTurn() -> Bool { true }

    func log(_ line: String) {
        if line.holds("no new step starts") { year.count("applies that a window ended") }
        if Leak.isIn(line) { year.state.withLock { $0.problems.append("a secret is in the log") } }
    }

    func notify(_ news: JSONValue) -> Bool {
        log(news.canonicalText)
        year.count("messages")
        return true
    }

    func keep(notes: [UInt8]) {
        let isAlive = year.world.look { $0.controllers[process.controller.number]?.isAlive == true }
        if hasRoom, isAlive { year.state.withLock { $0.notes = notes } }
    }
}

/// Tells the world which plan begins.
private final class Witness: OperationUser {
    private let user: any OperationUser
    private let process: Process
    let steps = Mutex<[Step]>([])

    init(_ user: any OperationUser, _ process: Process) {
        (self.user, self.process) = (user, process)
    }

    var interrupts: AsyncStream<Void> { user.interrupts }
    func consent(to _: Look) -> ApplyRequest? { nil }

    func tell(_ news: ApplyEvent) {
        if case .begins(let look) = news {
            steps.withLock { $0 = look.plan.steps }
            process.announce(look)
        }
        user.tell(news)
    }
}

private struct JudgedEffects: EffectSource {
    let base: any EffectSource
    let witness: Witness
    let year: Year

    func effects(of action: Action, seeing observed: Observed) throws(MissingFact) -> [Effect] {
        witness.steps.withLock { $0.first { $0.action == action } }.map(year.judge)
        return try base.effects(of: action, seeing: observed)
    }
}
