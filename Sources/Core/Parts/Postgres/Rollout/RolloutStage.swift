/// Members that run: repairs, the rolling update with the leader last, removals.
struct RolloutStage: Stage {
    let draft: Draft
    var leader: MemberName? { draft.leader }
    var maxLag: ByteCount { situation.maxLag }

    /// Healthy members that differ: replicas one at a time, then a switchover, then the old leader.
    func update() {
        let changed = situation.topology.members.compactMap { member -> Change? in
            guard situation.health.isSound(member.name),
                case .recreation(let causes) = draft.standings[member.name]?.need
            else { return nil }
            return Change(member: member, causes: causes)
        }
        let leaderGoes = leader.map { situation.leaving.contains($0) } ?? false
        guard !changed.isEmpty || leaderGoes else { return }
        guard isEverythingSeen(changed.map(\.name)) else { return }
        if leader == nil {
            draft.block(
                code: .noLeader, situation.desired.name,
                seen: situation.health.unsettled ?? "there is no leader",
                expected: "one leader before healthy members are recreated",
                remedy: "Wait for Patroni to elect a leader, then try again.")
            return
        }
        let change = changed.first { $0.name == leader }
        let replicas = changed.filter { $0.name != leader }.sorted(by: goesBefore)
        // Whoever is synchronous when it restarts hands that to another: so the last one can't take over.
        let last = situation.topology.members.count > 2 ? replicas.last?.name : nil
        let clearsTheWay = (change != nil || leaderGoes) && synchronousStandbyMayLeave
        draft.checkUpdatedReplica()
        for replica in replicas {
            if clearsTheWay, replica.name == last { clearTheWay(leaderGoes) }
            takeDown(replica.member, to: .recreate, because: replica.causes)
            ReloadStage(draft).tellOfMoves()
            draft.checkUpdatedReplica()
        }
        guard let old = leader, change != nil || leaderGoes else { return }
        if clearsTheWay { clearTheWay(leaderGoes) }
        guard let successor = plannedSuccessor(besides: old, restartedLast: last) else {
            return updateAlone(old, change)
        }
        ReloadStage(draft).plan(keeping: situation.leaving)
        switchover(
            from: old, to: successor, or: alternatives(to: successor),
            because: [
                .topology(
                    change == nil
                        ? "\(old) is the leader and will be removed"
                        : "\(old) is the leader and must be recreated")
            ])
        guard let change else { return }
        takeDown(change.member, to: .recreate, because: change.causes)
        ReloadStage(draft).tellOfMoves()
    }

    /// Those that leave go before the lead is handed over.
    private func clearTheWay(_ leaderGoes: Bool) {
        // HAProxy forgets them first, and may not forget who leads.
        if !leaderGoes { ReloadStage(draft).plan() }
        removeHealthy()
    }

    private struct Change {
        var member: PlacedMember
        var causes: [Cause]
        var name: MemberName { member.name }
    }

    /// Whoever holds up all others first, then the most lagged, the synchronous standby last.
    private func goesBefore(_ left: Change, _ right: Change) -> Bool {
        func rank(_ name: MemberName) -> (Int, Int64) {
            if situation.missesNewEtcd(name) { return (-1, 0) }
            guard case .streams(let lag, let sync) = situation.health[name].state else {
                return (0, 0)
            }
            guard case .known(let bytes) = lag, bytes > maxLag else { return (sync ? 2 : 1, 0) }
            return (sync ? 2 : 0, -bytes.bytes)
        }
        let (a, b) = (rank(left.name), rank(right.name))
        return a == b ? left.name < right.name : a < b
    }

    /// - Parameter verb: after which it streams.
    func takeDown(
        _ member: PlacedMember, to verb: Action.ContainerVerb, because causes: [Cause],
        while reason: TakedownReason = .othersStream, guards: [Guard] = [], done: Condition? = nil
    ) {
        let loss = situation.lossByRestart(of: member.name)
        draft.add(
            "\(verb):\(member.name)", .member(verb, member),
            because: causes + [loss].compactMap(\.self), in: .members,
            // Its Patroni may never go back to an etcd that was made anew, and then nothing is ever settled.
            while: situation.missesNewEtcd(member.name) ? .isOutOfTouch : reason, guards: guards,
            done: done ?? .streaming(member.name, maxLag: maxLag),
            disruption: loss == nil ? .none : .dataLoss)
    }

    /// The only member is its own cluster: recreating it is an outage, and has to be accepted (S2).
    private func updateAlone(_ name: MemberName, _ change: Change?) {
        guard let change, situation.topology.members.count == 1, situation.live.count == 1 else {
            draft.block(
                code: .noSwitchoverCandidate, name,
                seen: "this member is the leader, and no other member can be promoted"
                    + situation.successors.whoMayNotLead,
                expected: "a healthy replica that is eligible for promotion",
                remedy: "Repair or add a replica, then try again.")
            return
        }
        takeDown(
            change.member, to: .recreate, because: change.causes, while: .isAlone,
            done: .leads(name))
    }

    /// - Parameter alternatives: one of these takes over instead if it is the synchronous standby by then.
    func switchover(
        from old: MemberName, to new: MemberName, or alternatives: [MemberName] = [],
        because causes: [Cause], guards: [Guard] = [],
        isOptional: Bool = false
    ) {
        ReloadStage(draft).refuseToLose(new)
        // An earlier step may have turned synchronous mode off.
        let crashLosesCommits =
            situation.health.hasUnconfirmedCommits(in: situation.desired)
            || synchronousStandbys == 0
            // Patroni promotes the named member although another one of the quorum may have more.
            || synchronousStandbys == .max
                && situation.topology.members.count + situation.leaving.count - 1
                    > Rules.confirmingStandbys(draft.costs.strictMode.configuration)
        let loss: Cause? =
            crashLosesCommits && situation.hasFullDisk(old)
            ? .topology(
                "\(old) cannot shut down cleanly on its full disk, so commits that \(synchronousStandbys == .max ? "\(new) has not" : "no replica has")"
                    + " received by then are lost") : nil
        // Consent to the loss of unlogged rows or slots does not extend to commits.
        let isAccepted =
            situation.accepted.contains(.dataLoss)
            && LeaderOnlyData(of: situation.health.leader, draft.topology, situation.health).losses
                .isEmpty
        let checkpoint = Checkpoint(
            member: old, failsIfDiskIsFull: crashLosesCommits && loss == nil && !isAccepted)
        // Patroni has one written before it stops the leader. That may take long, and what the guards
        // saw before it counts for nothing after it.
        draft.add(
            "checkpoint:\(old)", .task(checkpoint),
            because: [.topology("a checkpoint on \(old) shortens the switchover")], in: .members,
            after: draft.beforeNextMember + draft.reloads, done: .commandSucceeded,
            limit: Checkpoint.limit)
        // Nobody could write there once it is full.
        let full =
            situation.successors.roomMissing(for: old) == nil
            ? situation.successors.roomMissing(for: new) : nil
        let name = "switchover:\(new)"
        let choice = ([new] + alternatives).map(\.rawValue).joined(separator: " or ")
        draft.add(
            draft.steps.contains { $0.id == StepID(name) } ? name + ":2" : name,
            .patroni(.switchover(from: old, to: new)),
            title: alternatives.isEmpty ? nil : "switch over to \(choice)",
            because: causes
                + (alternatives.isEmpty
                    ? [] : [.topology("the synchronous standby is promoted: \(choice)")])
                + (full.map { [.topology("\($0): writes will fail once that disk is full")] }
                    ?? [])
                + [loss].compactMap(\.self),
            in: .members,
            while: .handsOver(to: new, isOptional: isOptional, alternatives: alternatives),
            guards: guards,
            done: .leads(new),
            hazards: Set((full == nil ? [] : [.outage]) + (loss == nil ? [] : [.dataLoss])))
    }

    /// A preferred leader gets the lead back, when it is fit for it.
    func preferLeader() {
        let wanted = situation.topology.preferredLeaders
        let candidates =
            wanted.isEmpty ? [] : situation.successors.byPriority.filter(wanted.contains)
        guard let preferred = candidates.first(where: mayLeadThen) ?? candidates.first,
            let planned = leader,
            let leader = ([planned] + alternativeLeaders).first(where: { !wanted.contains($0) }),
            draft.blockers.isEmpty, situation.unknownNodes.isEmpty,
            !Rules.mayNotLead(situation.topology.tags(of: preferred))
        else { return }
        if case .patience = draft.standings[preferred]?.need { return }
        // After members were taken down, who is synchronous is Patroni's choice.
        let isChosen = mayLeadThen(preferred)
        let reason =
            "\(preferred) is "
            + (situation.rollout.preferredZone.map { "in the preferred zone \($0)" }
                ?? "the preferred leader")
        if let event = whatGivesTheLead(to: preferred, isChosen: isChosen) {
            return draft.advise(
                code: .preferredLeaderPending, "\(reason). \(event)")
        }
        switchover(
            from: leader, to: preferred,
            because: [
                .topology(
                    reason
                        + (isChosen
                            ? ""
                            : "; this step is skipped if \(preferred) is not the synchronous standby by then")
                )
            ],
            isOptional: !isChosen)
    }

    /// `nil`: this plan does.
    private func whatGivesTheLead(to preferred: MemberName, isChosen: Bool) -> String? {
        if let full = situation.successors.roomMissing(for: preferred) {
            return "The switchover is postponed until there is enough disk space: \(full)"
        }
        let stuck = situation.topology.members.map(\.name).first {
            !situation.health.isSound($0) && !draft.restarted.contains($0)
                && !situation.health[$0].isComing
        }
        if let stuck { return "The switchover is postponed until \(stuck) is streaming" }
        if !isChosen, !disturbsMembers || isNeverSynchronous(preferred) {
            return "The switchover is postponed until \(preferred) is the synchronous standby"
        }
        return situation.keepsLeader ? "The next apply switches over to \(preferred)" : nil
    }

    /// S4: while something is unknown, nothing may lower redundancy.
    func isEverythingSeen(_ names: [MemberName]) -> Bool {
        draft.isEverythingSeen(names, before: "a healthy member is taken down")
    }
}
