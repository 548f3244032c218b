/// What an apply is told to do, and by whom.
package struct ApplyRequest: Sendable {
    /// What stands behind the plan that was shown.
    package enum Agreement: Sendable {
        /// It was reviewed by itself before: that plan is applied, or nothing (S8).
        case reviewed
        /// A person said yes to it: that plan is applied, or nothing.
        case answered
        /// Nobody looks: whatever the manifest asks for under the lock is applied. Where another apply had the
        /// lock first, nothing but what is left of the plan that was shown.
        case unattended
    }

    package var agreement: Agreement
    package var accepted: Set<Hazard>
    /// How long to wait while somebody else has the lock.
    package var patience: Duration
    package var author: Author

    package init(
        _ agreement: Agreement, accepted: Set<Hazard>, patience: Duration, author: Author
    ) {
        self.agreement = agreement
        self.accepted = accepted
        self.patience = patience
        self.author = author
    }

    /// Whether what is planned under the lock may differ so from what was shown.
    func allows(_ differences: [PlanComparison.Difference], hasWaited: Bool) -> Bool {
        differences.isEmpty
            || agreement == .unattended && (!hasWaited || differences.onlyLeaveOut)
    }
}

/// What is told of an apply, from the first look on.
package enum ApplyEvent: Sendable {
    /// What would be done, before anybody agrees to it.
    case planned(Look)
    /// This did all of a reviewed plan before, and nothing is left of it.
    case wasApplied(ApplyRecord)
    /// It looks again until the cluster is at rest: this still moves.
    case settling(String)
    /// Somebody else has the lock.
    case waitingForLock(LockWait)
    /// The servers changed since the plan was shown; this one is applied instead.
    case planChanged(Look)
    /// The steps of this plan are next. Until `ended`, requests to stop go to the run.
    case begins(Look)
    case event(Event)
    /// The run is over. The record is what the servers were given; `nil`: nothing was begun.
    case ended(Report, ApplyRecord? = nil)
    /// The history on a node could not be written. That is no failure of the apply.
    case notRecorded(NodeName)
    /// Somebody else did it meanwhile.
    case nothingWasLeft(Look)
    /// Every step is done; the look afterwards shows what is left (S11: nothing).
    case completed(Look)
}
