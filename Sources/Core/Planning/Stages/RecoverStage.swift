/// The way back where nothing comes back by itself. Nothing is deleted.
struct RecoverStage: Stage {
    let draft: Draft

    // MARK: - etcd

    /// Most of its members lost their data, or left the manifest with their servers: one that has its own
    /// goes on alone, and an apply adds the others to it.
    func found() {
        let observed = situation.observed
        // Of one that is gone with its data nothing goes on: an apply makes another.
        guard Rules.etcdMembers(observed) == nil, !EtcdStage(draft).isFresh,
            !situation.desired.etcd.isOfOthers,
            StopStartStage(draft).isEverythingSeen(
                "before etcd is restarted with a single member, because a member that is"
                    + " still running would form a second etcd cluster")
        else { return }
        let members = situation.desired.etcd.members
        // What is only stopped has its data: it starts with the rest.
        let isStopped = members.contains {
            StopStartStage(draft).isDown($0.address) && EtcdStage(draft).hasData($0)
        }
        guard !isStopped else { return }
        let answers = observed.etcd.compactMapValues(\.value)
        let voters = Set(answers.values.flatMap(\.members).filter { !$0.isLearner }.map(\.label))
        let declared = members.filter { voters.contains($0.name) }
        guard let survivor = declared.first(where: { answers[$0.name] != nil }) else {
            return draft.block(
                code: .etcdNotResponding, "etcd", seen: "no etcd member is responding",
                expected: "at least one running member that still has its data",
                remedy: "Start the stopped containers first: matriarch start.")
        }
        // A volume that was emptied still exists. Only the member's log shows that its data is gone.
        let whole = declared.filter {
            answers[$0.name] != nil
                || EtcdStage(draft).hasData($0)
                    && observed.container($0.address)?.hasLostData != true
        }
        guard whole.count <= voters.count / 2 else {
            return draft.block(
                code: .etcdRecoveryNotNeeded, "etcd",
                seen:
                    "\(whole.map(\.name.rawValue).joined(separator: ", ")) still have"
                    + " their data and are enough for a quorum, but have not formed one",
                expected:
                    "a majority of the members to have lost their data; matriarch recover repairs etcd only in that case",
                remedy: "Check that these members are running and can reach each other. Run"
                    + " matriarch start, then matriarch apply.")
        }
        let id = situation.observed.container(survivor.address)?.id ?? ""
        // With a quorum, Patroni may promote a member at once, without the data on the removed servers.
        let mayLose = declared.count < voters.count && situation.health.leaders.isEmpty
        let loss = Cause.topology(
            "a remaining member becomes the leader, and commits that exist only on the removed servers are lost"
        )
        draft.add(
            "found-etcd:\(survivor.name)", .task(FoundEtcd(member: survivor.name)),
            because: [
                .broken("only \(whole.count) of \(voters.count) members have their data"),
                mayLose ? loss : .topology("matriarch apply adds the other members back afterward"),
            ],
            guards: [.containerIs(survivor.address, id: id), .etcdLosesNothing(survivor.name)],
            done: .etcdMemberHealthy(survivor.name, isLearner: false),
            disruption: mayLose ? .dataLoss : .none)
    }

    // MARK: - Postgres

    /// The cluster goes on with the data of one member. Where that does not lead alone, all stop, and it
    /// starts first. Others whose data has more are cloned anew, with their old data beside it.
    func recover(
        _ kept: MemberName, as chosen: Goal.ChosenData?, keepingAside aside: Set<MemberName>
    ) {
        let health = situation.health
        let before =
            "before a leader is chosen, because a member that is still running could also be"
            + " serving clients"
        guard StopStartStage(draft).isEverythingSeen(before) else { return }
        var order = ColdStart(draft: draft)
        guard let leader = order.members.first(where: { $0.name == kept }) else {
            return draft.block(
                code: .cannotKeepMember, kept, seen: "it has no container",
                expected: "a member with data",
                remedy: "Choose another member with --keep.")
        }
        if let stranger = situation.leaving.first {
            return draft.block(
                code: .undeclaredMemberRunning, stranger,
                seen: "it is running, but is not in the manifest",
                expected: "only declared members, because this member could become the leader",
                remedy: "If the member belongs to the cluster, add it to the manifest. If not,"
                    + " move it to another compose project. Then run matriarch recover again.")
        }
        let leadsAlone = health.leaders == [kept]
        guard !leadsAlone || !health.isPaused else {
            return draft.block(
                code: .patroniPaused, situation.desired.name,
                seen: "\(kept) is the leader, and Patroni is paused",
                expected: "Patroni to be resumed, because it does not reconfigure the other members"
                    + " as replicas while paused",
                remedy: "Resume Patroni first: matriarch resume.")
        }
        if let other = health.leaders.first(where: { $0 != kept && !aside.contains($0) }) {
            return draft.block(
                code: .recoveryStateChanged, other,
                seen: "it has become a leader since the members' data was compared",
                expected: "no leader change during the recovery",
                remedy: "Run matriarch recover again to repeat the comparison.")
        }
        let others = order.members.filter { $0 != leader }
        if leadsAlone {
            order.after = others.filter { !health.isSound($0.name) }
                .flatMap { cloneAnew($0, from: kept, isDiverged: aside.contains($0.name)) }
        } else {
            start(leader, with: chosen, &order, others, keepingAside: aside)
        }
        guard !order.after.isEmpty else { return }
        for kind in situation.desired.components.kinds {
            kind.completeRecovery(draft, of: leader, after: order.after)
        }
    }

    /// The others follow it only if it has what it was chosen by.
    private func start(
        _ leader: PlacedMember, with data: Goal.ChosenData?, _ order: inout ColdStart,
        _ others: [PlacedMember], keepingAside aside: Set<MemberName>
    ) {
        let kept = leader.name
        if Rules.mayNotLead(kept, situation.topology, situation.observed) {
            return draft.block(
                code: .cannotKeepMember, kept, seen: "its tags prevent it from becoming the leader",
                expected: "a member that can be promoted",
                remedy: "Choose another member with --keep.")
        }
        guard !EtcdStage(draft).isFresh else {
            return draft.block(
                code: .etcdMustBeRecreated, "etcd", seen: "its containers and its data are gone",
                expected: "a working etcd cluster, so that \(kept) can become the leader",
                remedy: "Run matriarch apply, which recreates etcd. The running member with the"
                    + " newest data becomes the leader.")
        }
        guard let data else {
            return draft.block(
                code: .recoveryStateChanged, situation.desired.name,
                seen: "\(kept) is no longer the only leader",
                expected: "a comparison of the members' data",
                remedy: "Run matriarch recover again to compare them.")
        }
        order.after = StopStartStage(draft).startEtcd()
        order.stop(
            others + [leader], while: .allStops(isLed: false),
            because: "writes must stop until there is a single leader")
        // First of all: whoever starts a member after that, Patroni rewinds nothing.
        order.setAside(
            others.filter { aside.contains($0.name) },
            because: "it may have rows that \(kept) lacks")
        order.run(
            "recover:\(kept)", OwnTimeline(member: kept, data: data, verb: .begin),
            because: [
                .topology(
                    "it continues from its own data, ignoring what other members have written since"
                )
            ]
                + data.copyCause)
        order.lead(leader, because: "the cluster continues with this member's data")
        let checked = draft.add(
            "check:\(kept)", .task(OwnTimeline(member: kept, data: data, verb: .check)),
            because: [
                .topology(
                    "the other members follow this member only if it still has the data that you chose to keep"
                )
            ],
            after: order.after, done: .commandSucceeded, limit: .seconds(60))
        order.after = [checked]
        order.follow(others, because: "it follows \(kept)")
        if others.isEmpty, StrictMode.isOn(situation.wantedConfiguration) {
            draft.advise(
                code: .synchronousStandbyMissing,
                "commits on \(kept) will wait until it has a replica, so run matriarch apply next")
        }
    }

    /// Beside a leader only the member that parted from it is touched.
    private func cloneAnew(
        _ member: PlacedMember, from leader: MemberName, isDiverged: Bool
    ) -> [StepID] {
        var order = ColdStart(draft: draft)
        if situation.observed.container(member.address)?.state.isStopped == false {
            guard isDiverged, draft.canCopyLeader(member.name) else { return [] }
            order.stop(
                [member], while: .isBroken, guards: [.canCopyLeader(member.name)],
                because: "its data has diverged from the leader's")
        }
        if isDiverged {
            order.setAside([member], because: "it may have rows that \(leader) lacks")
        }
        order.follow([member], because: "it follows \(leader)")
        return order.after
    }
}
