/// Where nobody leads: what may be taken down to get a leader back.
extension Rules {
    /// Patroni elects a leader within seconds once the lock is free, which the views tell.
    private static let electionTime = Duration.seconds(20)

    /// S1, S2: with a leader as any repair; without one the member must stand still, and nobody may
    /// name a leader that we cannot hear.
    func canBeSpared(_ name: MemberName, maxLag: ByteCount) -> Verdict {
        if health.unsettled == nil, health.leader == name {
            return .unneeded("\(name) is the leader and is working again", patience: .zero)
        }
        guard health.leaders.isEmpty, !health.isPaused, !health.isFailsafeActive else {
            let rules: [Guard] = [
                .notLeading(name), .clusterSettled, .brokenOrOthersStreaming(name, maxLag: maxLag),
            ]
            return rules.lazy.map(check).first { $0 != .holds } ?? .holds
        }
        if let wait = namedLeader { return wait }
        let member = health[name]
        guard member.standsStill else {
            return .wait("there is no leader, but \(name) is running and may become the leader")
        }
        if member.isSilent, observed.members.count > 1 {
            if observed.views.values.allSatisfy({ $0.value == nil }) {
                return .wait(
                    "no member is responding, so \(name) may be the leader. Check that"
                        + " Patroni's ports are reachable, and restart any member that hangs"
                        + " (docker compose restart)")
            }
            // Its clients still read there, and it may become the leader.
            if member.activity?.isKnown == true {
                return .failing(
                    "there is no leader, but \(name) may become the leader: its PostgreSQL"
                        + " is running, although its Patroni is not responding. Check that"
                        + " Patroni's port is reachable. If Patroni hangs, run on that"
                        + " server: "
                        + topology.desired.compose("restart", name), patience: .seconds(120))
            }
        }
        if member.recovery == .none, election.isDeadlocked { return .holds }
        return .mustLast("there is no leader; waiting for an election", after: Self.electionTime)
    }

    /// A leader that we cannot hear, and that somebody's view still has.
    private var namedLeader: Verdict? {
        for (name, view) in observed.views.sorted(by: { $0.key < $1.key }) {
            guard let leader = view.value?.leaders.first else { continue }
            return .wait(
                "\(name) still lists \(leader) as the leader, but \(leader) does not report itself as the leader"
            )
        }
        return nil
    }

    /// One that reaches etcd again leads soon, or follows who does.
    func outOfTouch(_ name: MemberName) -> Verdict {
        if let trouble = health.unsettled,
            health.leaders.count > 1 || health.isPaused || health.isFailsafeActive
        {
            return .refused(trouble)
        }
        let member = health[name]
        guard member.answer != nil, member.silence == nil else {
            return health.leaders.contains(name)
                ? .wait("\(name) is the leader")
                : .mustLast("\(name) may reconnect to etcd by itself", after: Self.electionTime)
        }
        return health.leader == nil
            ? .wait("there is no leader, but \(name) can reach etcd and may become the leader")
            : .unneeded("\(name) has reconnected to etcd", patience: .zero)
    }

    var settledOrDown: Verdict {
        guard settled != .holds, health.leaders.isEmpty, !health.isPaused,
            !health.isFailsafeActive
        else { return settled }
        guard observed.views.values.contains(where: { $0.value != nil }) else {
            return .wait("no member's view of the cluster could be read, so there may be a leader")
        }
        if let wait = namedLeader { return wait }
        let able = health.members.values.filter { !$0.standsStill }.map(\.name)
        if let member = able.min() {
            return .wait("there is no leader, but \(member) is running and may become the leader")
        }
        return .mustLast("there is no leader; waiting for an election", after: Self.electionTime)
    }
}
