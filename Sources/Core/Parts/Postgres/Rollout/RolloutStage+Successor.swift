/// Who is to take over the lead, once the steps so far are done.
extension RolloutStage {
    /// A member that needs nothing more once the steps so far are done: the preferred leader, in
    /// synchronous mode the standby that will be synchronous, else whom Patroni's priorities name.
    func plannedSuccessor(
        besides old: MemberName, among fit: [MemberName]? = nil,
        restartedLast last: MemberName? = nil
    ) -> MemberName? {
        var eligible = situation.successors.byPriority.filter { name in
            guard name != old, fit?.contains(name) != false,
                !Rules.mayNotLead(name, situation.topology, situation.observed)
            else { return false }
            switch draft.standings[name]?.need {
            case .nothing, .recreation, .creation, .start, .restart, .reinitialization, .newSlot:
                return true
            // Its clone or its rewind is waited for, however long it takes.
            case .patience: return situation.health[name].isComing
            case .unknown, nil: return false
            }
        }
        let standbys = synchronousStandbys
        if standbys > 0 { eligible.removeAll { isNeverSynchronous($0) } }
        if standbys > 0, !makesAllSynchronous {
            let likely = eligible.filter { $0 != last }
            // A synchronous standby that is recreated hands its part to another member meanwhile.
            return likely.first { isSync($0) && !draft.restarted.contains($0) }
                ?? likely.first { !isSync($0) && situation.health.isSound($0) }
                ?? likely.first ?? eligible.first
        }
        let preferred = eligible.filter(situation.topology.preferredLeaders.contains)
            .filter { situation.successors.roomMissing(for: $0) == nil }
        if let first = preferred.first(where: situation.health.isSound) ?? preferred.first {
            return first
        }
        return eligible.first(where: situation.health.isSound) ?? eligible.first
    }

    /// Who takes the lead so that the leader can restart as a replica; `nil` where it has to restart in
    /// its place. In synchronous mode who will be synchronous by then is Patroni's choice.
    func successor(of leader: MemberName, besides others: [MemberName] = []) -> MemberName? {
        fittest(besides: leader, others).flatMap { mayLeadThen($0) ? $0 : nil }
    }

    private func fittest(besides leader: MemberName, _ others: [MemberName]) -> MemberName? {
        // Who is to lead at once has to be fit at once, whoever is preferred.
        let fit = situation.topology.members.map(\.name).filter {
            situation.health.isSound($0) && $0 != leader && !others.contains($0)
        }
        let near = fit.filter { !situation.successors.isFarBehind($0) }
        return plannedSuccessor(besides: leader, among: near.isEmpty ? fit : near)
    }

    /// As the steps so far leave Patroni's configuration.
    var synchronousStandbys: Int {
        Rules.synchronousStandbys(draft.costs.strictMode.configuration)
    }

    private func isSync(_ name: MemberName) -> Bool { situation.health[name].isSynchronous }

    /// The members that take over instead of `successor` if Patroni has made one of them the synchronous
    /// standby by then. No plan can predict that choice: it depends on which replicas stream at the
    /// moment of Patroni's loop. Each is as declared by then, and needs no further hazard or check.
    func alternatives(to successor: MemberName, besides others: [MemberName] = []) -> [MemberName] {
        guard synchronousStandbys > 0, !makesAllSynchronous, let order = collation(of: successor)
        else { return [] }
        return situation.successors.byPriority.filter { name in
            name != successor && name != leader && !others.contains(name)
                && !Rules.mayNotLead(name, situation.topology, situation.observed)
                && !isNeverSynchronous(name) && collation(of: name) == order
                && situation.successors.roomMissing(for: name) == nil
                && ReloadStage(draft).waysInThatLose(name).isEmpty
        }
    }

    /// How a member sorts text once the steps so far are done; `nil` unless it is as declared by then.
    private func collation(of name: MemberName) -> Collation.Order? {
        guard let standing = draft.standings[name], let member = situation.topology.member(name),
            standing.container != nil && standing.changes.isEmpty
                || draft.recreated.union(draft.new).contains(name)
        else { return nil }
        return situation.blueprint.spec(member.address).map(Collation.Order.init)
    }

    /// Whether a step so far takes a member down or starts one, so that Patroni may choose another
    /// synchronous standby.
    var disturbsMembers: Bool {
        !draft.restarted.subtracting(draft.new).isEmpty
            || draft.steps.contains {
                if case .postgres = $0.takesDown(in: situation.topology) { true } else { false }
            }
    }

    /// The members that may lead instead of `leader` after the last switchover so far.
    var alternativeLeaders: [MemberName] {
        draft.steps.compactMap(\.switchoverCandidates).last?.filter { $0 != leader } ?? []
    }

    /// Moves the leader role off a server that is about to stop.
    /// - Parameter members: all members on that server, the leader included.
    func handOver(from leader: MemberName, leaving members: [MemberName], because cause: Cause) {
        let standbys = situation.topology.members.map(\.name).filter(isSync)
        // Patroni names a synchronous standby within seconds, and then keeps it while it streams.
        let awaited =
            standbys.isEmpty && !disturbsMembers
            ? fittest(besides: leader, members).flatMap { isNeverSynchronous($0) ? nil : $0 } : nil
        if let successor = successor(of: leader, besides: members) ?? awaited {
            return switchover(
                from: leader, to: successor, or: alternatives(to: successor, besides: members),
                because: [cause])
        }
        if let standby = standbys.first, standbys.allSatisfy(members.contains),
            fittest(besides: leader, members) != nil
        {
            return draft.block(
                code: .synchronousStandbyOnSameServer, leader,
                seen:
                    "this member is the leader, and its synchronous standby \(standby) is on the same server",
                expected:
                    "a synchronous standby on another server, because Patroni only switches"
                    + " over to a synchronous standby",
                remedy: "Give \(standby) the tag nosync in the manifest, apply, and try again.")
        }
        draft.block(
            code: .noSwitchoverCandidate, leader,
            seen: "this member is the leader, and no member on another server can be promoted"
                + situation.successors.whoMayNotLead,
            expected: "a healthy replica on another server",
            remedy: "Repair or add a replica, or stop the whole cluster: matriarch stop.")
    }

    /// In synchronous mode Patroni hands over to a synchronous standby alone; who that will be after
    /// members were taken down is Patroni's choice, where there are several to choose from.
    func mayLeadThen(_ name: MemberName) -> Bool {
        guard synchronousStandbys > 0 else { return true }
        guard !isNeverSynchronous(name) else { return false }
        return makesAllSynchronous || isSync(name) && !disturbsMembers
    }

    /// A quorum, or as many synchronous standbys as there are replicas.
    private var makesAllSynchronous: Bool {
        synchronousStandbys >= situation.topology.members.count { $0.name != leader }
    }

    /// Patroni may choose a member that leaves while others are taken down, and keeps to it: it has to go
    /// before another can be handed the lead.
    var synchronousStandbyMayLeave: Bool {
        let rivals = situation.leaving.count {
            $0 != leader && !Rules.isNeverSynchronous(situation.observed, $0)
        }
        let standbys = synchronousStandbys
        let replicas = situation.topology.members.count { $0.name != leader } + rivals
        return rivals > 0 && standbys > 0 && standbys < replicas
    }

    func isNeverSynchronous(_ name: MemberName) -> Bool {
        Rules.isNeverSynchronous(situation.topology.tags(of: name))
            || Rules.isNeverSynchronous(situation.observed, name)
    }
}
