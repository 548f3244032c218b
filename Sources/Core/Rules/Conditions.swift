extension Rules {
    func progress(of condition: Condition) -> Verdict {
        switch condition {
        case .commandSucceeded: return .holds
        case .imagePresent(let node, let image):
            return onNode(node) {
                $0.images[image] == nil ? .wait("\(image) is not on \(node) yet") : .holds
            }
        case .containerHealthy(let address): return containerHealthy(address)
        case .containerStopped(let address):
            return onNode(address) {
                $0?.state.isDown == false ? .wait("\(address) is still running") : .holds
            }
        case .containerAbsent(let address, let id):
            return onNode(address.node) { node in
                node.containers.contains { $0.id == id }
                    ? .wait("\(address) still exists") : .holds
            }
        case .etcdMemberHealthy(let name, let isLearner):
            return etcdMemberHealthy(name, isLearner: isLearner)
        case .etcdMemberAbsent(let name):
            guard let list = Self.etcdMembers(observed) else {
                return .wait("no etcd member is responding")
            }
            return list.contains { $0.label == name }
                ? .wait("etcd still lists \(name)") : .holds
        case .leads(let member):
            let progress = leads(member)
            return progress == .holds ? followed(member, maxLag: maxLag) : progress
        case .leadsFirst where health.isPaused, .memberServes where health.isPaused:
            return .failing(
                "Patroni is paused (maintenance mode) and does not start members. To"
                    + " resume it, run matriarch resume",
                patience: .seconds(5))
        case .leadsFirst(let member):
            // It never gets there by itself.
            if health.leaders.isEmpty, let activity = health[member].activity,
                activity.isOnOtherTimeline, let complaint = activity.complaint
            {
                return .failing(
                    "\(member) cannot start: \(complaint). Starting would require following"
                        + " another member's timeline. To continue from its own data instead, run"
                        + " matriarch recover --keep \(member)",
                    patience: .zero)
            }
            return leads(member)
        case .memberServes(let member):
            return health[member].serves ? .holds : progress(of: .leadsFirst(member))
        case .someoneLeads:
            return health.leader.map(leads)
                ?? .wait(health.unsettled ?? "no member reports being the leader")
        case .followsOtherSite: return followsOtherSite
        case .leaderReplaced(let member):
            return health.leader == member
                ? .wait("\(member) is still the leader") : progress(of: .someoneLeads)
        case .leaderRuns(let version):
            let progress = progress(of: .someoneLeads)
            return progress != .holds || observed.leaderVersion == version
                ? progress : .wait("the leader does not run PostgreSQL \(version)")
        case .streaming(let member, let maxLag):
            return health[member].state == .leads
                ? .failing(
                    "\(member) is running, but has been promoted meanwhile. The leader has changed,"
                        + " so the remaining steps need a new plan", patience: .zero)
                : healthy(member, maxLag: maxLag)
        case .memberHealthy(let member, let maxLag):
            return healthy(member, maxLag: maxLag)
        case .noPendingRestart(let member, let maxLag):
            return health[member].answer?.pendingRestart == true
                ? .wait("\(member) has not restarted yet")
                : healthyAndFollowed(member, maxLag: maxLag)
        case .restarted(let member, let since, let maxLag):
            return health[member].answer?.startedAt == since
                ? .wait("\(member) has not restarted yet")
                : healthyAndFollowed(member, maxLag: maxLag)
        case .configurationHolds(let wanted):
            guard let live = observed.configuration?.value else {
                return .wait("Patroni's configuration was not read")
            }
            return ConfigurationDifference.patch(from: live, to: wanted) == nil
                ? .holds : .wait("Patroni does not show the new configuration yet")
        case .memberForgotten(let member):
            guard let leader = health.leader, let view = observed.views[leader]?.value else {
                return .wait("the leader's view of the cluster could not be read")
            }
            return view.members.contains { $0.name == member }
                ? .wait("Patroni still lists \(member)") : .holds
        case .componentWorks(let address, let formerPlaces):
            return componentWorks(address, topology.with(formerPlaces: formerPlaces))
        }
    }

    /// What has to be fresh before `isMet` means anything.
    package static func needs(_ condition: Condition) -> Set<ReadingNeed> {
        switch condition {
        case .commandSucceeded: []
        case .imagePresent(let node, _): [.node(node)]
        case .containerHealthy(let address), .containerStopped(let address),
            .containerAbsent(let address, _):
            [.node(address.node)]
        case .etcdMemberHealthy, .etcdMemberAbsent: [.etcd]
        case .leads, .leadsFirst, .memberServes, .someoneLeads, .leaderReplaced, .leaderRuns,
            .followsOtherSite,
            .streaming,
            .memberHealthy,
            .noPendingRestart,
            .restarted,
            .memberForgotten:
            [.patroni]
        case .configurationHolds: [.configuration]
        case .componentWorks(let address, _): [.component(address)]
        }
    }

    private func healthyAndFollowed(_ member: MemberName, maxLag: ByteCount) -> Verdict {
        let progress = healthy(member, maxLag: maxLag)
        return progress == .holds && health[member].state == .leads
            ? followed(member, maxLag: maxLag) : progress
    }

    private func containerHealthy(_ address: ContainerAddress) -> Verdict {
        onNode(address) { container in
            guard let container else { return .wait("\(address) does not exist yet") }
            switch (container.state, container.health) {
            case (.running, nil), (.running, .healthy): return .holds
            case (.running, .starting): return .wait("\(address) is starting")
            case (.running, .unhealthy): return .wait("\(address) is unhealthy")
            case (let state, _): return .wait("\(address) \(state.phrase)")
            }
        }
    }

    static func etcdMembers(_ observed: Observed) -> [EtcdPeer]? {
        observed.etcd.sorted { $0.key < $1.key }.compactMap(\.value.value)
            .first { $0.isHealthy }?.members
    }

    private func etcdMemberHealthy(_ name: EtcdName, isLearner: Bool) -> Verdict {
        guard let reading = observed.etcd[name] else { return .wait("\(name) was not checked") }
        switch reading {
        case .unreachable(let reason), .notObserved(let reason):
            return .wait("\(name) is not responding: \(reason)")
        case .known(let own):
            // A learner answers its status and nothing else: the others' list has the rest.
            guard own.isHealthy || isLearner else { return .wait("\(name) is not healthy yet") }
            guard
                let peer = (Self.etcdMembers(observed) ?? own.members).first(where: {
                    $0.name == name.rawValue
                })
            else { return .wait("etcd does not list \(name) yet") }
            return peer.isLearner == isLearner || isLearner
                ? .holds : .wait("\(name) is still a learner")
        }
    }

    private func leads(_ member: MemberName) -> Verdict {
        guard health.leaders == [member] else {
            guard health.leaders.isEmpty else {
                let others = health.leaders.map(\.rawValue).joined(separator: ", ")
                return .wait("\(others) reports being the leader")
            }
            // The first member of a standby site copies the primary site before it leads.
            if health[member].isBeingCloned, topology.desired.isStandbySite {
                return .underWay("\(member) is copying the primary site")
            }
            // Spilo starts a Patroni that cannot make the cluster five times, and never again.
            let isSilent = observed.members[member].map { $0.value == nil } ?? false
            return .wait(
                "\(member) has not become the leader yet"
                    + (isSilent ? ", and its Patroni is not responding yet" : ""),
                detail: log(of: member))
        }
        guard health[member].state == .leads else {
            return .wait("\(member) is being promoted")
        }
        guard let view = observed.views[member]?.value else {
            return .wait("\(member)'s view of the cluster was not read")
        }
        return view.leaders == [member]
            ? .holds : .wait("etcd does not list \(member) as the leader yet")
    }

    /// Why it does not start, Postgres says there.
    private func log(of member: MemberName) -> String {
        let node = topology.member(member)?.node.rawValue ?? "its server"
        return "read the log of \(member) on \(node): \(topology.desired.compose("logs", member))"
    }

    /// A leader that is new or restarted has cut its replicas off: they come back in seconds.
    private func followed(_ leader: MemberName, maxLag: ByteCount) -> Verdict {
        let others = Self.withoutRoom(topology, observed).union([leader])
        let verdict = othersStreaming(besides: others, maxLag: maxLag)
        guard case .wait = verdict else { return verdict }
        return health.members.values.sorted { $0.name < $1.name }.lazy
            .compactMap(whyItNeverStreams).first ?? verdict
    }

    private func healthy(_ name: MemberName, maxLag: ByteCount) -> Verdict {
        let member = health[name]
        guard let complaint = member.complaint(maxLag: maxLag) else { return .holds }
        if case .seen(let words, let attempt) = member.recovery {
            return .underWay("\(name) \(words)", attempt: attempt)
        }
        if !health.isPaused, member.answer == nil {
            // One that was just made is in nobody's list.
            return .wait(
                "\(name) is not responding yet",
                detail: observed.members[name]?.reason ?? "no other member lists it yet")
        }
        // Long enough for a turn or two of Patroni, which may try again.
        if health.leader != nil, !health.isPaused, member.isWrecked {
            return .failing("\(complaint): \(log(of: name))", patience: .seconds(60))
        }
        if let end = whyItNeverStreams(member) { return end }
        // In a pause Patroni starts nothing, whatever the wait.
        return .wait(
            health.isPaused
                ? "\(complaint), and Patroni is paused (maintenance mode), so it does not"
                    + " start members until you run matriarch resume" : complaint)
    }

    private func whyItNeverStreams(_ member: Member) -> Verdict? {
        guard health.leading?.serves == true, !health.isPaused, member.isHeldUp,
            let complaint = member.complaint(maxLag: maxLag)
        else { return nil }
        return member.wayBack.map {
            .failing("\(complaint). To fix this, \($0)", patience: .seconds(60))
        } ?? .failing(complaint, patience: .seconds(120))
    }

    private func componentWorks(_ address: ContainerAddress, _ topology: Topology) -> Verdict {
        guard let component = topology.desired.components.declared(address.service) else {
            return .wait("\(address) is not declared")
        }
        let title = "\(type(of: component).title) on \(address.node)"
        switch observed.components[address.service]?[address.node] {
        case nil: return .wait("\(title) was not checked")
        case .unreachable(let reason), .notObserved(let reason):
            return .wait("\(title) is not responding: \(reason)")
        case .known(let answer):
            let complaint =
                component.outdated(answer, on: address.node, topology)?.description
                ?? component.trouble(answer, on: address.node).map { "\(title) \($0)" }
            return complaint.map { .wait($0) } ?? .holds
        }
    }
}
