@testable import Core
import Synchronization

/// One process of ours: `apply` of a manifest, from its first look to its last.
struct Process: Sendable {
    var desired: Desired
    var goal = Goal.manifest
    let controller: Controller
    var judge: @Sendable (Topology) -> Judge = { Judge($0) }
    /// Hazards that a person accepts.
    var accepted = Set(Hazard.allCases)
    /// `--yes`: nobody looks at the plan.
    var isUnattended = false
    /// When it is killed, or interrupted.
    var killedAfter: Duration?
    var interruptedAfter: Duration?
    /// How long after that it is interrupted again, which ends it.
    var insistsAfter: Duration?
    /// Runs instead of `goal`.
    var procedure: (any Procedure)?
    /// Runs instead of `goal` and `procedure`.
    var operation: (@Sendable (OperationRunner) async throws -> Void)?
    /// `nil` for the commands that need no secrets.
    var secrets: Secrets? = Shape.secrets

    private var world: Simulated { controller.world }
    private var time: VirtualTime { controller.world.time }

    struct End: Sendable, CustomStringConvertible {
        var blockers: [Blocker] = []
        var steps: [String] = []
        var report: Report?
        var failure: String?
        var blueprint: Blueprint?
        /// Something may come right by itself.
        var isPatient = false
        /// The worst that a plan of it said of a step, and what came of it.
        var announced = Disruption.none
        var felt = Felt()
        /// The command would exit with 0.
        var isSuccess = false

        /// What the first plan says.
        fileprivate mutating func learn(_ shown: Look) {
            blueprint = shown.blueprint
            blockers = shown.plan.blockers
            isPatient =
                !shown.plan.alarms.isEmpty
                || shown.plan.notes.contains { if case .advice = $0 { true } else { false } }
            steps = shown.plan.steps.map(\.told)
        }

        var isConverged: Bool { blockers.isEmpty && steps.isEmpty && failure == nil }
        var description: String {
            var text = failure.map { $0 + "; " } ?? ""
            for blocker in blockers {
                text += "blocked: \(blocker.object): \(blocker.seen); "
            }
            text += "steps: " + steps.joined(separator: " ")
            if let report { text += "; \(report.outcome)" }
            return text
        }
    }

    func run() async -> End {
        await withTaskGroup(of: End?.self) { group in
            group.addTask { await work() }
            if let killedAfter {
                group.addTask {
                    await time.sleep(for: killedAfter)
                    guard !Task.isCancelled else { return nil }
                    controller.die()
                    return End(failure: "killed")
                }
            }
            var end: End?
            while end == nil, let next = await group.next() { end = next }
            group.cancelAll()
            await group.waitForAll()
            controller.ends()
            if insistsAfter != nil { controller.die() }
            return end ?? End(failure: "it came to nothing")
        }
    }

    var author: Author {
        Author(apply: "apply-\(controller.number)", who: "ada@laptop", process: controller.number)
    }

    private var request: ApplyRequest {
        ApplyRequest(
            isUnattended ? .unattended : .answered, accepted: accepted, patience: .seconds(20),
            author: author)
    }

    private func observer(
        of desired: Desired, placed: [PlacedMember] = [], _ parser: RememberingParser
    ) -> Observer {
        Observer(
            of: desired, placed: placed, nodes: controller, web: controller, parser: parser)
    }

    func session(_ options: PlanOptions) -> PlanningSession {
        let parser = RememberingParser(world)
        let memory = LastLook()
        var session = PlanningSession(
            desired, secrets, for: goal,
            options: options,
            time: time,
            key: ContentKey(desired.name, Shape.secrets, cost: 2),
            readings: {
                StillReadings(observer(of: $0.desired, placed: $0.members, parser), controller)
            },
            observe: { asked in
                // An operation may aim its session at another goal, which lists the data directories.
                var needs = goal.policy.needs
                if asked.contains(.upgrade(isRequired: true)) {
                    needs.remove(.upgrade(isRequired: false))
                    needs.insert(.upgrade(isRequired: true))
                }
                return await look(by: observer(of: desired, parser), for: needs, memory)
            })
        // Its images have names alone.
        session.asksRegistries = false
        return session
    }

    func engine(
        _ session: PlanningSession, for user: any OperationUser,
        timestamp: @escaping @Sendable () -> String = { "2026-11-18T11:06:40Z" }
    ) -> Engine {
        var engine = Engine(
            session, for: user, shell: controller, web: controller, holder: controller, time: time,
            timestamp: timestamp)
        engine.judge = judge
        engine.effects = { RecordedEffects($0, controller) }
        engine.executor = time
        return engine
    }

    private func work() async -> End {
        let result = Outcome()
        do {
            var runner: OperationRunner {
                OperationRunner(
                    session(PlanOptions()), shell: controller, web: controller, holder: controller,
                    time: time, for: Steps(process: self, outcome: result))
            }
            if let operation {
                try await operation(runner)
            } else if let procedure {
                try await runner.run(procedure)
            } else {
                try await apply(result)
            }
            result.end.withLock { $0.isSuccess = true }
        } catch Refusal.stopped, Refusal.remains, Refusal.withoutEffect, Refusal.down, Refusal
            .unseen
        {
            // What is left is for the next apply.
        } catch {
            let reason = (error as? Refusal)?.lines(about: desired.name).joined() ?? "\(error)"
            result.end.withLock { $0.failure = "refused: \(reason)" }
        }
        return result.end.withLock { $0 }
    }

    private final class Outcome: Sendable {
        let end = Mutex(End())
    }

    /// Applies the goals of a procedure, as the program does.
    private struct Steps: ProcedureUser {
        let process: Process
        let outcome: Outcome
        let isDryRun = false
        var accepted: Set<Hazard> { process.accepted }

        func confirm() {}
        func request() -> ApplyRequest { process.request }
        func authoritySecrets() -> Secrets { Shape.secrets }
        func record(of command: String, running words: [String]) -> CommandRecord {
            CommandRecord(
                cluster: process.desired.name.rawValue, command: command, words: words,
                who: "simulation", startedAt: "2026-11-18T11:06:40Z", version: "0")
        }

        func report(_ notice: ProcedureNotice) {
            guard case .messages(let lines) = notice else { return }
            for line in lines { process.check("a message", line) }
        }

        func reach(_ step: ProcedureGoal) async throws {
            var process = process
            (process.goal, process.desired) = (step.goal, step.desired ?? process.desired)
            process.secrets = step.goal.policy.secrets == .all ? Shape.secrets : step.secrets
            try await process.apply(outcome)
        }
    }

    private func apply(_ outcome: Outcome) async throws {
        let (interrupts, interrupt) = AsyncStream.makeStream(of: Void.self)
        let watched = Mutex<Watched?>(nil)
        let user = User(interrupts: interrupts, order: request) { news in
            switch news {
            case .planned(let look):
                checkTexts(of: look)
                outcome.end.withLock { $0.learn(look) }
            case .begins(let look):
                watched.withLock { $0 = Watched(look) }
                let worst = look.plan.steps.map(\.disruption).max() ?? .none
                outcome.end.withLock { $0.announced = max($0.announced, worst) }
                begins(look, interrupt)
            case .ended(let report, _): watched.withLock { $0?.report = report }
            case .nothingWasLeft: outcome.end.withLock { $0.failure = "somebody else did it" }
            case .completed(let look): checkTexts(of: look)
            default: break
            }
            told(news)
            if let watched = watched.withLock({ $0 }) { check(news, watched) }
        }
        let engine = engine(
            session(PlanOptions(accepting: accepted.intersection([.dataLoss]))), for: user)
        defer { outcome.end.withLock { $0.report = watched.withLock { $0?.report } } }
        try await engine.run(accepting: accepted)
    }

    /// Agrees to every plan.
    private struct User: OperationUser {
        let interrupts: AsyncStream<Void>
        let order: ApplyRequest
        let listen: @Sendable (ApplyEvent) -> Void
        func tell(_ news: ApplyEvent) { listen(news) }
        func consent(to _: Look) -> ApplyRequest? { order }
    }

    // MARK: - Looks

    private final class LastLook: Sendable {
        struct Seen: Sendable {
            var observed: Observed
            var needs: Set<ReadingNeed>
            /// What of the world it shows.
            var sight: Int
            var at: Duration
            var took: Duration
        }
        let seen = Mutex<Seen?>(nil)
    }

    private func look(by observer: Observer, for needs: Set<ReadingNeed>, _ memory: LastLook) async
        -> Observed
    {
        let (sight, began) = (controller.sight(), time.now)
        var observed: Observed
        if let sight, let last = memory.seen.withLock({ $0 }), last.sight == sight,
            last.needs == needs
        {
            // It would be the same, later.
            await time.sleep(for: last.took)
            observed = last.observed.later(by: (began - last.at).components.seconds)
        } else {
            observed = await observer.observe(needs)
            if let sight, sight == controller.sight() {
                let seen = LastLook.Seen(
                    observed: observed, needs: needs, sight: sight, at: began,
                    took: time.now - began)
                memory.seen.withLock { $0 = seen }
            }
        }
        controller.isBlind(
            to: desired.nodes.map(\.name).filter { observed.nodes[$0]?.value == nil })
        return observed
    }

    // MARK: - What is told

    /// The plan that is performed.
    private struct Watched: Sendable {
        let actions: [StepID: Action]
        let names: StepNames
        let lines: ProgressLines
        /// Steps that let clients wait.
        let holding: Set<StepID>
        var report: Report?

        init(_ look: Look) {
            actions = Dictionary(uniqueKeysWithValues: look.plan.steps.map { ($0.id, $0.action) })
            names = StepNames(look.plan, in: look.topology)
            lines = ProgressLines(names: names)
            holding = Set(look.plan.steps.filter { !$0.holds.isEmpty }.map(\.id))
        }
    }

    /// Tells the world what its plan may risk.
    func announce(_ look: Look) {
        let restarts = look.plan.steps.compactMap {
            if case .patroni(.restartNow(let name)) = $0.action { name } else { nil }
        }
        controller.mayRisk(
            risks(of: look.plan), forMembers: Set(look.topology.members.map(\.name)),
            restarting: Set(restarts), for: goal)
        world.look { $0.oracle.switchoverIsSettled() }
    }

    private func begins(_ look: Look, _ interrupt: AsyncStream<Void>.Continuation) {
        announce(look)
        guard let interruptedAfter else { return }
        Task(executorPreference: time) {
            await time.sleep(for: interruptedAfter)
            interrupt.yield()
            guard let insistsAfter else { return }
            await time.sleep(for: insistsAfter)
            interrupt.yield()
        }
    }

    private func told(_ news: ApplyEvent) {
        if case .planChanged(let look) = news { checkTexts(of: look) }
        world.look { world in
            switch news {
            case .event(let event): world.tell("\(controller.number): \(event)")
            case .settling(let motion): world.tell("\(controller.number) waits: \(motion)")
            case .waitingForLock(let wait):
                world.tell("\(controller.number): the lock on \(wait.node) \(wait.obstacle.text)")
            case .begins(let look), .planChanged(let look): world.tell(told(look.plan))
            case .notRecorded(let node): world.tell("\(controller.number): no history on \(node)")
            case .planned, .wasApplied, .ended, .nothingWasLeft, .completed: break
            }
        }
    }

    private func told(_ plan: Plan) -> String {
        "\(controller.number) plans \(plan.steps.map(\.told)) blocked by"
            + " \(plan.blockers.map { "\($0.object): \($0.seen)" }), noting \(plan.notes)"
    }

    private func check(_ news: ApplyEvent, _ watched: Watched) {
        switch news {
        case .event(let event):
            if let line = watched.lines.line(for: event, at: time.now) {
                check("a line of progress", line)
            }
            switch event {
            case .stepActing(let id) where watched.holding.contains(id): holdsClients(true)
            case .stepWaiting(let id, _) where watched.holding.contains(id),
                .stepFinished(let id, _, _) where watched.holding.contains(id):
                holdsClients(false)
            case .runFinished where !watched.holding.isEmpty: holdsClients(false)
            default: break
            }
            guard case .stepFinished(let id, let outcome, _) = event,
                let action = watched.actions[id]
            else { return }
            world.look { $0.isTold(outcome, of: action) }
        case .ended(let report, _):
            check("the report", ReportText.render(report, names: watched.names))
        default: break
        }
    }

    private func holdsClients(_ isSo: Bool) {
        world.look { $0.controllers[controller.number]?.clientsAreFreeSince = isSo ? nil : $0.now }
    }

    /// What people read and keep of it has no secret in it.
    private func checkTexts(of look: Look) {
        check(
            "the plan's text",
            PlanText.render(PlanReport(look.plan, in: look.topology, observed: look.observed)))
        check("the plan's JSON", PlanJSON.render(look.plan, in: look.topology))
    }

    private func check(_ place: String, _ text: String) {
        guard Leak.isIn(text) else { return }
        world.look { Leak.look(for: place, in: text, &$0) }
    }

    /// Whose going down, or whose data, its hazards are about.
    private func risks(of plan: Plan) -> [String: Set<ServiceName>] {
        var risks: [String: Set<ServiceName>] = [:]
        for step in plan.steps {
            if case .container(let verb, let address, .postgres) = step.action,
                [.start, .create].contains(verb), step.hazards.contains(.dataLoss)
            {
                // This consent does not cover the deletion of the member's data.
                risks[Oracle.olderDataLeads, default: []].insert(address.service)
            }
            let service: ServiceName
            switch step.action {
            case .container(.recreate, let address, _), .container(.restart, let address, _),
                .container(.remove, let address, .postgres):
                service = address.service
            case .patroni(.restart(let name)), .patroni(.restartNow(let name)),
                .patroni(.reinitialize(let name)):
                service = name.service
            default: continue
            }
            for hazard in step.hazards { risks[hazard.rawValue, default: []].insert(service) }
        }
        return risks
    }
}

extension Step {
    /// In a line, for people who look into a seed.
    fileprivate var told: String { "\(id) (\(causes.first.map { "\($0)" } ?? ""))" }
}
