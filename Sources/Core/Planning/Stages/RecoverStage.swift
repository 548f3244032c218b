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
                "before etcd starts again with one member: another member that still runs would be"
                    + " a second etcd")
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
                "etcd", seen: "no member of it answers", expected: "one that runs with its data",
                remedy: "First start what is stopped: matriarch start.")
        }
        let whole = declared.filter { answers[$0.name] != nil || EtcdStage(draft).hasData($0) }
        guard whole.count <= voters.count / 2 else {
            return draft.block(
                "etcd",
                seen:
                    "\(whole.map(\.name.rawValue).joined(separator: ", ")) have their data, but no quorum",
                expected: "that most members lost their data; these members are enough for a"
                    + " quorum",
                remedy: "Check that they run and reach each other. Run matriarch start, then"
                    + " matriarch apply.")
        }
        let id = situation.observed.container(survivor.address)?.id ?? ""
        draft.add(
            "found-etcd:\(survivor.name)", .task(FoundEtcd(member: survivor.name)),
            because: [
                .broken("only \(whole.count) of \(voters.count) members have their data"),
                .topology("matriarch apply adds the others again"),
            ], guards: [.containerIs(survivor.address, id: id), .etcdLosesNothing(survivor.name)],
            done: .etcdMemberHealthy(survivor.name, isLearner: false))
    }

    // MARK: - Postgres

    /// The cluster goes on with the data of one member. Where that does not lead alone, all stop, and it
    /// starts first. Others whose data has more are cloned anew, with their old data beside it.
    func recover(
        _ kept: MemberName, as chosen: Goal.ChosenData?, keepingAside aside: Set<MemberName>
    ) {
        let health = situation.health
        let before = "before one member leads: another one that still runs could have clients, too"
        guard StopStartStage(draft).isEverythingSeen(before) else { return }
        var order = ColdStart(draft: draft)
        guard let leader = order.members.first(where: { $0.name == kept }) else {
            return draft.block(
                kept, seen: "it has no container", expected: "a member with data",
                remedy: "Choose another one by --keep.")
        }
        if let stranger = situation.leaving.first {
            return draft.block(
                stranger, seen: "it runs, and is not in the manifest",
                expected: "only members that the manifest declares: this one could take the lead",
                remedy: "If it belongs to the cluster, put it into the manifest. If not, move it to"
                    + " another compose project. Then run matriarch recover again.")
        }
        let leadsAlone = health.leaders == [kept]
        guard !leadsAlone || !health.isPaused else {
            return draft.block(
                situation.desired.name, seen: "\(kept) leads, and Patroni is paused",
                expected: "no pause, because in a pause no other member can follow",
                remedy: "matriarch resume")
        }
        if let other = health.leaders.first(where: { $0 != kept && !aside.contains($0) }) {
            return draft.block(
                other, seen: "it has become a leader meanwhile",
                expected: "the same leaders as when the data was compared",
                remedy: "Compare them again: matriarch recover.")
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
                kept, seen: "its tags keep it from leading", expected: "a member that may lead",
                remedy: "Choose another one by --keep.")
        }
        guard !EtcdStage(draft).isFresh else {
            return draft.block(
                "etcd", seen: "it is gone, and its data too",
                expected: "one in which \(kept) can lead",
                remedy: "Apply the manifest: it makes etcd anew. Of the members that run, the one"
                    + " with the newest data leads.")
        }
        guard let data else {
            return draft.block(
                situation.desired.name, seen: "\(kept) does not lead alone any more",
                expected: "a look at what each member has",
                remedy: "Compare them: matriarch recover.")
        }
        order.after = StopStartStage(draft).startEtcd()
        order.stop(
            others + [leader], while: .allStops(isLed: false),
            because: "nobody may write until one leads")
        // First of all: whoever starts a member after that, Patroni rewinds nothing.
        order.setAside(
            others.filter { aside.contains($0.name) },
            because: "it may have rows that \(kept) lacks")
        order.run(
            "recover:\(kept)", OwnTimeline(member: kept, data: data, verb: .begin),
            because: [.topology("it goes on with its own data, whatever others wrote since")]
                + data.copyCause)
        order.lead(leader, because: "the cluster goes on with its data")
        let checked = draft.add(
            "check:\(kept)", .task(OwnTimeline(member: kept, data: data, verb: .check)),
            because: [.topology("the others follow it only if it has what it was chosen by")],
            after: order.after, done: .commandSucceeded, limit: .seconds(60))
        order.after = [checked]
        order.follow(others, because: "it follows \(kept)")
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
