/// Looks at the servers of one cluster and plans for them. It has no way to change anything (S12).
package struct PlanningSession: Sendable {
    package let desired: Desired
    private let secrets: Secrets?
    package private(set) var goal: Goal
    private var options: PlanOptions
    private let time: any Timekeeper
    private let observe: @Sendable (Set<ReadingNeed>) async -> Observed
    /// Fresh ones, for a closer look and for a run.
    let readings: @Sendable (Topology) -> any ReadingSource
    private let key: ContentKey?
    private let settling = Settling()
    /// For the digests of the images that a plan pulls.
    package var asksRegistries = true
    /// Reading the roles and databases takes a login to each database, and only a plan of the manifest compares them.
    package var readsCatalog = true
    /// Digests from an earlier observation, which are not requested again.
    var knownDigests: [NodeName: [ImageReference: Reading<String>]] = [:]
    /// Bounds the readers. A further observation that it cuts short is discarded, because the first one knows more.
    var deadline: ObservationDeadline?

    /// - Parameters:
    ///   - secrets: `nil` plans without them.
    ///   - observe: one whole look at the servers, with what else is wanted of them. What it does not bring of
    ///     that is asked afterwards.
    package init(
        _ desired: Desired, _ secrets: Secrets?, for goal: Goal = .manifest,
        options: PlanOptions = PlanOptions(), time: any Timekeeper, key: ContentKey? = nil,
        readings: @escaping @Sendable (Topology) -> any ReadingSource,
        observe: @escaping @Sendable (Set<ReadingNeed>) async -> Observed
    ) {
        self.desired = desired
        self.secrets = secrets
        self.goal = goal
        self.options = options
        self.time = time
        self.readings = readings
        self.key = key ?? secrets.map { ContentKey(desired.name, $0) }
        self.observe = observe
    }

    /// The cluster as it is at this moment.
    /// - Parameters:
    ///   - questions: as `see` has them.
    ///   - quotesLogs: also without the manifest's secrets, for a reader who may read the servers' logs.
    ///   - withCosts: ask also for what its steps would cost, which nobody sees who is shown no steps.
    package func look(
        asking questions: Set<ReadingNeed> = [], quotesLogs: Bool = false, withCosts: Bool = true
    ) async throws(Refusal) -> Look {
        try await lookCloser(
            at: await see(questions), after: questions, quotesLogs: quotesLogs,
            withCosts: withCosts)
    }

    /// What each member's Postgres says of itself came with the look. What takes long to count is asked only where
    /// the plan is about it.
    private func lookCloser(
        at observed: Observed, after asked: Set<ReadingNeed> = [], quotesLogs: Bool = false,
        withCosts: Bool = true, withExtensions: Bool = false
    ) async throws(Refusal) -> Look {
        func look(at observed: Observed) throws(Refusal) -> Look {
            let quoted = observed.quotingLogs(
                by: secrets == nil && !quotesLogs ? nil : redactor(of: observed))
            return try Look(desired, secrets, quoted, for: goal, options: options, key: key)
        }
        let first = try look(at: observed)
        var questions = first.questionsToPostgres(withCosts: withCosts)
        if observed.activity == nil { questions.insert(.vitals) }
        if withExtensions { questions.formUnion([.activity, .extensions]) }
        if withCosts, secrets != nil, options.manifestDigest != nil, !first.plan.isAbsent {
            let nodes = first.plan.steps.compactMap(\.action.nodeOfDefinition)
            questions.formUnion(nodes.map { .lastApply(on: $0) })
        }
        var known: [NodeName: [ImageReference: Reading<String>]] = [:]
        // A manifest that nobody has reviewed sends no server to a registry.
        for case .pull(let image, let node) in first.plan.steps.map(\.action)
        where asksRegistries && secrets != nil && image.digest == nil {
            if let digest = knownDigests[node]?[image], digest.value != nil {
                known[node, default: [:]][image] = digest
            } else {
                questions.insert(.digest(image, on: node))
            }
        }
        guard !questions.isEmpty || !known.isEmpty else { return first }
        var closer = observed
        if !questions.isEmpty {
            // The new activity replaces the first one, so it needs the same logins.
            questions.formUnion(needs.union(asked).intersection([.logins]))
            let told = await readings(first.topology).refresh(observed, questions)
            guard hasTime() else { return first }
            (closer.activity, closer.digests) = (told.activity, told.digests)
            (closer.dataCopies, closer.nodes) = (told.dataCopies, told.nodes)
            closer.lastApply = told.lastApply
        }
        if !known.isEmpty {
            closer.digests = known.merging(closer.digests ?? [:]) { $0.merging($1) { $1 } }
        }
        return try look(at: closer)
    }

    private var needs: Set<ReadingNeed> {
        goal.policy.needs.subtracting(readsCatalog ? [] : [.catalog, .logins])
    }

    /// The same way to the servers, for something else.
    func aiming(at goal: Goal, options: PlanOptions) -> PlanningSession {
        var session = self
        (session.goal, session.options) = (goal, options)
        return session
    }

    /// Its plan for what another one has seen.
    func plan(for look: Look) throws(Refusal) -> Look {
        try Look(desired, secrets, look.observed, for: goal, options: options, key: key)
    }

    /// One look, or two where that tells whether a member replays its log.
    /// - Parameter questions: what else is wanted, besides what each member's Postgres says of itself.
    package func see(_ questions: Set<ReadingNeed> = []) async -> Observed {
        var questions = questions.union([.vitals]).union(needs)
        if goal.policy.appliesManifest, desired.spansRegions { questions.insert(.roundTrips) }
        var first = await observe(questions)
        let duration = deadline?.elapsed ?? .zero
        if SitePair(desired, first)?.mayBeTorn == true, hasTime(for: duration) {
            let next = await observe(questions)
            if hasTime() { first = next }
        }
        // Each look waits some seconds for the store of the backups, which is not worth it in an outage.
        for _ in 0..<2
        where first.backups?.isBeingAsked == true && ClusterHealth(first).acceptsWrites {
            guard hasTime(for: duration) else { break }
            let next = await observe(questions)
            if hasTime() { first = next }
        }
        guard Transition.mayReplay(first), hasTime(for: duration + Transition.pauseInReplay) else {
            return first
        }
        await time.sleep(for: Transition.pauseInReplay)
        let second = await observe(questions)
        return hasTime() ? second.since(first) : first
    }

    private func hasTime(for duration: Duration = .zero) -> Bool {
        deadline.map { $0.remaining > duration } ?? true
    }

    /// The cluster at rest, for a plan that is to be applied at once.
    ///
    /// - Parameters:
    ///   - withExtensions: ask which ones are outdated, too.
    ///   - toAct: its plan comes next, which may be quicker than an election.
    ///   - waiting: told what is waited for.
    package func lookAtRest(
        withExtensions: Bool = false, toAct: Bool = false, waiting: @Sendable (String) -> Void
    ) async throws(Refusal) -> Look {
        let observed = await settling.look(
            at: desired, awaitsSwitch: goal.policy.appliesManifest, time: time, waiting: waiting
        ) {
            await see()
        } isUrgent: {
            guard toAct else { return false }
            return (try? Look(desired, secrets, $0, for: goal, options: options, key: key))?
                .isUrgent == true
        }
        return try await lookCloser(at: observed, withExtensions: withExtensions)
    }

    /// For the plan that is about to run, which must not rely on steps at the other site any more.
    var alone: PlanningSession {
        var session = self
        session.options.includesOtherSite = false
        return session
    }

    /// For the look after an apply: what it was asked to do once more, it did. What kept the lead from a
    /// preferred leader may have passed by it.
    var afterwards: PlanningSession {
        var session = alone
        session.options.accepted.subtract([.repeated, .authority])
        session.options.keepsLeader = true
        session.options.ignoresDueCertificates = true
        return session
    }

    /// For texts that quote the servers.
    func redactor(of observed: Observed) -> Redactor { observed.redactor(besides: secrets) }
}
