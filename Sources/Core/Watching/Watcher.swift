import FoundationEssentials
import Synchronization

/// One cluster under `watch`: look, rule, apply what the ruling allows, and tell what has changed.
package final class Watcher: Sendable {
    struct State {
        var notes = Notes()
        var sight: WatchSight
        var history: HistoryReport?
        /// Its own, of which it needs no server's word.
        var applies: [ApplyHistory.Entry] = []
        var logged: String?
        /// What its last apply came to, until that is told.
        var outcome: String?
        var provenAt: Int64 = 0
        /// When it last tried to record each entry of `accept` that no step needed.
        var retiredAt: [String: Int64] = [:]
        /// Why it does not renew certificates, as that was last logged.
        var renewalObstacle: String?
        var renewalDelay: Duration?
        var apply: WatchedApply?
        var isStopping = false
        var digests = RecentDigests()
        var evidence: Promotion.Evidence?
    }

    let state: Mutex<State>

    /// - Parameter notes: as an earlier process has kept them.
    package init(_ cluster: ClusterName, notes: [UInt8]? = nil) {
        let kept = notes.flatMap { try? JSONDecoder().decode(Notes.self, from: Data($0)) }
        state = Mutex(State(notes: kept ?? Notes(), sight: WatchSight(cluster)))
    }

    package var sight: WatchSight {
        state.withLock { state in
            var sight = state.sight
            sight.progress = state.apply?.lines ?? []
            return sight
        }
    }

    /// How soon after the last round certificates need another one; `nil`: the regular rounds are enough.
    package var renewalDelay: Duration? { state.withLock { $0.renewalDelay } }

    /// Running steps end, and nothing new begins.
    package func stop() {
        state.withLock { state in
            state.isStopping = true
            state.apply?.stop()
        }
    }

    /// - Returns: whether a backup is to be proven now.
    package func round(_ order: Order, in world: some WatchedWorld) async -> Bool {
        let session = world.session
        let terms = order.policy.terms(of: session.desired)
        note(in: world) { $0.update(from: order, for: session.desired.name, at: world.now) }
        warnOfNoRenewal(terms, session.desired, world)
        func renewal(_ look: Look) -> Renewal {
            Renewal(look, terms, isWindowOpen: world.staysOpen(terms.windows))
        }
        do {
            var frugal = session
            frugal.knownDigests = state.withLock { $0.digests.valid(for: order, at: world.now) }
            var look = try await frugal.look(asking: [.applies])
            defer { state.withLock { $0.digests.keep(from: look) } }
            let other =
                terms.answers == nil
                ? nil
                : await world.otherController(
                    look, for: order.handicap == nil ? order.policy.every * 3 : nil)
            var ruling = await rule(on: look, session, order, world)
            var renewalFailure: String?
            // It waits for no turn: long applies in other clusters must not let certificates expire.
            if other == nil, let renewing = world.renewalSession,
                let due = renewal(look).ruling(renewing)
            {
                show(look, ruling, order, other, world)
                renewalFailure = await renew(due, of: renewal(look), by: renewing, terms, world)
                look = try await session.look(asking: [.applies])
                ruling = await rule(on: look, session, order, world, anew: true)
                if ruling.part?.plan.steps.allSatisfy(\.isRenewal) == true { ruling.part = nil }
                if renewalFailure != nil, ruling.state == .applying, ruling.part == nil {
                    (ruling.state, ruling.sentence) = (.failed, "Its plan was not applied.")
                }
            }
            // A tag may have moved since its digest was asked for.
            if ruling.part != nil, other == nil, !frugal.knownDigests.isEmpty {
                look = try await session.look(asking: [.applies])
                ruling = await rule(on: look, session, order, world)
            }
            if ruling.part != nil, other == nil, look.transition != nil {
                look = try await session.lookAtRest(toAct: true) { _ in }
                ruling = await rule(on: look, session, order, world)
            }
            var isActing = other == nil && ruling.part != nil
            if isActing { isActing = await world.takeTurn() }
            if isActing {
                show(look, ruling, order, other, world)
                let failure = await apply(ruling, by: session, terms, world)
                look = try await session.look(asking: [.applies])
                ruling = await rule(on: look, session, order, world, anew: true)
                if let failure, ruling.part != nil {
                    ruling.sentence =
                        (ruling.state == .applying ? "" : ruling.sentence + " ")
                        + "The apply failed and will be retried: \(failure)"
                    ruling.state = .failed
                }
            }
            if ruling.state == .applying {
                (ruling.state, ruling.sentence) = (.busy, "Its plan is waiting to be applied.")
            }
            if other == nil, terms.answers != nil, order.handicap == nil, ruling.state == .matches {
                await retireConsent(in: look, by: session, world)
            }
            let next = renewal(look)
            if other == nil,
                let warning = next.warning(world.renewalSession, failure: renewalFailure)
            {
                ruling.sentence = "\(warning) \(ruling.sentence)"
            }
            state.withLock { $0.renewalDelay = next.delay }
            show(look, ruling, order, other, world)
            await tell(in: world, isSilent: other != nil)
            return other == nil && terms.answers != nil && ruling.state != .busy
                && isProofDue(look, terms, world)
        } catch {
            let reason = error.lines(about: sight.cluster).joined(separator: " ")
            state.withLock { $0.sight.fail(reason, at: world.now) }
            recordEvidence(for: order, in: world)
            await renewWithoutPlan(terms, world)
            await tell(in: world, isSilent: false)
            return false
        }
    }

    /// An entry of the manifest's `accept` that no step has needed must not wait for a later change.
    private func retireConsent(
        in look: Look, by session: PlanningSession, _ world: some WatchedWorld
    ) async {
        guard !session.desired.consent.records.isEmpty, let author = try? world.author() else {
            return
        }
        let engine = world.engine(session, for: WatchedApply(clock: { world.now }, log: { _ in }))
        let entries = engine.unneededConsent(in: look)
        // A server that cannot write the record must not make every round take the lock.
        let isDue = state.withLock { state in
            guard entries.contains(where: { abs(world.now - (state.retiredAt[$0] ?? 0)) > 900 })
            else { return false }
            state.retiredAt = entries.reduce(into: [:]) { $0[$1] = world.now }
            return true
        }
        guard isDue else { return }
        await engine.updateReferences(
            after: look, as: ApplyRequest(.answered, accepted: [], patience: .zero, author: author))
    }

    /// - Returns: why the renewal of all servers failed. Each server was then tried separately.
    private func renew(
        _ all: Ruling, of renewal: Renewal, by session: PlanningSession, _ terms: Policy.Terms,
        _ world: some WatchedWorld
    ) async -> String? {
        guard let failure = await apply(all, by: session, terms, world) else { return nil }
        for one in renewal.rulingsByServer(session) {
            _ = await apply(one, by: session, terms, world)
        }
        return failure
    }

    /// A manifest that cannot be planned must not let certificates expire either.
    private func renewWithoutPlan(_ terms: Policy.Terms, _ world: some WatchedWorld) async {
        guard terms.renewalObstacle == nil, let session = world.renewalSession,
            !session.desired.secretsOfAuthority.isEmpty,
            let look = try? await session.aiming(at: .certificatesRenewed(), options: PlanOptions())
                .look()
        else { return }
        let renewal = Renewal(look, terms, isWindowOpen: world.staysOpen(terms.windows))
        let before = sight
        if let due = renewal.ruling(session) {
            _ = await renew(due, of: renewal, by: session, terms, world)
        }
        state.withLock { state in
            (state.sight.state, state.sight.sentence) = (before.state, before.sentence)
            state.renewalDelay = renewal.delay
        }
    }

    private func rule(
        on look: Look, _ session: PlanningSession, _ order: Order, _ world: some WatchedWorld,
        anew: Bool = false
    ) async -> Ruling {
        var history = state.withLock { $0.history }
        let latest = look.observed.lastApplies?.entries.first
        let known = history?.history.entries.first
        if anew || history == nil || !look.plan.isEmpty || latest?.record != known?.record
            || known?.isRunning == true
        {
            history = await world.history()
        }
        let recorded = history?.history.entries ?? []
        // It may have a person's apply, or the one that used an approval up.
        if !look.plan.isEmpty,
            let node = look.reached.first(where: { history?.unreachable[$0] != nil })
        {
            return Ruling(
                state: .unknown,
                sentence: "Nothing is applied, because the history on \(node) could not be read.")
        }
        let (notes, own) = state.withLock { state in
            if let history { state.sight.history = HistoryText.render(history) }
            // The latest one tells whether there are others since.
            state.history = history.map { $0.onlyLatest }
            return (state.notes, state.applies)
        }
        let ids = Set(own.map(\.record.author.apply))
        let applies = (own + recorded.filter { !ids.contains($0.record.author.apply) })
            .sorted { $0.record.began > $1.record.began }
        let hearing = Hearing(
            look: look, order: order, notes: notes, applies: applies, now: world.now,
            isOpen: world.staysOpen(order.policy.terms(of: session.desired).windows),
            local: world.local,
            hold: order.policy.promotions[session.desired.name].flatMap {
                $0.hold(
                    world.evidence(about: $0.predecessor), revision: order.revision,
                    every: order.policy.every,
                    now: world.now)
            }
        ) { try? session.aiming(at: $0, options: $1).plan(for: look) }
        let ruling = hearing.ruling
        note(in: world) { notes in
            notes.approvals?.match(hearing.signed)
            if ruling.state != .busy, look.plan.isEmpty, look.unseen.isEmpty {
                (notes.grant, notes.doubt, notes.settledAt) = (nil, nil, hearing.settledAt)
            } else if ruling.state != .busy {
                notes.doubt = hearing.doubtInHistory
            }
        }
        return ruling
    }

    /// - Returns: why it did not end well.
    private func apply(
        _ ruling: Ruling, by session: PlanningSession, _ terms: Policy.Terms,
        _ world: some WatchedWorld
    ) async
        -> String?
    {
        guard let part = ruling.part, var author = try? world.author() else { return nil }
        author.actor = .controller(approvedBy: ruling.grant?.who)
        let cluster = part.plan.cluster
        let user = WatchedApply(clock: { world.now }, log: { world.log("\(cluster): \($0)") })
        let isStopping = state.withLock { state in
            state.apply = user
            (state.sight.state, state.sight.sentence) = (
                .applying, "\(plural(part.plan.steps.count, "step")) of its plan are being applied."
            )
            return state.isStopping
        }
        if isStopping { return nil }
        if let grant = ruling.grant { note(in: world) { $0.grant = grant } }
        var engine = world.engine(
            session.aiming(at: ruling.goal, options: ruling.options), for: user)
        let (effects, timed) = (
            engine.effects,
            part.plan.steps.filter { !$0.isRenewal && terms.needs(of: $0).contains(.window) }
                .map(\.action)
        )
        engine.effects = { blueprint in
            WindowedEffects(base: effects(blueprint), apply: user) { action in
                !timed.contains(action) || terms.windows.isOpen(at: world.local(world.now))
            }
        }
        var failure: String?
        do {
            try await engine.apply(
                part,
                ApplyRequest(
                    ruling.agreement, accepted: part.plan.hazards, patience: .zero, author: author))
        } catch {
            failure = error.lines(about: cluster).joined(separator: " ")
        }
        guard var record = user.record else { return failure }
        record.ending?.steps = []
        let end = record.ending?.outcome ?? ""
        if let grant = ruling.grant, end == RunOutcome.completed.key {
            note(in: world) { notes in
                notes.grant = nil
                notes.approvals?.useUp(grant)
            }
        }
        state.withLock { state in
            state.applies =
                state.applies.suffix(9) + [ApplyHistory.Entry(record: record)]
            state.sight.applies[end, default: 0] += 1
            let ids = part.plan.steps.map(\.id.rawValue)
            let steps = ids.count > 3 ? "\(ids.count) steps" : ids.joined(separator: ", ")
            state.outcome =
                "Plan \(record.plan) (\(steps)): \(end)"
                + (record.ending?.reason.map { ", because \($0)." } ?? ".")
        }
        return failure
    }

    private func isProofDue(_ look: Look, _ terms: Policy.Terms, _ world: some WatchedWorld) -> Bool
    {
        guard look.needsProof, world.staysOpen(terms.windows) else { return false }
        // One that ends without a word in the store is not repeated at once.
        return state.withLock { !$0.isStopping && abs(world.now - $0.provenAt) > 6 * 3600 }
    }

    /// A proof begins.
    package func proves(at now: Int64) { state.withLock { $0.provenAt = now } }

    func note(in world: some WatchedWorld, _ change: (inout Notes) -> Void) {
        let old = state.withLock { $0.notes }
        var new = old
        change(&new)
        guard new != old else { return }
        state.withLock { [new] in $0.notes = new }
        if let data = try? JSONEncoder().encode(new) { world.keep(notes: Array(data)) }
    }
}

extension HistoryReport {
    fileprivate var onlyLatest: HistoryReport {
        var report = self
        report.history.keepLatest()
        return report
    }
}
