/// Who wants something of a cluster: a person, a pipeline, or a controller with a policy.
package protocol OperationUser: Sendable {
    /// Brings an element for each request to stop, as `Driver.drive` has it.
    var interrupts: AsyncStream<Void> { get }
    /// In order, but for `notRecorded`.
    func tell(_ news: ApplyEvent)
    /// Asked of a plan that was told, and that nothing is in the way of.
    /// - Returns: `nil`: it was only to be seen.
    func consent(to look: Look) async throws -> ApplyRequest?
}

/// One operation: look, show, check, ask, apply, tell.
extension Engine {
    /// - Parameter accepted: hazards that need no further word.
    /// - Throws: also where the cluster is not as wanted afterwards.
    package func run(accepting accepted: Set<Hazard>) async throws {
        let shown = try await look()
        user.tell(.planned(shown))
        try shown.checkConsent(accepted)
        try await apply(shown)
    }

    /// The cluster at rest.
    package func look() async throws(Refusal) -> Look {
        try await session.lookAtRest(toAct: true) { user.tell(.settling($0)) }
    }

    /// Whether it is what was agreed to elsewhere: that plan is applied, or nothing (S8). A job that runs again
    /// finds that all of it was done.
    /// - Parameter manifest: its digest, as `Author` has it.
    package func review(
        _ look: Look, against reviewed: ReviewedPlan, by manifest: String
    ) async throws(Refusal) {
        do throws(Refusal) {
            try look.check(against: reviewed)
        } catch {
            guard look.plan.isEmpty, look.unseen.isEmpty,
                let earlier = await history().apply(of: reviewed, by: manifest)
            else { throw error }
            user.tell(.wasApplied(earlier))
        }
    }

    /// Asks, and does what was agreed to.
    package func apply(_ shown: Look) async throws {
        guard !shown.plan.isEmpty else {
            await updateReferences(after: shown)
            return try rest(shown)
        }
        guard let order = try await user.consent(to: shown) else { return }
        try await apply(shown, order)
    }

    /// Like `apply`, after the other site's plan has run. That plan may have ended an outage that this site's empty
    /// plan still reports.
    package func applyAfterOtherSite(_ shown: Look) async throws {
        guard shown.plan.isEmpty, (try? checkAllIsWell(shown)) == nil else {
            return try await apply(shown)
        }
        let last = try await lookUntilWell(for: Transition.patience(shown.observed))
        user.tell(.completed(last.omittingNotes(of: [shown])))
        guard last.plan.isEmpty else { throw Refusal.remains(session.goal) }
        try await apply(last)
    }

    /// Where nothing is to do.
    func rest(_ look: Look) throws(Refusal) {
        user.tell(.ended(.nothingToDo))
        try checkAllIsWell(look)
    }

    /// Another goal says nothing of the rest of the cluster.
    func checkAllIsWell(_ look: Look) throws(Refusal) {
        if session.goal.policy.appliesManifest { try look.checkAllIsWell() }
    }
}
