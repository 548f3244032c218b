import Synchronization

/// Looks until the cluster is at rest, as far as that comes by itself: after a killed apply or a
/// failover, members start and an election goes on for some seconds.
package final class Settling: Sendable {
    /// How long it waited, in all looks together.
    private let spent: Mutex<Duration>

    package init() { spent = Mutex(.zero) }

    /// - Parameters:
    ///   - desired: the manifest, which also names the members that have no container.
    ///   - awaitsSwitch: also wait for a switch of sites, which a forced promotion or a repair must not.
    ///   - waiting: told what is waited for, each time that it changes.
    ///   - observe: one whole look.
    ///   - isUrgent: whether something better than waiting can be done.
    package func look(
        at desired: Desired? = nil, awaitsSwitch: Bool = false, time: any Timekeeper,
        waiting: @Sendable (String) -> Void,
        observe: @Sendable () async -> Observed, isUrgent: (Observed) -> Bool = { _ in false }
    ) async -> Observed {
        var told: String?
        let start = time.now
        while true {
            let began = time.now
            let observed = await observe()
            let topology =
                observed.leaders.isEmpty || desired?.otherSite != nil
                ? desired.map { Topology(placing: $0, asSeenIn: observed) } : nil
            // A switch of sites takes longer than an election, so it has its own limit.
            let switching =
                awaitsSwitch && began - start < Rules.timeToFollow
                ? topology.flatMap {
                    Rules(topology: $0, health: ClusterHealth(observed)).switchInProgress
                } : nil
            let isPatient = spent.withLock { $0 } < Transition.patience(observed)
            let motion =
                switching ?? (isPatient ? Transition.seen(in: observed, of: topology) : nil)
            guard let motion, !Task.isCancelled, !isUrgent(observed) else { return observed }
            if motion != told { waiting(motion) }
            told = motion
            // A start or an election takes seconds: a second look at once would see the same, and a
            // later one would keep people waiting.
            await time.sleep(for: .milliseconds(500))
            let turn = time.now - began
            if switching == nil { spent.withLock { $0 += turn } }
        }
    }
}
