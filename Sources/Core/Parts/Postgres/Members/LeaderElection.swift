/// Whether Patroni can elect a leader once the leader lock is free, and what prevents it otherwise. The rule follows
/// `is_healthiest_node` in Patroni's ha.py.
///
/// Patroni's API shows only a part of the `/sync` key: the standbys whose member keys have not expired, but neither
/// the former leader nor the quorum. The rest is inferred, so the answer can be wrong for one loop of Patroni, and
/// while the key keeps a departed replica whose commits the others lack. It therefore decides what is waited for and
/// reported, and never who is promoted.
struct LeaderElection {
    enum Obstacle: Equatable {
        case paused
        case noEtcd
        /// No member both runs PostgreSQL and reaches etcd.
        case noMember
        /// Tags or a missing watchdog exclude every running member.
        case excluded
        /// In synchronous mode, no running member is known to have every confirmed commit.
        case noStandby
        /// In quorum mode, too few standbys respond to tell which one has every confirmed commit.
        case tooFewVoters(responding: Int, needed: Int)
        case tooFarBehind([MemberName: ByteCount], limit: ByteCount)
    }

    /// `nil` if an election can succeed, or if too little is known to rule that out.
    private(set) var obstacle: Obstacle?
    /// The member that holds the leader lock; `nil` if the lock is free, or if nobody could say.
    let lockHolder: MemberName?
    /// The running members that Patroni may promote.
    private(set) var candidates: [MemberName] = []
    /// The members that do not run, and whose return can make an election possible.
    private(set) var missing: [MemberName] = []

    private let health: ClusterHealth
    private let topology: Topology?
    private var observed: Observed { health.observed }
    private var configuration: JSONValue? { observed.configuration?.value }

    /// - Parameters:
    ///   - topology: adds the declared tags, and the members that have no container.
    ///   - leader: a member that is assumed to be gone.
    init(_ health: ClusterHealth, _ topology: Topology?, without leader: MemberName? = nil) {
        (self.health, self.topology) = (health, topology)
        lockHolder = health.lockHolder
        let members = Set(health.members.keys).union(topology?.members.map(\.name) ?? [])
            .union(health.listed).sorted().filter { $0 != leader }
        let running = members.filter { health[$0].serves }
        let connected = running.filter { health[$0].silence == nil }
        candidates = connected.filter(mayLead)
        missing = members.filter { !running.contains($0) && mayLead($0) }
        if health.isPaused {
            obstacle = .paused
        } else if !hasEtcd(connected) {
            obstacle = .noEtcd
        } else if connected.isEmpty {
            obstacle = .noMember
        } else {
            // Nobody is taken down in reliance on a member that could not be checked (S4).
            let hidden = leader == nil ? missing.filter(mayRunUnseen) : []
            obstacle =
                candidates.isEmpty && hidden.isEmpty
                ? .excluded : synchrony(hidden) ?? (hidden.isEmpty ? lag(without: leader) : nil)
        }
    }

    /// Whether members run that Patroni will not promote, and nothing that is under way changes that.
    var isDeadlocked: Bool {
        ![nil, .paused, .noEtcd, .noMember].contains(obstacle) && returning.isEmpty
    }

    /// Whether there will be no leader until something is started.
    var needsHelp: Bool { obstacle == .noEtcd || isDeadlocked }

    /// The missing members that are starting.
    var returning: [MemberName] {
        missing.filter {
            health[$0].isComing || health[$0].hasStarted(within: Member.grace, on: nil)
        }
    }

    private func mayLead(_ name: MemberName) -> Bool {
        !Rules.mayNotLead(observed, name) && !Rules.mayNotLead(topology?.tags(of: name) ?? [:])
            && health[name].answer?.lacksWatchdog != true
    }

    /// An external etcd may be closed to Matriarch, and only its members' views show that it works.
    private func hasEtcd(_ connected: [MemberName]) -> Bool {
        Rules.etcdMembers(observed) != nil
            || topology?.desired.hasClosedEtcd == true
                && connected.contains { observed.views[$0]?.value != nil }
    }

    /// A member that does not answer Matriarch may still answer the other members, while it renews its key in etcd.
    private func mayRunUnseen(_ name: MemberName) -> Bool {
        let member = health[name]
        let isUnseen = topology?.member(name).map { observed.nodes[$0.node]?.value == nil } ?? false
        return name != lockHolder && member.answer == nil && (member.isSilent || isUnseen)
            && health.listed.contains(name)
    }

    // MARK: - Synchronous replication

    private mutating func synchrony(_ hidden: [MemberName]) -> Obstacle? {
        let mode = Rules.synchronousStandbys(configuration)
        // The former leader has every commit, and needs no votes.
        guard mode > 0, !(candidates + hidden).contains(where: mayHaveLed) else { return nil }
        let standbys = (candidates + hidden).filter(isStandby)
        // While the lock is held, the members that failed together with the leader are still listed.
        let absent = missing.filter {
            !hidden.contains($0)
                && ($0 == lockHolder || isStandby($0)
                    || lockHolder == nil
                        && !Rules.isNeverSynchronous(topology?.tags(of: $0) ?? [:]))
        }
        if !absent.isEmpty { missing = absent }
        guard !standbys.isEmpty else { return .noStandby }
        guard mode == .max else {
            candidates = candidates.filter(isStandby)
            return nil
        }
        // Each commit is on `synchronous_node_count` of the voters, so fewer than that many may be absent.
        let voters =
            standbys.count + absent.count { $0 != lockHolder }
            - (lockHolder == nil && !absent.isEmpty ? 1 : 0)
        let needed = voters - Rules.confirmingStandbys(configuration) + 1
        return standbys.count < needed
            ? .tooFewVoters(responding: standbys.count, needed: needed) : nil
    }

    private func isStandby(_ name: MemberName) -> Bool {
        let roles: [MemberRole] = [.syncStandby, .quorumStandby]
        if let answer = health[name].answer, answer.isSyncStandby || roles.contains(answer.role) {
            return true
        }
        return observed.views.values.compactMap(\.value).flatMap(\.members).contains {
            $0.name == name && roles.contains($0.role)
        }
    }

    /// A former leader that runs takes a free lock within one loop. So it can be among the running members only just
    /// after its own start or etcd's. That also covers an etcd without a `/sync` key, where any member may lead.
    private func mayHaveLed(_ name: MemberName) -> Bool {
        if let lockHolder { return name == lockHolder }
        guard !isStandby(name) else { return false }
        let window = Duration.seconds(observed.turn + 20)
        let isEtcdNew = (topology?.desired.etcd.members ?? []).contains {
            observed.container($0.address)?.hasStarted(
                within: window, by: observed.nodes[$0.node]?.value?.clock) == true
        }
        return isEtcdNew || health[name].hasStarted(within: window, on: nil)
            || health[name].answer?.uptime.map { $0 < window.wholeSeconds } == true
    }

    // MARK: - Lag

    private func lag(without leader: MemberName?) -> Obstacle? {
        // A leader that still runs may be about to send the missing WAL.
        guard configuration != nil, lockHolder == leader else { return nil }
        let limit = observed.maximumLagOnFailover
        var lags: [MemberName: ByteCount] = [:]
        for name in candidates {
            if let lag = observed.listedLag(of: name), lag > limit { lags[name] = lag }
        }
        return lags.count == candidates.count ? .tooFarBehind(lags, limit: limit) : nil
    }
}

extension LeaderElection.Obstacle {
    /// The obstacle as a clause.
    var text: String {
        switch self {
        case .paused: "Patroni is paused"
        case .noEtcd: "etcd has no quorum"
        case .noMember: "no replica is running and connected to etcd"
        case .excluded: "tags or a missing watchdog exclude every running replica from promotion"
        case .noStandby: "no running replica is a synchronous standby"
        case .tooFewVoters(let responding, let needed):
            "quorum commit needs \(needed) synchronous standbys to tell which one has every commit,"
                + " but only \(responding) \(responding == 1 ? "is" : "are") running"
        case .tooFarBehind(let lags, let limit):
            "the replicas are too far behind to be promoted ("
                + lags.sorted { $0.key < $1.key }.map { "\($0.key) by \($0.value.rounded)" }
                .joined(separator: ", ") + "; maximum_lag_on_failover is \(limit.rounded))"
        }
    }
}

extension ClusterHealth {
    /// The member that holds the leader lock, by its own answer or else by the members' views.
    var lockHolder: MemberName? {
        let named = Set(observed.views.values.compactMap(\.value).flatMap(\.leaders))
        return leader ?? (leaders.isEmpty && named.count == 1 ? named.first : nil)
    }

    /// The member whose Patroni keeps the leader lock although its PostgreSQL serves nobody. After a crash, Patroni
    /// may report it as a replica until PostgreSQL runs again.
    var stuckLeader: MemberName? {
        lockHolder.flatMap { name in
            let member = self[name]
            // The views can be older than the member's own answer.
            return (name == leader || member.answer?.isClusterUnlocked == false)
                && (!member.serves || member.activity?.hang != nil)
                ? name : nil
        }
    }

    /// Whether there is a primary that serves, and has the standbys that its commits need.
    var acceptsWrites: Bool { primary != nil && stuckLeader == nil && whyWritesWait == nil }
}

extension Observed {
    /// The member that still leads although its Patroni does not answer: the other members' views give it the lock,
    /// none calls the lock free, and its own PostgreSQL is a primary. It is never `leader`, so no guard relies on it.
    var silentLeader: MemberName? {
        guard leaders.isEmpty else { return nil }
        let witnesses = members.compactMapValues(\.value)
        let named = Set(witnesses.keys.compactMap { views[$0]?.value }.flatMap(\.leaders))
        guard named.count == 1, let name = named.first, witnesses[name] == nil,
            !witnesses.values.contains(where: { $0.isClusterUnlocked == true }),
            activity?[name]?.value?.isPrimary == true
        else { return nil }
        return name
    }

    /// Patroni promotes no replica that lacks more WAL than this.
    var maximumLagOnFailover: ByteCount {
        ByteCount(configuration?.value?["maximum_lag_on_failover"]?.integer ?? 1 << 20)
    }

    /// The seconds after its last renewal at which the leader lock expires. Patroni accepts no less than 20.
    var ttl: Int64 { max(configuration?.value?["ttl"]?.integer ?? 30, 20) }

    /// A member's lag according to its own `GET /cluster` (S14).
    func listedLag(of name: MemberName) -> ByteCount? {
        guard
            case .known(let lag)? = views[name]?.value?.members.first(where: { $0.name == name })?
                .lag
        else { return nil }
        return lag
    }
}

extension PatroniMember {
    /// Seconds since its PostgreSQL started; `nil` if Patroni does not say.
    var uptime: Int64? {
        // Patroni writes a blank between date and time.
        guard let now = answeredAt, let text = startedAt,
            let started = Moments.seconds(of: text.replacing(" ", with: "T", maxReplacements: 1))
        else { return nil }
        return now.distance(since: started)
    }
}

extension Situation {
    var election: LeaderElection { LeaderElection(health, topology) }

    /// What to do about `Observed.silentLeader`. One observation cannot tell a Patroni that hangs, and whose lock
    /// will expire, from one that has lost only its API.
    var silentLeaderRemedy: String? {
        observed.silentLeader.flatMap { live[$0] }.map {
            "if this lasts longer than \(observed.ttl) seconds, Patroni is still renewing the lock, and"
                + " there will be no failover. In that case, run on \($0.node):"
                + " \(desired.compose("restart", $0.name))"
        }
    }
}

extension Rules {
    var election: LeaderElection { LeaderElection(health, topology) }
}
