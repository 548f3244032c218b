/// One thing that an operator wants now. What the manifest asks for besides is left for another plan.
struct GoalStage: Stage {
    let draft: Draft

    func plan(_ goal: Goal) {
        switch goal {
        case .manifest: return
        case .paused(let isPaused): return pause(isPaused)
        case .stopped: return StopStartStage(draft).stop()
        case .working(let node):
            StopStartStage(draft).start(on: node)
            if node == nil { draft.removeRestoreRecords() }
            return
        case .etcdRebuilt(let name, _, let container):
            return EtcdStage(draft).rebuild(name, replacing: container)
        case .sitePromoted: return SiteStage(draft)?.promote() ?? ()
        case .etcdFounded: return RecoverStage(draft).found()
        case .recovered(let kept, let chosen, let aside):
            RecoverStage(draft).recover(kept, as: chosen, keepingAside: aside)
            return draft.removeRestoreRecords()
        case .prepared(let setup): return SetupStage(draft).plan(setup)
        case .certificatesRenewed(_, let only): return RenewalStage(draft).plan(only: only)
        case .destroyed(let removal): return RemovalStage(draft).plan(removal)
        case .upgradeUndone:
            IdentityStage(draft).refuseOtherCluster()
            guard draft.blockers.isEmpty else { return }
            return UndoUpgradeStage(draft).plan()
        case .restoreUndone:
            IdentityStage(draft).refuseOtherCluster()
            guard draft.blockers.isEmpty else { return }
            return UndoRestoreStage(draft).plan()
        case .restored(let restore):
            IdentityStage(draft).refuseOtherCluster()
            guard draft.blockers.isEmpty else { return }
            RestoreStage(draft).plan(restore)
            return draft.removeRestoreRecords()
        // Nobody leads without etcd, and what is down takes nothing away by its start. A member of Postgres
        // needs a leader to follow: it might lead itself, with older data than others have.
        case .restarted(let restarts)
        where restarts.contains(where: isDown)
            && (situation.health.leader != nil && !situation.health.isPaused
                || !restarts.contains { isDown($0) && isMember($0) }):
            return restart(restarts, situation.health.leader)
        case .leader, .successor, .restarted, .rebuilt, .inMaintenance, .migration: break
        }
        IdentityStage(draft).refuse()
        guard MemberStage(draft).isSettled(), draft.blockers.isEmpty else { return }
        switch (goal, situation.health.stuckLeader) {
        case (.successor(let old), let stuck?) where old == stuck:
            return LeaderReplacement(draft).replace(stuck)
        case (.leader(let name), let stuck?) where name != stuck:
            return LeaderReplacement(draft).replace(stuck, with: name)
        default: break
        }
        guard let leader = situation.health.leader else {
            return draft.block(
                code: situation.unknownNodes.isEmpty ? situation.leaderCode : situation.unseenCode,
                situation.desired.name,
                seen: situation.unknownNodes.isEmpty
                    ? situation.health.unsettled ?? "there is no leader"
                    : "no reachable member is the leader, and \(situation.unseen)",
                expected: "one leader",
                remedy: situation.unknownNodes.isEmpty
                    ? situation.silentLeaderRemedy.map { "Check the leader's log; \($0)" }
                        ?? "Wait for Patroni to elect a leader, or run matriarch apply to repair the cluster."
                    : "Make the server reachable.")
        }
        switch goal {
        case .leader(let name):
            guard let member = member(name) else { return }
            lead(member, after: leader)
        case .successor(let old): succeed(old, leader)
        case .restarted(let restarts): restart(restarts, leader)
        case .rebuilt(let name, let since):
            guard let member = member(name) else { return }
            rebuild(member, leader, since)
        case .inMaintenance(let node): StopStartStage(draft).stop(on: node, leader: leader)
        case .migration(let goal): MigrationStage.plan(goal, in: draft)
        case .manifest, .paused, .stopped, .working, .etcdFounded, .recovered, .restored, .prepared,
            .certificatesRenewed, .destroyed, .upgradeUndone, .restoreUndone, .etcdRebuilt,
            .sitePromoted:
            return
        }
        draft.refuseToReconnectReplicas()
    }

    /// One that is declared and runs.
    func member(_ name: MemberName) -> PlacedMember? {
        guard let member = situation.topology.member(name) else {
            draft.block(
                code: .unknownMember, name, seen: "it is not a member of \(situation.desired.name)",
                expected: situation.topology.members.map(\.name.rawValue).joined(separator: ", "),
                remedy: "Specify one of these members.")
            return nil
        }
        guard situation.live[name] != nil else {
            draft.block(
                code: .containerNotCreated, name, seen: "it is not running",
                expected: "a running member",
                remedy: "Run matriarch apply first to create the missing member.")
            return nil
        }
        return member
    }

    // MARK: - The lead

    private func lead(_ member: PlacedMember, after leader: MemberName) {
        guard member.name != leader else { return }
        let rollout = RolloutStage(draft)
        guard rollout.isEverythingSeen([member.name]) else { return }
        if let reason = situation.successors.whyItCannotLead(member.name) {
            return draft.block(
                code: .candidateNotEligible, member.name, seen: reason,
                expected: "a healthy replica that can be promoted",
                remedy: "Choose another member, or wait until this member can be promoted.")
        }
        // The switchover would wait for it in vain.
        for other in situation.topology.members.map(\.name)
        where other != leader && !situation.health[other].isSound {
            guard let full = situation.successors.roomMissing(for: other) else { continue }
            return draft.block(
                code: .replicaDiskFull, other, seen: "it is not streaming, and \(full)",
                expected: "all replicas to be streaming",
                remedy: "Free up disk space on that server, then try again.")
        }
        rollout.switchover(
            from: leader, to: member.name, because: [.topology("\(member.name) becomes the leader")]
        )
        if let preferred = situation.rollout.preferredLeader, preferred != member.name {
            draft.advise(
                code: .preferredLeaderReturns,
                "rollout.preferredLeader is \(preferred), so the next apply switches back"
                    + " to that member")
        }
        if let zone = situation.rollout.preferredZone,
            situation.topology.zone(of: member.name) != zone
        {
            draft.advise(
                code: .preferredLeaderReturns,
                "rollout.preferredZone is \(zone), so the next apply switches back to that zone")
        }
    }

    private func succeed(_ old: MemberName, _ leader: MemberName) {
        guard leader == old else { return }
        let rollout = RolloutStage(draft)
        guard let successor = rollout.successor(of: old),
            let member = situation.topology.member(successor)
        else {
            let others = situation.topology.members.map(\.name).filter { $0 != old }
            let reasons = others.map { other in
                let reason = situation.successors.whyItCannotLead(other)
                return
                    "\(other): \(reason ?? "another replica may be the synchronous standby by then")"
            }
            return draft.block(
                code: .noSwitchoverCandidate, old,
                seen: "it is the leader, and no replica can be promoted"
                    + (reasons.isEmpty ? "" : " (\(reasons.joined(separator: "; ")))"),
                expected: "a healthy replica that can be promoted",
                remedy: "Repair or add a replica, then try again.")
        }
        lead(member, after: old)
    }

    // MARK: - Data and Patroni

    private func rebuild(_ member: PlacedMember, _ leader: MemberName, _ since: String?) {
        let name = member.name
        let answer = situation.health[name].answer
        guard name != leader else {
            return draft.block(
                code: .cannotRebuildLeader, name, seen: "it is the leader", expected: "a replica",
                remedy: "Switch over first: matriarch switchover.")
        }
        if let started = answer?.startedAt, started != since, situation.health.isHealthy(name) {
            return
        }
        guard answer != nil, situation.observed.container(member.address) != nil else {
            return draft.block(
                code: .rebuildNeedsPatroni, name,
                seen:
                    "Patroni, which performs the rebuild, is not responding on this member",
                expected: "Patroni to respond",
                remedy: "Restart its container first: matriarch restart \(name)")
        }
        let rollout = RolloutStage(draft)
        guard rollout.isEverythingSeen([name]), draft.canCopyLeader(name) else { return }
        let loss = rollout.whatOnlyItMayHold(name)
        draft.add(
            "reinitialize:\(name)", .patroni(.reinitialize(name)),
            because: [.topology(loss ?? "its data is replaced by a copy of the leader's")],
            while: .isBrokenOrOthersStream, guards: [.healthyCopy(besides: name)],
            done: .restarted(name, since: since ?? "", maxLag: situation.maxLag),
            disruption: loss == nil ? .none : .dataLoss)
    }

    private func pause(_ isPaused: Bool) {
        guard let live = situation.observed.configuration?.value else {
            return draft.block(
                code: .patroniConfigUnreadable, situation.desired.name,
                seen: "Patroni's configuration could not be read",
                expected: "Patroni to respond", remedy: "Run matriarch status to find the cause.")
        }
        guard (live["pause"] == .bool(true)) != isPaused else { return }
        if !isPaused, situation.health.leaders.count > 1 {
            return draft.block(
                code: .splitBrain, situation.desired.name,
                seen: situation.health.unsettled ?? "there is more than one leader",
                expected: "one leader",
                remedy:
                    "Run matriarch recover to choose which member's data to keep. Once"
                    + " Patroni is resumed, it discards the rows that exist only on the"
                    + " other members.")
        }
        let unmanaged = situation.topology.members.map { situation.health[$0.name] }.first {
            $0.answer == nil && $0.activity?.isPrimary == true
        }
        if !isPaused, let name = unmanaged?.name {
            return draft.block(
                code: .patroniNotResponding, name,
                seen: "its PostgreSQL is a primary, and its Patroni is not responding",
                expected:
                    "a working Patroni on the primary, because a replica would be promoted beside it",
                remedy:
                    "Start Patroni in the container of \(name), or stop that container. Then try again."
            )
        }
        let change = JSONValue.object(["pause": isPaused ? .bool(true) : .null])
        draft.add(
            isPaused ? "pause" : "resume", .patroni(.configure(change)),
            title: isPaused ? "pause Patroni" : "resume Patroni",
            because: [
                .topology(
                    isPaused
                        ? "automatic failover is disabled while Patroni is paused"
                        : "Patroni manages its members again")
            ], done: .configurationHolds(change), limit: .seconds(60))
    }
}
