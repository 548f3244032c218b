/// Etcd, one member at a time; learner first, removed before stopped, only while all are
/// healthy (S5).
struct EtcdStage: Stage {
    let draft: Draft

    /// Adds the notes on etcd's compaction and version.
    func advise() {
        draft.tellOfEndlessEtcd()
        EtcdHoles.tell(draft)
    }

    func plan() {
        guard !situation.desired.etcd.isOfOthers else { return refuseOwnMembers() }
        let members = situation.desired.etcd.members
        if isFresh {
            let way = NewEtcdStage(draft)
            let after = draft.prepared + (way?.stopFollowers() ?? [])
            // Who was the synchronous standby went with etcd's data.
            let mayLose = way == nil && situation.live.count > 1
            let why = Cause.topology(
                "etcd has lost its data, including Patroni's state. The PostgreSQL member"
                    + " that starts first becomes the leader, and rows that exist only on another"
                    + " member are lost")
            for member in members {
                draft.etcd.append(
                    create(
                        member, after: after,
                        because: [.missing("etcd does not exist yet")] + (mayLose ? [why] : []),
                        hazards: mayLose ? [.dataLoss] : []))
            }
            return
        }
        if let dispute = Rules.etcdDispute(situation.observed) {
            return draft.block(
                code: .etcdMemberListsDiffer, "etcd", seen: dispute,
                expected: "the same member list on all etcd members",
                remedy: "Run plan again. If the lists still differ, run etcdctl member list on each"
                    + " server. A member that lists only itself was started as a separate cluster: see"
                    + " matriarch explain etcd-member-in-another-cluster. Otherwise, a server whose list"
                    + " differs from all others may be compromised.")
        }
        let room = makeRoom()
        draft.prepared += room
        defer { if draft.etcd.isEmpty { draft.etcd = room } }
        guard let listed = Rules.etcdMembers(situation.observed) else {
            if !moveToNewAddresses() { bringQuorumBack() }
            return
        }
        var last: [StepID] = []
        guard !hasOtherNames(listed) else { return }
        let leaving = leaving(listed)
        // While one is dead, no other may join.
        let dead = leaving.filter { isDead($0) }
        for name in dead { remove(name, besides: dead, after: &last) }
        // A learner first, as etcd takes no second one; then the broken, as nothing else is touched
        // while one is missing. The leader last: there is an election each time that it goes down.
        for rank in 0...3 {
            for member in members where self.rank(member) == rank {
                mend(member, after: &last)
                listByHTTPS(member, after: &last)
            }
        }
        for name in leaving where !dead.contains(name) {
            remove(name, besides: [name], after: &last)
        }
        draft.etcd = last
    }

    /// No quorum answers: those that are down come up side by side, for none can alone. One that
    /// answers lacks nothing but the others: taken down before they are back, it would end the
    /// quorum that they make with it.
    private func bringQuorumBack() {
        let members = situation.desired.etcd.members
        let waiting = members.filter {
            runs($0) && situation.observed.etcd[$0.name]?.value != nil
        }
        var others: [StepID] = []
        for member in members where !waiting.contains(member) {
            var mine: [StepID] = []
            mend(member, after: &mine)
            others += mine
        }
        others += startVotes()
        draft.etcd = others
        // Where all run, what they run with may be what keeps them apart.
        let mayWait = !others.isEmpty || waiting.count < members.count
        for member in waiting {
            // Of two voters none can be spared once both are back: that is for another plan to ask.
            if mayWait, others.isEmpty || knowsFewVoters(member) {
                noteIfChanged(member)
                continue
            }
            var mine = others
            mend(member, after: &mine, awaitingQuorum: mayWait)
            if mine != others { draft.etcd += mine }
        }
    }

    /// It answers without a quorum too.
    private func knowsFewVoters(_ member: EtcdMember) -> Bool {
        let listed = situation.observed.etcd[member.name]?.value?.members ?? []
        return (1...2).contains(listed.count { !$0.isLearner })
    }

    /// Silence would read as "matches the manifest".
    private func noteIfChanged(_ member: EtcdMember) {
        guard case .present(_, let changes) = situation.standing(member.address), !changes.isEmpty
        else { return }
        let fields = changes.map(\.field.name).joined(separator: ", ")
        draft.wait(
            for: member.name,
            "changing its \(fields) requires an etcd quorum. Start the other members. If"
                + " some are permanently lost, remove them from the manifest")
    }

    /// Members that left the manifest and are down, where no quorum answers: it may need their votes
    /// to let them go. Who answers has the list of members, also without a quorum.
    private func startVotes() -> [StepID] {
        let lists = situation.observed.etcd.values.compactMap { $0.value?.members }
        func mayBeMember(_ service: ServiceName) -> Bool {
            lists.isEmpty || lists.contains { $0.contains { $0.name == service.rawValue } }
        }
        return situation.present.filter { address, container in
            situation.desired.isEtcd(container) && situation.blueprint.spec(address) == nil
                && container.managedBy == situation.desired.name && container.state.isStopped
                && mayBeMember(container.service)
        }.map { address, container in
            draft.add(
                "start:\(address.service)@\(address.node)",
                .container(.start, address, .etcd(EtcdName(address.service.rawValue))),
                because: [
                    .broken(
                        "its container \(container.state.phrase). etcd has no quorum, and may need"
                            + " this member's vote before the member can be removed")
                ],
                after: draft.prepared, done: .commandSucceeded)
        }
    }

    /// Members are told apart by name. One whose service has another would be taken for a stranger that
    /// left the manifest, and a second one be made beside it.
    private func hasOtherNames(_ listed: [EtcdPeer]) -> Bool {
        let before = draft.blockers.count
        // Where etcd lists all declared ones, another one left the manifest: none is made beside it.
        let declared = situation.desired.etcd.members.map(\.name.rawValue)
        let isWhole = declared.allSatisfy { name in listed.contains { $0.name == name } }
        for (name, reading) in situation.observed.etcd.sorted(by: { $0.key < $1.key }) {
            guard let id = reading.value?.memberID,
                let peer = listed.first(where: { $0.id == id }), !peer.name.isEmpty,
                peer.name != name.rawValue,
                !isWhole || declared.contains(name.rawValue) || declared.contains(peer.name)
            else { continue }
            let member = situation.desired.etcd.members.first { $0.name == name }
            let service = member?.composeService ?? name.service
            draft.block(
                code: .etcdMemberNameMismatch, name, seen: "its name in etcd is \(peer.name)",
                expected: "the same name in the manifest and in etcd",
                remedy: TextRule.name.isMet(by: peer.name)
                    ? "Declare it under etcd.members as \(peer.name), with service:"
                        + " \(service). This does not restart anything."
                    : "Set ETCD_NAME to \(name) in its compose file, run docker compose up -d"
                        + " \(service) on its server, and declare it as \(name).")
        }
        return draft.blockers.count > before
    }

    /// etcd's members find each other by the addresses in their own list, which outlives a container:
    /// bound to another one, a member is lost to the others.
    func isListedWhereItWillBe(_ member: EtcdMember, _ changes: [FieldChange]) -> Bool {
        var url = EtcdAddress(of: member, in: situation.desired).peerURL
        let peers = situation.observed.etcd.values.compactMap(\.value).flatMap(\.members)
        guard changes.contains(where: { $0.field == .ports }),
            let peer = peers.first(where: { $0.name == member.name.rawValue }),
            let listed = peer.peerURLs.first
        else { return true }
        // The plan itself sees to TLS.
        if listed.hasPrefix("http:") { url = url.replacing("https:", with: "http:") }
        guard !peer.peerURLs.contains(url) else { return true }
        let id = String(peer.id, radix: 16)
        let project = situation.desired.project
        let running =
            runs(member) ? member : situation.desired.etcd.members.first(where: runs) ?? member
        draft.block(
            code: .etcdPeerAddressChanged, member.name,
            seen: "its peer URL in etcd is \(peer.peerURLs.joined(separator: ", "))",
            expected: "\(url), its address after this change",
            remedy: Rules.etcdMembers(situation.observed) == nil
                ? remedyWithoutQuorum
                : "Update the peer URL in etcd while the old address is still reachable. Run on"
                    + " \(running.node): cd \(project.directory) && docker compose -p \(project.name) exec"
                    + " \(running.composeService) etcdctl member update \(id) --peer-urls=\(url)."
                    + " Repeat this for each member, then try again.")
        return false
    }

    /// Nothing of etcd is anywhere, and everywhere was looked.
    var isFresh: Bool {
        guard situation.unknownNodes.isEmpty, !situation.desired.etcd.isOfOthers else {
            return false
        }
        return situation.desired.etcd.members.allSatisfy { member in
            guard let node = situation.node(member.node) else { return false }
            return node.container(member.name.service) == nil
                && !hasVolume(member)
        } && situation.observed.etcd.values.allSatisfy { $0.value == nil }
    }

    private func rank(_ member: EtcdMember) -> Int {
        guard runs(member) else { return 1 }
        if isLearner(member.name) { return 0 }
        return situation.observed.etcd[member.name]?.value?.isLeader == true ? 3 : 2
    }

    func runs(_ member: EtcdMember) -> Bool {
        guard case .present(let container, _) = situation.standing(member.address) else {
            return false
        }
        return container.state == .running
    }

    func isLearner(_ name: EtcdName) -> Bool {
        Rules.etcdMembers(situation.observed)?
            .contains { $0.name == name.rawValue && $0.isLearner } ?? false
    }

    /// Members of etcd that left the manifest.
    private func leaving(_ listed: [EtcdPeer]) -> [EtcdName] {
        let members = situation.desired.etcd.members
        let declared = Set(members.map(\.name))
        let places = Set(members.map { EtcdAddress(of: $0, in: situation.desired).peerURL })
        return listed.filter { peer in
            // One that never started has no name yet, and is told by its address.
            peer.name.isEmpty
                ? places.isDisjoint(with: peer.peerURLs) : !declared.contains(peer.label)
        }.map(\.label).sorted()
    }

    /// It left the manifest and does not answer healthy, as on a server that is gone.
    func isDead(_ name: EtcdName) -> Bool {
        !situation.desired.etcd.members.contains { $0.name == name }
            && situation.observed.etcd[name]?.value?.isHealthy != true
    }

    /// Out of the member list first, then stopped.
    private func remove(_ name: EtcdName, besides: [EtcdName], after last: inout [StepID]) {
        guard draft.isEverythingSeen([name], before: "a member is removed from etcd")
        else { return }
        reportRemovedServer(of: name)
        last = [
            draft.add(
                "remove-etcd:\(name)", .etcd(.remove, name), because: [.leftManifest],
                after: draft.prepared + last, guards: [.etcdHealthy(besides: besides)],
                done: .etcdMemberAbsent(name))
        ]
    }
}
