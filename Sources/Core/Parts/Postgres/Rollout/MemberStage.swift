/// Postgres members, from the first bootstrap to pending restarts.
struct MemberStage: Stage {
    let draft: Draft

    /// Adds the notes on PostgreSQL's version, login rules and settings.
    func advise() {
        MajorVersion.tell(draft)
        draft.findLockedOut()
        draft.tellOfUnusedParameters()
        draft.reportOverrides()
        draft.reportChangedPasswords()
        draft.tellOfUndeclaredSettings()
        draft.tellOfUndeclaredSlots()
        reportOtherNames()
    }

    private func reportOtherNames() {
        let prefix = situation.desired.postgres.memberPrefix
        let names = situation.topology.members.filter { $0.pin == nil }.map(\.name.rawValue)
            .filter { !$0.hasPrefix("\(prefix)-") }
        guard !names.isEmpty else { return }
        draft.notes.append(
            .undeclared(
                object: names.abridged,
                what:
                    "a member's name belongs to its data, so only new members get the prefix \(prefix)"
            ))
    }

    func plan() {
        guard isAllowed() else { return }
        let rollout = RolloutStage(draft)
        if let way = NewEtcdStage(draft) { return way.startInOrder() }
        let configuration = ConfigurationStage(draft)
        configuration.refuseMixtures()
        SlotLimits(draft).refuse()
        if configuration.patchesFirst { configuration.patch() }
        // Without a leader there is nothing to clone from: those that are there come first.
        if situation.isLeaderless {
            createFirstOfStartOrder()
            rollout.repair()
        }
        create(configuration)
        if !situation.isLeaderless { rollout.repair() }
        rollout.removeBroken()
        DatabaseStage(draft).plan(isUpdated: false)
        if situation.leaving.isEmpty { ReloadStage(draft).plan() }
        rollout.update()
        DatabaseStage(draft).plan(isUpdated: true)
        ReloadStage(draft).plan()
        rollout.removeHealthy()
        configuration.patch()
        configuration.restart(rollout)
        rollout.preferLeader()
        configuration.waitForLeader()
    }

    /// Facts that stop every step on Postgres (S9), and those that no plan may pass.
    private func isAllowed() -> Bool {
        let before = draft.blockers.count
        if isEtcdMended {
            IdentityStage(draft).refuse()
            draft.advise(
                code: .planAgain,
                "changes to PostgreSQL are postponed until etcd is available and Patroni has left"
                    + " failsafe mode. Run matriarch plan again after that")
            return false
        }
        _ = isSettled()
        refuseUndeclaredStandby()
        IdentityStage(draft).refuse()
        let makesMembers = draft.standings.values.contains {
            switch $0.need {
            case .creation, .recreation: true
            default: false
            }
        }
        let isTakenOver = situation.desired.nodes.contains {
            situation.node($0.name)?.files[Project.composePath]?.isSigned == true
        }
        if makesMembers || !isTakenOver { IdentityStage(draft).refuseUsers() }
        IdentityStage(draft).refuseOtherFolders()
        IdentityStage(draft).refuseOtherData()
        MajorVersion.refuse(draft)
        PasswordStage(draft).plan()
        return draft.blockers.count == before
    }

    /// The leader of a standby cluster accepts no changes, and only `sites` says where they go instead.
    private func refuseUndeclaredStandby() {
        guard situation.observed.isStandby, !situation.desired.hasOtherSite else { return }
        draft.block(
            code: .standbyCluster, situation.desired.name,
            seen: "this cluster is a standby of another cluster (standby_cluster)",
            expected: "a cluster with its own writable leader, or one of two declared sites",
            remedy:
                "Declare both clusters as sites (docs/setup/sites.md), or promote this one (patronictl"
                + " edit-config -s standby_cluster=null). Then try again.")
    }

    /// The members that have neither a container nor a step that creates one.
    private var missing: [PlacedMember] {
        let created = draft.new
        return situation.topology.members.filter {
            guard case .creation = draft.standings[$0.name]?.need else { return false }
            return !created.contains($0.name)
        }
    }

    /// The member with the newest data may be one whose container is gone.
    private func createFirstOfStartOrder() {
        let first = missing.filter { $0.name == situation.startOrder?.first }
        guard !first.isEmpty, !KeptDataStage(draft).isComingBack else { return }
        createAll(first, after: draft.end(before: .creation))
    }

    /// The first member, then those that clone from the leader, side by side.
    private func create(_ configuration: ConfigurationStage) {
        let missing = missing
        guard !missing.isEmpty else { return }
        var after = draft.prepared + draft.etcd + draft.configured
        var rest = missing
        if situation.isFirstStart {
            EscapedPasswords(draft).refuse()
            let wanted = situation.topology.preferredLeaders
            let preferred = missing.first { wanted.contains($0.name) }
            guard let first = preferred ?? missing.first, hasNoOtherVolumes() else { return }
            rest.removeAll { $0.name == first.name }
            bootstrap(first, after: after)
            configuration.patch()
            after = draft.created
            if !StrictMode.isOn(situation.desired.postgres.configuration) {
                draft.founded = draft.created
            }
        } else if missing.count == situation.topology.members.count, situation.live.isEmpty {
            createAll(missing, after: after)
            return
        } else if situation.isLeaderless {
            // Kept data that is older than the first member's has to wait until that member leads.
            let withData =
                KeptDataStage(draft).hasFirstMember ? [] : missing.filter { situation.hasData($0) }
            if !withData.isEmpty { createAll(withData, after: after) }
            rest.removeAll { withData.contains($0) }
            after += draft.lastTakenDown + draft.created
        }
        guard
            situation.health.leader != nil || !draft.created.isEmpty
                || situation.unknownNodes.isEmpty
        else {
            let names = rest.map(\.name.rawValue).joined(separator: ", ")
            draft.blockUnseen(
                names, as: "there is no leader, and ",
                expected: "either a running leader to clone from or all servers reachable")
            return
        }
        // Nothing in this plan starts a member that could become the leader.
        let lacksSource = situation.isLeaderless && draft.restarted.isEmpty
        if lacksSource, !rest.isEmpty, draft.etcd.isEmpty, draft.configured.isEmpty,
            situation.election.isDeadlocked, let obstacle = situation.election.obstacle
        {
            return draft.block(
                code: .noLeader, rest.map(\.name.rawValue).joined(separator: ", "),
                seen: "there is no leader, and \(obstacle.text)",
                expected: "a leader to clone from",
                remedy: "See what a promotion would lose: matriarch recover --dry-run.")
        }
        let areLarge = Copies(draft).areLarge
        for member in rest {
            let copy = draft.add(
                Self.addition(of: member.name.service).rawValue, .member(.create, member),
                title: "add replica",
                because: [.missing("\(member.name) does not exist")]
                    + (situation.hasData(member) ? [Self.oldData(of: member.name)] : [])
                    + (lacksSource ? [Self.waitsForLeader] : []),
                in: .creation, after: after, guards: [.clusterSettled],
                done: .streaming(member.name, maxLag: situation.maxLag))
            if areLarge { after = [copy] }
        }
    }

    private static var waitsForLeader: Cause {
        .topology("there is no leader to clone from, so this step waits for one")
    }

    /// The leader may have no log any more that reaches back to it.
    private static func oldData(of member: MemberName) -> Cause {
        .topology(
            "the member reuses the data that an earlier \(member) left in the volume. If the member"
                + " fails to stream, rebuild it: matriarch rebuild \(member)")
    }

    /// Volumes of the project that nothing explains, neither the manifest nor a container that uses
    /// them, may be a cluster's data under other names: a new, empty cluster beside them would look
    /// like a loss.
    private func hasNoOtherVolumes() -> Bool {
        var declared: [NodeName: Set<String>] = [:]
        for (address, spec) in situation.blueprint.containers {
            for case .volume(let name) in spec.mounts.map(\.source) {
                declared[address.node, default: []].insert(name)
            }
        }
        for node in situation.desired.nodes.map(\.name) {
            let used = (situation.node(node)?.containers ?? []).flatMap(\.mounts)
                .filter { !$0.isReadOnly }.map(\.source)
            let strange = (situation.node(node)?.volumes ?? [])
                .filter { declared[node]?.contains($0) != true && !used.contains(.volume($0)) }
                .sorted()
            guard !strange.isEmpty else { continue }
            draft.block(
                code: .unknownVolumes, node,
                seen: "the project has existing volumes: \(strange.joined(separator: ", "))",
                expected: "no volumes before a new cluster is created",
                remedy:
                    "If these volumes hold a cluster's data, start that cluster's containers"
                    + " and try again, so that Matriarch adopts it. Otherwise, remove the unused volumes (docker volume"
                    + " rm).")
        }
        return draft.blockers.isEmpty
    }

    private func bootstrap(_ member: PlacedMember, after: [StepID]) {
        let former = situation.placesOfFormerCluster
        let forgotten = former.map { node in
            draft.add(
                "forget-database:\(node)", .task(ForgetDatabase(node: node)),
                because: [.topology("its data is gone")], after: draft.prepared,
                done: .commandSucceeded, limit: .seconds(60))
        }
        let records = situation.desired.nodes.map(\.name).filter {
            situation.node($0)?.files[GivenPasswords.note.path] != nil
        }.map { node in
            draft.add(
                "forget-passwords:\(node)",
                .files(.remove, [GivenPasswords.note.path], on: node),
                because: [.topology("they belong to a former cluster")], after: draft.prepared,
                done: .commandSucceeded, limit: .seconds(60))
        }
        draft.add(
            "bootstrap:\(member.name)", .member(.create, member), title: "bootstrap the cluster",
            because: [
                former.isEmpty
                    ? .missing("the cluster does not exist yet")
                    : .broken("a cluster existed here, but all of its data is missing")
            ] + situation.desired.cloning(of: member), in: .creation,
            after: after + forgotten + records,
            // Patroni waits by itself for an etcd of others, which may not answer us.
            guards: [.nothingBootstrapped]
                + (situation.desired.etcd.isOfOthers ? [] : [.etcdHealthy(besides: [])]),
            done: .leads(member.name),
            hazards: former.isEmpty ? [] : [.dataLoss])
        draft.first = member.name
    }

    /// Containers are gone, their volumes are there (`docker compose down`), and there is no leader.
    private func createAll(_ members: [PlacedMember], after: [StepID]) {
        guard situation.unknownNodes.isEmpty, !EtcdStage(draft).isFresh else {
            draft.block(
                code: .dataWithoutEtcd, situation.desired.name,
                seen: "the members' data volumes exist, but etcd has no record of the cluster",
                expected: "both etcd's data and members' data, or neither",
                remedy:
                    "Restore etcd's volume, or move the members' volumes away. Without etcd,"
                    + " Matriarch cannot tell which member has the newest data.")
            return
        }
        let kept = KeptDataStage(draft)
        if kept.isComingBack { kept.create(members, after: after) }
        for member in draft.inStartOrder(members) where !kept.isComingBack {
            draft.add(
                "create:\(member.name)", .member(.create, member),
                because: [.missing("its container is gone, but its data still exists")],
                in: .creation, after: after,
                done: .memberHealthy(member.name, maxLag: situation.maxLag))
        }
        if situation.wantedConfiguration != .object([:]) {
            draft.advise(
                code: .planAgain,
                "Patroni's configuration can only be read once the members are running. If a"
                    + " changed setting needs a restart, run plan and apply again afterwards")
        }
    }
}

extension Situation {
    /// No member and no data of one anywhere, and everywhere was looked.
    var isFirstStart: Bool {
        live.isEmpty && unknownNodes.isEmpty && !hasDataOfMembers
    }

    /// Servers that tell of a cluster's database, though no data of it is left anywhere: a disk may not be
    /// mounted.
    var placesOfFormerCluster: [NodeName] {
        guard isFirstStart else { return [] }
        return desired.nodes.map(\.name).filter {
            node($0)?.files[PreparedDatabase.note.path] != nil
        }
    }

    /// A member that had a container once begins with it.
    var hasDataOfMembers: Bool { topology.members.contains { hasData($0) } }

    func hasData(_ member: PlacedMember) -> Bool {
        guard let volume = blueprint.dataVolume(of: member.name) else { return true }
        return node(member.node)?.volumes.contains(volume) ?? false
    }
}

extension MemberStage {
    /// The step that adds a replica, which services may wait for.
    static func addition(of member: ServiceName) -> StepID { StepID("add:\(member)") }
}
