/// What passes by itself within seconds: a start, a stop, an election. A plan that is made in the
/// middle of it asks for repairs that nobody needs a moment later, or for none at all.
package enum Transition {
    /// In a line, for people; `nil` when the cluster is at rest, or when nobody could say so.
    package static func seen(in observed: Observed, of topology: Topology? = nil) -> String? {
        let health = ClusterHealth(observed)
        // In a pause Patroni starts nothing, and elects nobody.
        guard !health.isPaused else { return nil }
        if health.isFailsafeActive,
            health.leaders.isEmpty || Rules.etcdMembers(observed) != nil
        {
            return "Patroni's failsafe mode has not ended yet"
        }
        var members = members(health)
        if awaitsElection(health, topology), let reason = health.unsettled {
            members.append(reason)
        }
        let moving = members.isEmpty ? lost(health) : members
        return moving.isEmpty ? nil : moving.joined(separator: "; ")
    }

    private static func members(_ health: ClusterHealth) -> [String] {
        health.members.sorted { $0.key < $1.key }.compactMap { name, member in
            switch member.state {
            case .notStreaming(let reason, let state):
                // A clone, a replay of a log may take hours: they are not waited for. Whoever streams on another
                // timeline than a new leader's is about to follow it.
                [.starting, .restarting, .stopping, .streaming].contains(state)
                    || member.seeksStream && leaderIsNew(health)
                    ? "\(name) \(reason)" : nil
            case .unreachable:
                member.hasStarted(within: opening, on: nil) ? "\(name) has just started" : nil
            case .leads, .streams, .replays, .unseen: nil
            }
        }
    }

    /// A way in looks for the leader several times a second. Where it does not find it by then, something
    /// is between them.
    private static func lost(_ health: ClusterHealth) -> [String] {
        guard let leader = health.primary else { return [] }
        return Components.known.compactMap { $0 as? any Component.Type }.flatMap { kind in
            (health.observed.components[kind.service] ?? [:]).sorted { $0.key < $1.key }
                .filter { $0.value.value.map { kind.seeks(leader, $0) } ?? false }
                .map { "\(kind.title) on \($0.key) has not found \(leader) yet" }
        }
    }

    /// Whether a replica runs and does not stream from a leader that serves. After a reboot it first
    /// replays its own log, which may take hours: a second look tells that from one that stands still.
    package static func mayReplay(_ observed: Observed) -> Bool {
        let health = ClusterHealth(observed)
        guard health.leader != nil, health.unsettled == nil else { return false }
        return health.members.values.contains(where: \.runsAlone)
    }

    /// How long a log that is replayed may seem to stand still.
    package static let pauseInReplay = Duration.seconds(1)

    /// How long an election may take: until the leader's key runs out (`ttl`, 30 s by default), then for as
    /// long as replicas hold back that still get data (`primary_race_backoff`), and some seconds. HAProxy
    /// alone needs less.
    package static func patience(_ observed: Observed) -> Duration {
        let health = ClusterHealth(observed)
        if members(health).isEmpty, !lost(health).isEmpty { return .seconds(5) }
        let settings = observed.configuration?.value
        let backoff = max(settings?["primary_race_backoff"]?.integer ?? 0, 0)
        return .seconds(min(observed.ttl, 120) + min(backoff, 120) + 5)
    }

    /// Replicas look for a leader whose Postgres was gone every five seconds
    /// (`wal_retrieve_retry_interval`).
    private static func leaderIsNew(_ health: ClusterHealth) -> Bool {
        health.leading?.answer?.uptime.map { (0..<15).contains($0) } ?? false
    }

    /// Patroni's port is open within seconds of its container's start. A member that does not answer
    /// for longer is not waited for: the plan says what it needs.
    private static let opening = Duration.seconds(30)

    /// Each observation takes long while a server is unreachable, so nothing is waited for then.
    private static func awaitsElection(_ health: ClusterHealth, _ topology: Topology?) -> Bool {
        health.leaders.isEmpty && health.observed.nodes.values.allSatisfy { $0.value != nil }
            && LeaderElection(health, topology).obstacle == nil
    }
}

extension Look {
    /// Whether a replica has lost its stream again since a step saw it healthy. It tries the archive and pauses before
    /// it reconnects.
    func awaitsStream(after conditions: [Condition]) -> Bool {
        conditions.contains { condition in
            switch condition {
            case .memberHealthy(let name, _), .streaming(let name, _),
                .noPendingRestart(let name, _),
                .restarted(let name, _, _):
                health[name].seeksStream
            default: false
            }
        }
    }
}

extension Member {
    /// It runs, and does not stream.
    fileprivate var runsAlone: Bool {
        if case .notStreaming(_, .running) = state { true } else { false }
    }
}
