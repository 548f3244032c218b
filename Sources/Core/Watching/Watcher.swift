import FoundationEssentials
import Synchronization

/// One cluster under `watch`: look, rule, apply what the ruling allows, and tell what has changed.
package final class Watcher: Sendable {
    /// What a round goes by.
    package struct Order: Sendable {
        package var policy: Policy
        /// Its digest, as `Author` has it.
        package var manifest: String

        package var approvals: [Approval]
        /// Why no more than repairs can be applied, as a sentence.
        package var handicap: String?

        package init(
            _ policy: Policy, manifest: String, approvals: [Approval],
            handicap: String? = nil
        ) {
            (self.policy, self.manifest) = (policy, manifest)
            (self.approvals, self.handicap) = (approvals, handicap)
        }
    }

    /// What outlives the process. Without it, something is told again, or asks for another approval.
    struct Notes: Equatable, Sendable, Codable {
        /// The answer that was told last.
        var told: String?
        /// The plan was empty after the apply that began then.
        var settledAt: Int64 = 0
        var grant: Grant?
        /// The manifest's digest, and when that was seen to change; 0: never.
        var manifest: String?
        var editedAt: Int64 = 0
    }

    private struct State {
        var notes = Notes()
        var sight: WatchSight
        var history: HistoryReport?
        /// Its own, of which it needs no server's word.
        var applies: [ApplyHistory.Entry] = []
        var logged: String?
        /// What its last apply came to, until that is told.
        var outcome: String?
        var provenAt: Int64 = 0
        var apply: WatchedApply?
        var isStopping = false
    }

    private let state: Mutex<State>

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

    /// Running steps end, and nothing new begins.
    package func stop() {
        state.withLock { state in
            state.isStopping = true
            state.apply?.stop()
        }
    }

    /// - Returns: whether a backup is to be proven now.
    package func round(_ order: Order, in world: some WatchedWorld) async -> Bool {
        note(in: world) { notes in
            if ![nil, order.manifest].contains(notes.manifest) { notes.editedAt = world.now }
            notes.manifest = order.manifest
        }
        do {
            let session = world.session
            var look = try await session.look(asking: [.applies])
            let terms = order.policy.terms(of: look.plan.cluster)
            let other =
                terms.answers == nil
                ? nil
                : await world.otherController(
                    look, for: order.handicap == nil ? order.policy.every * 3 : nil)
            var ruling = await rule(on: look, session, order, world)
            if ruling.part != nil, other == nil, look.transition != nil {
                look = try await session.lookAtRest(toAct: true) { _ in }
                ruling = await rule(on: look, session, order, world)
            }
            var isActing = other == nil && ruling.part != nil
            if isActing { isActing = await world.takeTurn() }
            if isActing {
                show(look, ruling, other, world)
                let failure = await apply(ruling, terms, world)
                look = try await session.look(asking: [.applies])
                ruling = await rule(on: look, session, order, world, anew: true)
                if let failure, ruling.part != nil {
                    ruling.sentence =
                        (ruling.state == .applying ? "" : ruling.sentence + " ")
                        + "This is tried again: \(failure)"
                    ruling.state = .failed
                }
            }
            if ruling.state == .applying {
                (ruling.state, ruling.sentence) = (.busy, "Its plan is next.")
            }
            show(look, ruling, other, world)
            await tell(in: world, isSilent: other != nil)
            return other == nil && terms.answers != nil && ruling.state != .busy
                && isProofDue(look, terms, world)
        } catch {
            let reason = error.lines(about: sight.cluster).joined(separator: " ")
            state.withLock { $0.sight.fail(reason, at: world.now) }
            await tell(in: world, isSilent: false)
            return false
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
                sentence: "Nothing is applied, as the history on \(node) could not be read.")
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
            isOpen: world.staysOpen(order.policy.terms(of: look.plan.cluster).windows)
        ) { try? session.aiming(at: $0, options: $1).plan(for: look) }
        let ruling = hearing.ruling
        if ruling.state == .matches {
            note(in: world) { notes in
                notes.grant = nil
                notes.settledAt = hearing.settledAt
            }
        }
        return ruling
    }

    /// - Returns: why it did not end well.
    private func apply(_ ruling: Ruling, _ terms: Policy.Terms, _ world: some WatchedWorld) async
        -> String?
    {
        guard let part = ruling.part, var author = try? world.author() else { return nil }
        author.actor = Hearing.actor + (ruling.grant.map { ", approved by \($0.who)" } ?? "")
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
            world.session.aiming(at: ruling.goal, options: ruling.options), for: user)
        let (effects, timed) = (
            engine.effects,
            part.plan.steps.filter { terms.needs(of: $0).contains(.window) }.map(\.action)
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
                    .answered, accepted: part.plan.hazards, patience: .zero, author: author))
        } catch {
            failure = error.lines(about: cluster).joined(separator: " ")
        }
        guard var record = user.record else { return failure }
        record.ending?.steps = []
        let end = record.ending?.outcome ?? ""
        if ruling.grant != nil, end == RunOutcome.completed.key {
            note(in: world) { $0.grant = nil }
        }
        state.withLock { state in
            state.applies =
                state.applies.suffix(9) + [ApplyHistory.Entry(record: record)]
            state.sight.applies[end, default: 0] += 1
            let ids = part.plan.steps.map(\.id.rawValue)
            let steps = ids.count > 3 ? "\(ids.count) steps" : ids.joined(separator: ", ")
            state.outcome =
                "Plan \(record.plan) (\(steps)): \(end)"
                + (record.ending?.reason.map { ", as \($0)." } ?? ".")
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

    // MARK: - Telling

    private func show(_ look: Look, _ ruling: Ruling, _ other: String?, _ world: some WatchedWorld)
    {
        state.withLock { $0.sight.show(look, ruling, other: other, at: world.now) }
    }

    /// Once for each answer, and again until somebody has heard it.
    private func tell(in world: some WatchedWorld, isSilent: Bool) async {
        let (sight, outcome, told, logged) = state.withLock {
            ($0.sight, $0.outcome, $0.notes.told, $0.logged)
        }
        guard sight.state != .busy || outcome != nil || sight.isDown else { return }
        let (answer, text) = (sight.answer, sight.text(after: outcome))
        if answer != logged || outcome != nil { world.log(text) }
        state.withLock { $0.logged = answer }
        // The elected one tells. Should this one follow it, it tells what is not well.
        if isSilent, outcome == nil { return note(in: world) { $0.told = nil } }
        guard outcome != nil || answer != told else { return }
        if outcome != nil || told != nil || !sight.isCalm {
            guard await world.notify(sight.json(text)) else { return }
        }
        state.withLock { $0.outcome = nil }
        note(in: world) { $0.told = answer }
    }

    private func note(in world: some WatchedWorld, _ change: (inout Notes) -> Void) {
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
