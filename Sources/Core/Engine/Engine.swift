/// Brings one cluster to what its manifest says: lock, look again, run, record, look once more.
///
/// It has no console and no exit codes: the program, the simulation and whatever runs for long call
/// the same code.
package struct Engine: Sendable {
    let session: PlanningSession
    package let user: any OperationUser
    private let shell: any NodeShell
    private let web: any WebClient
    private let holder: any NodeHolder
    private let time: any Timekeeper
    /// This moment as ISO 8601 in UTC.
    private let timestamp: @Sendable () -> String
    package var judge: @Sendable (Topology) -> Judge = { Judge($0) }
    package var effects: @Sendable (Blueprint) -> any EffectSource = { ActionEffects($0) }
    /// Where acts run; `nil`: wherever Swift runs tasks.
    package var executor: (any TaskExecutor)?

    private var desired: Desired { session.desired }

    package init(
        _ session: PlanningSession, for user: any OperationUser, shell: any NodeShell,
        web: any WebClient,
        holder: any NodeHolder,
        time: any Timekeeper, timestamp: @escaping @Sendable () -> String
    ) {
        self.session = session
        self.user = user
        self.shell = shell
        self.web = web
        self.holder = holder
        self.time = time
        self.timestamp = timestamp
    }

    /// - Parameter shown: what was agreed to.
    /// - Throws: where nothing was changed, or the cluster is not as wanted afterwards.
    func apply(_ shown: Look, _ order: ApplyRequest) async throws(Refusal) {
        let covering = try await CoveringLock.acquire(on: shown.lockedNodes) {
            nodes throws(Refusal) in
            try await lock(nodes, for: shown, order)
        } look: { () throws(Refusal) in
            try await session.alone.lookAtRest(toAct: true) { user.tell(.settling($0)) }
        } reached: {
            $0.lockedNodes
        }
        guard let covering else { throw .serversCame }
        do throws(Refusal) {
            try await applyLocked(covering, shown, order)
        } catch {
            await covering.lock.release()
            throw error
        }
        await covering.lock.release()
    }

    private func applyLocked(
        _ covering: CoveringLock<Look>, _ shown: Look, _ order: ApplyRequest
    ) async throws(Refusal) {
        let (lock, current) = (covering.lock, covering.look)
        if current.plan.isEmpty, order.agreement != .reviewed {
            try rest(current)
            return user.tell(.nothingWasLeft(current))
        }
        try current.checkConsent(order.accepted)
        let differences = current.differences(from: shown)
        guard order.allows(differences, hasWaited: covering.hasWaited) else {
            throw .differs(differences, from: "the plan that was shown")
        }
        if !differences.isEmpty { user.tell(.planChanged(current.omittingNotes(of: [shown]))) }
        // The look took its time, and the run's own watch begins with it.
        if let node = await lock.lostNode() { throw .lockLost(node) }
        user.tell(.begins(current))
        var record = ApplyRecord(
            author: order.author, cluster: desired.name.rawValue,
            plan: ReviewedPlan(current.plan, in: current.topology).identity,
            stepCount: current.plan.steps.count, startedAt: timestamp(),
            rendering: Blueprint.rendering(of: desired))
        await append(record, to: ownNodes(of: lock))
        await recordNewKeys(of: current, under: lock)
        let report = await run(current, under: lock)
        await recordUsedConsent(of: current, report, under: lock)
        record.ending = ApplyRecord.Ending(report, at: timestamp())
        // A completed destroy has removed the history, and must not create it again.
        if !session.goal.policy.removesCluster || report.outcome != .completed {
            await append(record, to: ownNodes(of: lock))
        }
        user.tell(.ended(report, record))
        switch report.outcome {
        case .completed, .nothingToDo:
            // What a new image brings is for the databases to say.
            let isRenewed =
                current.changesPostgresImage
                || current.plan.steps.contains { $0.action.task is UpgradeLeader }
            func look() async throws(Refusal) -> Look {
                try await session.afterwards.lookAtRest(withExtensions: isRenewed) {
                    user.tell(.settling($0))
                }
            }
            var last = try await look()
            let reconnected = time.now + .seconds(30)
            while last.awaitsStream(after: current.plan.steps.map(\.done)), time.now < reconnected {
                await time.sleep(for: .seconds(1))
                last = try await look()
            }
            // Patroni applies parameters and chooses a synchronous standby in its next loop.
            let late = time.now + .seconds(last.observed.turn + 5)
            while last.awaitsParameters(of: current)
                || session.goal.policy.appliesManifest && last.awaitsSynchronousStandby,
                time.now < late
            {
                await time.sleep(for: .seconds(1))
                last = try await look()
            }
            let isNoted = await noteWithoutEffect(report, current, lock, seeing: last.observed)
            if isNoted { last = try await look() }
            // On busy servers, one probe that timed out must not fail an apply whose steps succeeded.
            for _ in 0..<2 where !last.plan.isEmpty || (try? checkAllIsWell(last)) == nil {
                await time.sleep(for: .seconds(1))
                last = try await look()
            }
            await recordReferences(of: last, under: lock)
            user.tell(.completed(last.omittingNotes(of: [shown, current])))
            guard last.plan.isEmpty else { throw .remains(session.goal) }
            guard last.plan.withoutEffect.isSubset(of: shown.plan.withoutEffect) else {
                throw .withoutEffect
            }
            try checkAllIsWell(last)
        case .stopped, .interrupted:
            _ = await noteWithoutEffect(report, current, lock)
            throw .stopped(report)
        }
    }

    /// The first observation in which nothing is down, or the last one within `limit`.
    func lookUntilWell(for limit: Duration) async throws(Refusal) -> Look {
        let late = time.now + limit
        while true {
            let last = try await session.alone.lookAtRest { user.tell(.settling($0)) }
            if (try? checkAllIsWell(last)) != nil || time.now >= late { return last }
            await time.sleep(for: .seconds(1))
        }
    }

    /// Notes on the servers which containers differ still after their step, so that no later apply makes them
    /// anew for that.
    ///
    /// - Parameter seen: the servers after the run; `nil`: they are looked at here.
    /// - Returns: whether there are some.
    private func noteWithoutEffect(
        _ report: Report, _ look: Look, _ lock: ClusterLock, seeing seen: Observed? = nil
    ) async -> Bool {
        let done = Set(report.steps.filter { $0.outcome == .succeeded }.map(\.id))
        let steps = look.plan.steps.filter { done.contains($0.id) }
        let nodes = Set(steps.compactMap { $0.action.triedContainer(in: look.topology)?.node })
        // For other goals the files on the servers may say something else than the manifest.
        guard session.goal.policy.appliesManifest, !nodes.isEmpty else { return false }
        var after = look.observed
        if let seen {
            after = seen
        } else {
            after = await session.readings(look.topology).refresh(
                after, Set(nodes.map { .node($0) }).union([.etcd]))
        }
        let notes = TriedChanges.notes(
            of: steps, look.blueprint, before: look.observed, after: after)
        let shell = world(under: lock)
        for (node, files) in notes.sorted(by: { $0.key < $1.key }) {
            for file in files {
                guard let command = try? Command.writeFiles([file], in: desired.project) else {
                    continue
                }
                _ = try? await shell.perform(command, on: node)
            }
        }
        return !notes.isEmpty
    }

    func lock(
        _ nodes: [NodeName], for shown: Look, _ order: ApplyRequest
    ) async throws(Refusal) -> ClusterLock {
        let plan = ReviewedPlan(shown.plan, in: shown.topology).identity
        let owner = LockHolder(
            author: order.author, since: timestamp(),
            purpose: "apply of \(desired.name) (\(plural(shown.plan.steps.count, "step")), "
                + "plan \(plan))")
        do throws(LockRefusal) {
            return try await ClusterLock.acquire(
                on: nodes, for: owner, project: desired.project, patience: order.patience,
                holder: holder, time: time
            ) { user.tell(.waitingForLock($0)) }
        } catch {
            throw .lock(error)
        }
    }

    /// The locked servers without those of another site, which keeps its own records.
    func ownNodes(of lock: ClusterLock) -> [NodeName] {
        lock.nodes.filter { desired.node($0) != nil }
    }

    func world(under lock: ClusterLock) -> LockedWorld {
        LockedWorld(
            shell: shell, web: web, holder: holder, lock: lock, project: desired.project)
    }

    private func run(_ look: Look, under lock: ClusterLock) async -> Report {
        let redactor = session.redactor(of: look.observed)
        let world = world(under: lock)
        let driver = Driver(
            shell: world, web: world, holder: world, time: time,
            readings: session.readings(look.topology),
            effects: effects(look.blueprint), executor: executor
        ) { user.tell(.event($0.redacted(by: redactor))) }
        let run = Run(plan: look.plan, topology: look.topology, judge: judge(look.topology))
        let (withdrawals, withdrawal) = AsyncStream.makeStream(of: String.self)
        return await withTaskGroup(of: Report?.self) { group in
            group.addTask {
                // Without the lock somebody else may be at work.
                if let node = await lock.loss(time: time) { withdrawal.yield(node.lockLost) }
                return nil
            }
            group.addTask {
                await driver.drive(
                    run, observed: look.observed, interrupts: user.interrupts,
                    withdrawals: withdrawals)
            }
            var report: Report?
            for await result in group where result != nil {
                report = result
                group.cancelAll()
            }
            guard let report else { preconditionFailure("a run has a report") }
            return report.redacted(by: redactor)
        }
    }

    /// As the nodes that answer have it.
    func history() async -> ApplyHistory {
        let answers = await shell.ask(desired.nodes.map(\.name)) {
            HistoryCommands.question(in: desired.project, on: $0)
        }
        return ApplyHistory(answers.compactMapValues(\.value))
    }

    /// To the history of each node. One that cannot be written is told.
    private func append(_ record: ApplyRecord, to nodes: [NodeName]) async {
        guard let command = try? HistoryCommands.append(record.json, in: desired.project) else {
            return
        }
        await withTaskGroup(of: Void.self) { group in
            for node in nodes {
                group.addTask {
                    let result = try? await shell.perform(command, on: node)
                    if result?.succeeded != true { user.tell(.notRecorded(node)) }
                }
            }
        }
    }
}
