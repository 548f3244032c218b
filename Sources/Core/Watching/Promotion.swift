import Synchronization

/// A policy's `after`: a cluster's changes wait until another cluster has run the same commit and stayed healthy.
package struct Promotion: Equatable, Sendable {
    /// The cluster that goes first.
    package var predecessor: ClusterName
    /// How long the predecessor has to be healthy after its last change.
    var soak = Duration.seconds(300)

    static let keys = [Key("after", .name), Key("soak", .duration)]

    init?(_ view: View) {
        guard let name = view["after"].text else { return nil }
        predecessor = ClusterName(name)
        soak = view["soak"].duration ?? soak
    }

    /// What a controller last saw of a cluster, for the clusters that wait for it.
    package struct Evidence: Equatable, Sendable {
        /// The `Watcher.Order.revision` of the round.
        var revision: String
        var seenAt: Int64
        /// Since when every round has found the cluster healthy and without drift; `nil`: the last round did not.
        var calmSince: Int64?
        /// What the last round found instead, as a clause that follows the cluster's name.
        var trouble: String?
    }

    /// After this many seconds without a round, nothing is known about the time in between.
    static func longestGap(_ every: Duration) -> Int64 { 2 * every.wholeSeconds + 60 }

    /// Why changes have to wait, as a clause; `nil`: they may be applied.
    /// - Parameter every: the interval between rounds.
    func hold(_ evidence: Evidence?, revision: String, every: Duration, now: Int64) -> String? {
        guard let evidence else { return "this controller has not checked \(predecessor) yet" }
        guard evidence.revision == revision else {
            return "\(predecessor) has not been checked with this commit yet"
        }
        if let trouble = evidence.trouble { return "\(predecessor) \(trouble)" }
        guard abs(now - evidence.seenAt) <= Self.longestGap(every) else {
            return "the last check of \(predecessor) is too old"
        }
        guard let since = evidence.calmSince, evidence.seenAt - since >= soak.wholeSeconds else {
            return "\(predecessor) has not been healthy for \(soak.text) since its last change"
        }
        return nil
    }
}

extension Watcher {
    /// `nil` before the first round.
    package var evidence: Promotion.Evidence? { state.withLock { $0.evidence } }

    /// Records the state that is shown now. Any state but a calm one restarts the soak time.
    func recordEvidence(for order: Order, in world: some WatchedWorld) {
        let (sight, now) = (sight, world.now)
        guard order.policy.promotions.values.contains(where: { $0.predecessor == sight.cluster })
        else { return }
        let trouble: String? =
            if sight.level != nil {
                "has a problem that matriarch status reports"
            } else if sight.state != .matches {
                "has not applied this commit"
            } else {
                // A plan without secrets is empty although a new password is not in force.
                order.handicap == nil ? nil : "could not be compared with this commit"
            }
        note(in: world) { notes in
            let isContinuous = notes.calmAt.map {
                (0...Promotion.longestGap(order.policy.every)).contains(now - $0)
            }
            notes.calmSince =
                trouble != nil ? nil : isContinuous == true ? notes.calmSince ?? now : now
            notes.calmAt = trouble == nil ? now : nil
        }
        state.withLock {
            $0.evidence = Promotion.Evidence(
                revision: order.revision, seenAt: now, calmSince: $0.notes.calmSince,
                trouble: trouble)
        }
    }
}
