/// Replaces a leader that keeps the leader lock although it serves nobody, and so cannot take part in a switchover.
///
/// Its container is killed, and Patroni holds its ordinary election once the lock has expired. That is the same as the
/// loss of the leader's server, so S19 applies: there are never two primaries, and a synchronous mode loses no commit.
struct LeaderReplacement: Stage {
    let draft: Draft

    /// - Parameter successor: the member that the operator has asked for.
    func replace(_ leader: MemberName, with successor: MemberName? = nil) {
        guard let member = GoalStage(draft).member(leader),
            let container = situation.observed.container(member.address)
        else {
            _ = RolloutStage(draft).isEverythingSeen([leader])
            return
        }
        let health = situation.health
        let election = LeaderElection(health, situation.topology, without: leader)
        let trouble = health[leader].whyItServesNobody
        if let obstacle = election.obstacle {
            return draft.block(
                code: .noSwitchoverCandidate, leader, seen: "it \(trouble), and \(obstacle.text)",
                expected: "a replica that Patroni can promote",
                remedy: "Repair a replica, or see what a promotion would lose: matriarch recover"
                    + " --dry-run.")
        }
        let choice = election.candidates.map(\.rawValue).joined(separator: " or ")
        if let successor, election.candidates != [successor] {
            return draft.block(
                code: .candidateNotEligible, successor,
                seen: "\(leader) \(trouble), so Patroni chooses its successor: \(choice)",
                expected: "a leader that can hand over to this member",
                remedy: "Run matriarch switchover without --to.")
        }
        let losesCommits = health.hasUnconfirmedCommits(in: situation.desired)
        let killed = draft.add(
            "kill:\(leader)", .task(KillLeader(member: leader)),
            because: [
                .broken("it \(trouble)"),
                .topology(
                    "Patroni promotes \(choice) when the leader lock expires, within \(situation.observed.ttl) s"
                ),
            ] + (losesCommits ? [.topology("commits that no replica has received are lost")] : []),
            after: [], while: .servesNobody(acceptsLoss: losesCommits),
            guards: [.containerIs(member.address, id: container.id)], done: .leaderReplaced(leader),
            disruption: losesCommits ? .dataLoss : .none, hazards: [.outage])
        // PostgreSQL cannot start on a full disk.
        guard !situation.hasFullDisk(leader) else { return }
        draft.add(
            "start:\(leader)", .member(.start, member),
            because: [.topology("it rejoins as a replica")], after: [killed],
            guards: [.notLeading(leader)], done: .memberHealthy(leader, maxLag: situation.maxLag))
    }
}

/// Kills a member's container without waiting for PostgreSQL to shut down.
struct KillLeader: Action.Task {
    var member: MemberName

    var json: JSONValue { .term("database", verb: "kill_leader", member: member) }

    func traits(in topology: Topology) -> Traits {
        var traits = Traits(
            .change, member.service, on: topology.member(member)?.node, "kill the leader")
        traits.takesDown = .postgres(member)
        traits.repetition = .never
        return traits
    }

    /// Docker reports a failure after ten seconds if a killed process is stuck on its disk. Such a process never runs
    /// again, so the command ends sooner, and the election shows the outcome.
    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let command = try Command.stopContainer(
            place.container.id, restarting: false, service: member.service, grace: .zero,
            limit: .seconds(9))
        return [.command(command, on: place.node)]
    }
}

extension Rules {
    /// The exception to S2: the leader still serves nobody, and Patroni can promote a replica.
    func leaderReplaceable(_ name: MemberName, acceptsLoss: Bool) -> Verdict {
        if health.leaders.count > 1 || health.isPaused || health.isFailsafeActive {
            return .refused(health.unsettled ?? "the cluster is not in a stable state")
        }
        guard health.stuckLeader == name else {
            return .refused(
                health.lockHolder == name
                    ? "\(name) is no longer known to be stuck; check matriarch status"
                    : "\(name) no longer holds the leader lock; check matriarch status")
        }
        guard acceptsLoss || !health.hasUnconfirmedCommits(in: topology.desired) else {
            return .refused("replication is no longer synchronous, so commits could be lost")
        }
        return LeaderElection(health, topology, without: name).obstacle.map {
            .failing($0.text, patience: .seconds(15))
        } ?? .holds
    }
}

extension Member {
    /// What is wrong with `ClusterHealth.stuckLeader`, to follow its name.
    var whyItServesNobody: String {
        switch activity?.hang {
        case .login? where serves: "is the leader, but PostgreSQL does not answer new connections"
        case .wal? where serves: "is the leader, but its WAL is not reaching the disk"
        default: "is the leader, but PostgreSQL \((answer?.state ?? .unknown).phrase)"
        }
    }
}

extension Look {
    /// The member that `switchover` replaces.
    package func leaderToReplace() throws(UnknownName) -> MemberName {
        if let stuck = health.stuckLeader { return stuck }
        return try present()
    }
}
