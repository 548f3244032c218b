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
        if let preferred = situation.rollout.preferredLeader, eligible.contains(preferred),
            situation.successors.roomMissing(for: preferred) == nil
        {
            return preferred
        }
        return eligible.first(where: situation.health.isSound) ?? eligible.first
    }

    /// Who takes the lead so that the leader can restart as a replica; `nil` where it has to restart in
    /// its place. In synchronous mode who will be synchronous by then is Patroni's choice.
    func successor(of leader: MemberName, besides others: [MemberName] = []) -> MemberName? {
        // Who is to lead at once has to be fit at once, whoever is preferred.
        let fit = situation.topology.members.map(\.name).filter {
            situation.health.isSound($0) && $0 != leader && !others.contains($0)
        }
        let near = fit.filter { !situation.successors.isFarBehind($0) }
        let found = plannedSuccessor(besides: leader, among: near.isEmpty ? fit : near)
        return found.flatMap { mayLeadThen($0) ? $0 : nil }
    }

    /// As the steps so far leave Patroni's configuration.
    var synchronousStandbys: Int {
        Rules.synchronousStandbys(draft.costs.strictMode.configuration)
    }

    private func isSync(_ name: MemberName) -> Bool {
        if case .streams(_, true) = situation.health[name].state { true } else { false }
    }

    /// In synchronous mode Patroni hands over to a synchronous standby alone; who that will be after
    /// members were taken down is Patroni's choice, where there are several to choose from.
    func mayLeadThen(_ name: MemberName) -> Bool {
        guard synchronousStandbys > 0 else { return true }
        guard !isNeverSynchronous(name) else { return false }
        return makesAllSynchronous || isSync(name) && draft.lastTakenDown.isEmpty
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
