/// Who may take over the lead.
extension RolloutStage {
    /// A member that needs nothing more once the steps so far are done: the preferred leader, in
    /// synchronous mode the standby that will be synchronous, else whom Patroni's priorities name.
    func plannedSuccessor(
        besides old: MemberName, among fit: [MemberName]? = nil,
        restartedLast last: MemberName? = nil
    ) -> MemberName? {
        var eligible = byPriority.filter { name in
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
            situation.roomMissing(for: preferred) == nil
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
        let near = fit.filter { !isFarBehind($0) }
        let found = plannedSuccessor(besides: leader, among: near.isEmpty ? fit : near)
        return found.flatMap { mayLeadThen($0) ? $0 : nil }
    }

    /// Why Patroni would not let this member take over if the leader failed now; `nil`: it would.
    func whyItCannotTakeOver(_ name: MemberName) -> String? {
        if let reason = whyItCannotLead(name) { return reason }
        guard
            let end = situation.health.leading?.answer?.location,
            let answer = situation.health[name].answer,
            let here = answer.receivedLocation ?? answer.location
        else { return nil }
        // Patroni compares with what the leader wrote into etcd up to a turn ago: a moment's lag is none.
        let configured = situation.observed.configuration?.value?["maximum_lag_on_failover"]?
            .integer
        let most = max(ByteCount(configured ?? 1 << 20), maxLag)
        let lag = ByteCount(max(0, end.distance(since: here)))
        return lag > most
            ? "it lacks \(lag.rounded) of WAL, more than maximum_lag_on_failover" : nil
    }

    /// Who could take over now, the first choice first.
    var successors: [MemberName] {
        byPriority.filter { $0 != leader && whyItCannotTakeOver($0) == nil }
    }

    /// As the steps so far leave Patroni's configuration.
    var synchronousStandbys: Int {
        Rules.synchronousStandbys(draft.costs.strictMode.configuration)
    }

    /// Those first whose servers have room, of those the ones that are not far behind, then the highest
    /// `failover_priority`, then by name.
    private var byPriority: [MemberName] {
        func rank(_ name: MemberName) -> (Int, Int, Int64) {
            (
                situation.roomMissing(for: name) == nil ? 0 : 1, isFarBehind(name) ? 1 : 0,
                -priority(name)
            )
        }
        // Sorting keeps the order of equals.
        return situation.topology.members.map(\.name).sorted { rank($0) < rank($1) }
    }

    /// Patroni's default is 1.
    private func priority(_ name: MemberName) -> Int64 {
        situation.topology.tags(of: name)["failover_priority"]?.integer ?? 1
    }

    private func isFarBehind(_ name: MemberName) -> Bool {
        if case .streams(.known(let lag), _) = situation.health[name].state {
            lag > situation.maxLag
        } else {
            false
        }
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
