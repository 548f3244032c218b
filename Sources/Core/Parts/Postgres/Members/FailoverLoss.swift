extension Look {
    /// The check of `verify` that says what a failover can lose at this moment; `nil` for a single member. The
    /// replication mode is the user's choice, so no mode fails it.
    var failoverLossCheck: Promise? {
        guard topology.members.count > 1, !observed.isStandby else { return nil }
        let name = "what a failover can lose"
        guard let configuration = observed.configuration?.value, let leader = health.leading?.answer
        else {
            return Promise(
                code: .checkFailoverLoss, name, .unknown, "the leader could not be queried")
        }
        let standbys = topology.members.map(\.name.rawValue).filter {
            ["sync", "quorum"].contains(leader.replication[$0]?.syncState)
        }
        let text: String
        if Rules.synchronousStandbys(configuration) == 0 {
            text =
                "the most recent commits, because replication is asynchronous. To prevent that, set postgres.synchronous: true"
        } else if let reason = leaderStatistics.reason {
            return Promise(code: .checkFailoverLoss, name, .unknown, reason)
        } else if let reason = health.unconfirmedCommits(in: topology.desired) {
            text = "the most recent commits, because \(reason)"
        } else if !standbys.isEmpty {
            text =
                "no confirmed commit, because commits wait for \(standbys.joined(separator: " or "))"
        } else if StrictMode.isOn(configuration) {
            text = "no confirmed commit, because commits wait until a replica is back"
        } else {
            text =
                "there is no synchronous standby, so new commits exist only on the leader, and Patroni promotes no replica"
        }
        return Promise(code: .checkFailoverLoss, name, .holds, text)
    }
}

extension ClusterHealth {
    /// The members whose PostgreSQL is a primary beside another one, although their Patroni does not answer. Nothing
    /// demotes such a member when its leader lock expires.
    var unmanagedPrimaries: [MemberName] {
        let silent = members.values.filter { $0.answer == nil && $0.activity?.isPrimary == true }
        return silent.count + leaders.count > 1 ? silent.map(\.name).sorted() : []
    }
}

extension Situation {
    /// Why restarting this member's container discards confirmed commits; `nil` if it does not.
    func lossByRestart(of member: MemberName) -> Cause? {
        // In synchronous mode, a replaced leader has no standby, so it has confirmed no commit since.
        guard health.unmanagedPrimaries.contains(member),
            Rules.synchronousStandbys(observed.configuration?.value) == 0
        else { return nil }
        return .topology(
            "it still accepts writes as a second primary, and Patroni will discard them; matriarch recover preserves them"
        )
    }
}

extension Concerns {
    /// Reports for a day that Patroni rewound a member, which is the only trace of commits that a failover lost.
    func rewoundMembers() {
        // A configuration that could not be read is not an asynchronous one.
        let configuration =
            observed.configuration?.value ?? situation.desired.postgres.configuration
        let isSynchronous = Rules.synchronousStandbys(configuration) > 0
        for member in situation.topology.members.map(\.name) {
            guard let age = health[member].activity?.rewound, age < 86_400,
                !observed.isRewindOfFailoverTest(member, age: Int64(age))
            else { continue }
            tell(
                code: .memberRewound, .rewind, .warning, of: .member(member.service),
                "\(member) was rewound \(Duration.rounded(seconds: age)) ago to follow a new leader, which"
                    + " discarded the WAL that only \(member) had",
                remedy: observed.isStandby
                    ? "check the primary site for lost writes, unless it was restored in place"
                    : isSynchronous
                        ? "check for lost writes unless a synchronous standby was promoted"
                        : "check whether the application's last writes before the failover exist. To prevent"
                            + " their loss, set postgres.synchronous: true")
        }
    }
}
