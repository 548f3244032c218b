/// Replaces etcd members whose data is damaged, or has peer URLs that no longer exist.
extension EtcdStage {
    /// `matriarch rebuild`: the member leaves etcd, and joins again without its data (S5).
    func rebuild(_ name: EtcdName, replacing id: String?) {
        guard let member = situation.desired.etcd.members.first(where: { $0.name == name }),
            draft.isEverythingSeen([name], before: "a member is removed from etcd")
        else { return }
        IdentityStage(draft).refuseOtherCluster()
        guard case .present(let container, let changes) = situation.standing(member.address),
            container.managedBy == situation.desired.name, !hasNewPeerAddress(member)
        else {
            return draft.block(
                code: .containerNotCreated, name,
                seen: "it has no container that was created from this manifest",
                expected: "a container that Matriarch created at the declared address",
                remedy:
                    "Run matriarch apply. If the container was created manually, first remove it and its volume."
            )
        }
        guard container.id == id else { return }
        // The member rejoins under the manifest's peer URL, but starts from the server's compose file.
        let url = EtcdAddress(of: member, in: situation.desired).peerURL
        let listed = Rules.etcdMembers(situation.observed)?.first { $0.name == name.rawValue }
        guard changes.isEmpty, listed?.peerURLs.contains(url) != false else {
            return draft.block(
                code: .containerNotCreated, name,
                seen: "the manifest has changes for it that have not been applied",
                expected:
                    "a member that matches the manifest, because a rebuild applies no changes",
                remedy: "Run matriarch apply, or rebuild with the manifest that was last applied.")
        }
        if case .wait(let reason, _) = Rules.etcdHealthy(besides: [name], situation.observed) {
            return draft.block(
                code: .etcdRebuildNeedsQuorum, name,
                seen: situation.desired.etcd.members.count == 1
                    ? "it is the only etcd member" : reason,
                expected: "a quorum, and all other etcd members to be healthy",
                remedy:
                    "Repair the other members first. If none is left or a majority is lost, see matriarch explain etcd-rebuild-needs-quorum."
            )
        }
        var after: [StepID] = []
        if Rules.etcdForgot(name, situation.observed) != .holds {
            after = [
                forget(
                    member, after: [], guards: [.containerIs(member.address, id: container.id)],
                    because: .topology("etcd accepts a member without data only as a new member"))
            ]
        }
        _ = rejoin(
            member, container, after: after, because: "it gets a new copy from the other members")
    }

    /// Plans for an etcd without a quorum whose members get new addresses. The peer URLs are part of etcd's data,
    /// and changing them takes a quorum. So one member continues alone, and the others join it.
    /// - Returns: `false` if no peer address changes, or if a member answers and `isListedWhereItWillBe` decides.
    func moveToNewAddresses() -> Bool {
        let (members, observed) = (situation.desired.etcd.members, situation.observed)
        let moving = members.filter(hasNewPeerAddress)
        guard members.count > 1, !moving.isEmpty,
            observed.etcd.values.allSatisfy({ $0.value == nil })
        else { return false }
        guard draft.isEverythingSeen(["etcd"], before: "etcd moves to new addresses") else {
            return true
        }
        func end(_ member: EtcdMember) -> Int64 {
            observed.container(member.address)?.finishedAt ?? 0
        }
        let intact = members.filter {
            hasData($0) && observed.container($0.address)?.keepsFailing == false
        }
        // A member that keeps its address may have run alone, without a quorum, so its end says nothing about its
        // data. One that was created after the others had stopped is from an interrupted move, and is the newest.
        let lastEnd = intact.filter(moving.contains).map(end).max() ?? 0
        let candidates = intact.filter {
            moving.contains($0) || (observed.container($0.address)?.createdAt ?? 0) >= lastEnd
        }
        // A member that stopped early has outdated data.
        guard isMajorityMoving,
            situation.present.allSatisfy({ !situation.desired.isEtcd($1) || $1.state.isStopped }),
            let first = candidates.max(by: { end($0) < end($1) }),
            case .present(let container, let changes) = situation.standing(first.address)
        else {
            draft.block(
                code: .etcdPeerAddressChanged, moving.map(\.name.rawValue).joined(separator: ", "),
                seen: "the peer URL would change, and etcd is not responding",
                expected: "a quorum that can update etcd's member list", remedy: remedyWithoutQuorum
            )
            return true
        }
        guard EtcdUpgrade(draft).keepsMinorVersion(first, from: container.image)
        else { return true }
        let url = EtcdAddress(of: first, in: situation.desired).peerURL
        let founded = draft.add(
            "found-etcd:\(first.name)", .task(FoundEtcd(member: first.name, peerURL: url)),
            because: [
                .broken(
                    "etcd's member list has the old peer URLs, so the members cannot form a quorum"),
                .topology(
                    "if this member was cut off before it stopped, its record of the synchronous standby and of Patroni's configuration is outdated. To use another member, remove this one's container"
                ),
            ],
            after: draft.prepared,
            guards: [.containerIs(first.address, id: container.id)]
                + members.map(\.address).map {
                    observed.container($0) == nil ? .containerMissing($0) : .containerDown($0)
                },
            done: .commandSucceeded)
        draft.etcd = [
            draft.add(
                "recreate:\(first.name)@\(first.node)",
                .container(.recreate, first.address, .etcd(first.name)),
                because: changes.map(\.cause) + [
                    .broken("its container \(container.state.phrase)")
                ], after: [founded],
                guards: [.containerDown(first.address)],
                done: .etcdMemberHealthy(first.name, isLearner: false))
        ]
        for member in members where member != first {
            draft.etcd = rejoin(
                member, observed.container(member.address), after: draft.etcd,
                because: "it gets a new copy of etcd's data from \(first.name)")
        }
        return true
    }

    var remedyWithoutQuorum: String {
        guard isMajorityMoving else {
            return
                "Start the etcd members that keep their addresses, with matriarch restart NAME. Then run matriarch plan again."
        }
        return
            "If the old addresses are gone, stop the cluster with matriarch stop. Then run matriarch apply,"
            + " which restarts etcd from one member's data."
    }

    private var isMajorityMoving: Bool {
        let members = situation.desired.etcd.members
        return members.count {
            hasNewPeerAddress($0) || situation.observed.container($0.address) == nil
        } * 2 >= members.count
    }

    private func hasNewPeerAddress(_ member: EtcdMember) -> Bool {
        let ports = situation.bindings(of: member.address, at: ContainerPort.etcdPeer)
        return Set(ports.map(\.host)).count > 1
            || situation.hasNewAddress(member.address, at: ContainerPort.etcdPeer)
    }
}

extension Look {
    /// The goal of `matriarch rebuild NAME`.
    package func rebuild(of name: String) -> Goal {
        if let member = topology.desired.etcd.members.first(where: { $0.name.rawValue == name }) {
            return .etcdRebuilt(
                member.name, on: member.node, container: observed.container(member.address)?.id)
        }
        return .rebuilt(
            MemberName(name), since: observed.members[MemberName(name)]?.value?.startedAt)
    }
}
