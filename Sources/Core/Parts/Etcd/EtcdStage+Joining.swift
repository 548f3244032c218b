/// How a member of etcd comes back, joins or joins anew.
extension EtcdStage {
    /// A member that etcd expects starts with what it has; one that it does not know joins as a
    /// learner; one that lost its data leaves and joins anew.
    func bringBack(_ member: EtcdMember, after: [StepID]) -> [StepID] {
        let hasData = hasData(member)
        switch listing(of: member) {
        case .noAnswer where isEmptied(member):
            tellOfLoss(member)
            return after
        case .noAnswer where !hasData && !situation.unknownNodes.isEmpty:
            // etcd may run where nobody could look: new members would found a cluster beside it.
            draft.blockUnseen(
                member.name, as: "etcd is not responding, and ",
                expected: "etcd to respond, or every node to be reachable before a new etcd cluster"
                    + " is created")
            return after
        case .noAnswer where !hasData && !situation.live.isEmpty:
            // Members of Postgres are there, so etcd has been: a new one beside it would found a
            // cluster of its own.
            draft.advise(
                code: .etcdJoinDeferred,
                "\(member.name) cannot join yet, because etcd is not responding")
            return after
        case .noAnswer, .listed(isLearner: false, hasStarted: false):
            return [create(member, after: after)]
        case .listed(let isLearner, hasStarted: true) where hasData:
            let id = create(member, after: after, isLearner: isLearner)
            return isLearner ? [promote(member.name, after: [id])] : [id]
        case .listed(_, hasStarted: true):
            return rejoin(member, nil, after: [forget(member, after: after)])
        case .notListed: return rejoin(member, nil, after: after)
        case .listed(isLearner: true, hasStarted: false):
            // A learner that was added and never started is added again: adding knows it.
            return join(member, after: after)
        case .taken(let url, let owner):
            draft.block(
                code: .etcdPeerAddressInUse, member.name,
                seen: "its peer address \(url) belongs to etcd member \(owner)",
                expected: "a unique peer address",
                remedy:
                    "Give \(member.name) different ports (ports: { client, peer }) or another server,"
                    + " because \(owner) is removed only after \(member.name) has joined. Alternatively,"
                    + " keep the name \(owner).")
            return after
        }
    }

    /// With that name etcd takes nobody who has no data: its container would end again and again.
    func hasLostData(_ member: EtcdMember, _ container: ObservedContainer) -> Bool {
        let isLost = container.hasLostData == true || container.state.isDown && isEmptied(member)
        if isLost, case .listed = listing(of: member) { return true }
        return false
    }

    /// Where no quorum lets it join anew.
    func tellOfLoss(_ member: EtcdMember) {
        let service = member.name.service
        guard case .volume(let volume) = situation.topology.dataSource(of: service) else { return }
        let folder = situation.topology.kept[service]?.folders[volume] ?? volume
        guard situation.desired.etcd.members.allSatisfy(isEmptied) else {
            return draft.wait(
                for: member.name,
                "its data directory \(folder) is empty. The member rejoins once the others"
                    + " have a quorum. If they have also lost their data, run matriarch recover")
        }
        let project = situation.desired.project
        draft.block(
            code: .etcdAllDataLost, member.name.rawValue,
            seen:
                "its data directory \(folder) is empty, and so are those of all other etcd members",
            expected:
                "etcd data in that directory, because the member's container or volume still exists",
            remedy:
                "If the data is on another disk, mount that disk. If the data is lost, run"
                + " on \(member.node): cd \(project.directory) && docker compose rm -sf"
                + " \(member.composeService);"
                + " docker volume rm \(project.name)_\(volume). Then run matriarch apply to create"
                + " a new etcd cluster."
        )
    }

    /// etcd lets go a member that has no data any more.
    func forget(
        _ member: EtcdMember, after: [StepID], guards: [Guard] = [], because cause: Cause? = nil
    ) -> StepID {
        draft.add(
            "remove-etcd:\(member.name)", .etcd(.remove, member.name),
            because: [cause ?? .broken("etcd lists \(member.name), but its data is gone")],
            after: after,
            guards: [.etcdHealthy(besides: [member.name])] + guards,
            done: .etcdMemberAbsent(member.name))
    }

    func hasData(_ member: EtcdMember) -> Bool { hasVolume(member) && !isEmptied(member) }

    /// It may be in a folder that was emptied since.
    func hasVolume(_ member: EtcdMember) -> Bool {
        guard case .volume(let name) = situation.topology.dataSource(of: member.name.service)
        else { return true }
        return situation.node(member.node)?.volumes.contains(name) ?? false
    }

    func isEmptied(_ member: EtcdMember) -> Bool {
        let service = member.name.service
        guard hasVolume(member), case .volume(let name) = situation.topology.dataSource(of: service)
        else { return false }
        return situation.isEmptied(name, of: service, on: member.node)
    }

    private enum Listing {
        case noAnswer, notListed
        case listed(isLearner: Bool, hasStarted: Bool)
        case taken(url: String, by: EtcdName)
    }

    private func listing(of member: EtcdMember) -> Listing {
        guard let peers = Rules.etcdMembers(situation.observed) else { return .noAnswer }
        let url = EtcdAddress(of: member, in: situation.desired).peerURL
        guard
            let peer = peers.first(where: { $0.name == member.name.rawValue })
                ?? peers.first(where: { $0.peerURLs.contains(url) })
        else { return .notListed }
        guard peer.name.isEmpty || peer.name == member.name.rawValue else {
            let owner = EtcdName(peer.name)
            // A dead member with no container there leaves first, and frees its address.
            return isDead(owner)
                && situation.node(member.node)?.container(owner.service) == nil
                ? .notListed : .taken(url: url, by: owner)
        }
        return .listed(isLearner: peer.isLearner, hasStarted: peer.hasStarted)
    }

    func create(
        _ member: EtcdMember, after: [StepID], isLearner: Bool = false,
        because causes: [Cause]? = nil, hazards: Set<Hazard> = []
    ) -> StepID {
        draft.add(
            "create:\(member.name)@\(member.node)",
            .container(.create, member.address, .etcd(member.name)),
            because: causes ?? [.missing("etcd member \(member.name) has no container")],
            after: after,
            done: .etcdMemberHealthy(member.name, isLearner: isLearner), hazards: hazards)
    }

    private func join(_ member: EtcdMember, after: [StepID]) -> [StepID] {
        let added = draft.add(
            "add-etcd:\(member.name)", .etcd(.addLearner, member.name),
            because: [.missing("etcd member \(member.name)")], after: after,
            guards: [.etcdHealthy(besides: [member.name])],
            done: .etcdMemberHealthy(member.name, isLearner: true))
        return [promote(member.name, after: [added])]
    }

    /// Its container ended and etcd does not list it: with its data it can never come back.
    func wasRemoved(_ member: EtcdMember, _ container: ObservedContainer) -> Bool {
        guard container.state != .running, container.managedBy == situation.desired.name,
            situation.observed.etcd[member.name]?.value?.isHealthy != true,
            case .notListed = listing(of: member)
        else { return false }
        return true
    }

    /// etcd takes a member's data for the membership that it was made in: whoever joins starts with
    /// none, so what an earlier membership left goes first.
    func rejoin(
        _ member: EtcdMember, _ container: ObservedContainer?, after: [StepID],
        because reason: String? = nil
    ) -> [StepID] {
        guard container != nil || hasVolume(member) else {
            return join(member, after: after)
        }
        let isLost = container?.hasLostData == true || isEmptied(member)
        switch situation.topology.dataSource(of: member.name.service) {
        case .path(let path):
            draft.block(
                code: .etcdDataDirectoryStale, member.name,
                seen: reason != nil
                    ? "its data is in \(path) on \(member.node), and Matriarch deletes only volumes"
                    : isLost
                        ? "its data in \(path) on \(member.node) is gone, so its container keeps failing"
                        : "it was removed from etcd, but \(path) on \(member.node) still"
                            + " contains its old data",
                expected: "a clean data directory, so that the member can rejoin etcd",
                remedy:
                    "Remove its container, give the member a new name in etcd.members, and apply. The new member keeps its data in a volume."
            )
            return after
        case .volume(let volume):
            var guards = [Guard.etcdForgot(member.name)]
            if let container { guards.append(.containerIs(member.address, id: container.id)) }
            let witness = onlyWitness(against: member)
            let empty = draft.add(
                "discard-etcd-data:\(member.name)",
                .container(
                    .remove(id: container?.id, deletingVolume: volume), member.address,
                    .etcd(member.name)),
                title: !isLost
                    ? "discard its old data"
                    : container == nil ? "remove its volume" : "remove its container",
                because: [
                    .broken(
                        (reason
                            ?? (isLost
                                ? "it has lost its data and rejoins as a new member"
                                : "it was removed from etcd earlier, so its old data cannot be reused"))
                            + (witness.map { "; \($0)" } ?? ""))
                ],
                after: after, guards: guards, done: .commandSucceeded, limit: .seconds(120),
                disruption: witness == nil ? .none : .dataLoss)
            return join(member, after: [empty])
        }
    }

    /// S14: who says so, where that is too few to delete data on another server.
    private func onlyWitness(against member: EtcdMember) -> String? {
        let nodes = Set(
            situation.desired.etcd.members.filter {
                situation.observed.etcd[$0.name]?.value?.isHealthy == true
            }.map(\.node))
        guard !situation.desired.isSingleNode, nodes.count < 2, !nodes.contains(member.node)
        else {
            return nil
        }
        return nodes.first.map { "only \($0) confirms this" } ?? "no declared member confirms this"
    }

    func promote(_ name: EtcdName, after: [StepID]) -> StepID {
        draft.add(
            "promote-etcd:\(name)", .etcd(.promote, name),
            because: [.topology("a learner becomes a voting member once it has caught up")],
            after: after,
            done: .etcdMemberHealthy(name, isLearner: false))
    }
}
