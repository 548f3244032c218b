/// Who could take over the lead as things are. Plans, concerns and reports all go by it.
struct Successors {
    let topology: Topology
    let health: ClusterHealth
    private var observed: Observed { health.observed }
    private var maxLag: ByteCount { topology.desired.rollout.maxLag }

    /// Who would if the leader failed now, the first choice first.
    var ready: [MemberName] {
        byPriority.filter { $0 != health.leader && whyItCannotTakeOver($0) == nil }
    }

    /// Why the lead cannot be handed to this member now; `nil` when it can.
    func whyItCannotLead(_ name: MemberName) -> String? {
        if Rules.mayNotLead(name, topology, observed) {
            return "its tags prevent its promotion"
        }
        guard health.isSound(name) else { return "it is not a healthy replica" }
        if health[name].answer?.lacksWatchdog == true {
            return "it requires a watchdog device that it cannot use"
        }
        guard case .streams(_, let isSync) = health[name].state else {
            return "it is not streaming"
        }
        let standbys = Rules.synchronousStandbys(observed.configuration?.value)
        return standbys > 0 && !isSync
            ? "it is not \(standbys == 1 ? "the" : "a") synchronous standby" : nil
    }

    /// Patroni makes a replica that streams synchronous within seconds.
    func lacksOnlySynchrony(_ name: MemberName) -> Bool {
        guard case .streams(_, syncStandby: false) = health[name].state,
            Rules.synchronousStandbys(observed.configuration?.value) > 0
        else { return false }
        return !Rules.mayNotLead(name, topology, observed)
            && health[name].answer?.lacksWatchdog != true
    }

    /// Why Patroni would not let this member take over if the leader failed now; `nil`: it would.
    func whyItCannotTakeOver(_ name: MemberName) -> String? {
        if let reason = whyItCannotLead(name) { return reason }
        // Without a leader that reaches etcd, the cause is etcd's, and is reported as that.
        if health[name].silence != nil, health.leading?.silence == nil {
            return "it cannot reach etcd"
        }
        guard
            let end = health.leading?.answer?.location,
            let answer = health[name].answer,
            let here = answer.receivedLocation ?? answer.location
        else { return nil }
        // Patroni compares with what the leader wrote into etcd up to a turn ago: a moment's lag is none.
        let most = max(observed.maximumLagOnFailover, maxLag)
        let lag = ByteCount(max(0, end.distance(since: here)))
        return lag > most
            ? "it is \(lag.rounded) behind, which exceeds maximum_lag_on_failover" : nil
    }

    /// Those first that have disk space and their watchdog, of those the ones that are not far behind, then the highest
    /// `failover_priority`, then by name.
    var byPriority: [MemberName] {
        func rank(_ name: MemberName) -> (Int, Int, Int64) {
            (
                roomMissing(for: name) == nil && health[name].answer?.lacksWatchdog != true ? 0 : 1,
                isFarBehind(name) ? 1 : 0,
                -priority(name)
            )
        }
        // Sorting keeps the order of equals.
        return topology.members.map(\.name).sorted { rank($0) < rank($1) }
    }

    /// Patroni's default is 1.
    private func priority(_ name: MemberName) -> Int64 {
        topology.tags(of: name)["failover_priority"]?.integer ?? 1
    }

    func isFarBehind(_ name: MemberName) -> Bool {
        if case .streams(.known(let lag), _) = health[name].state {
            lag > maxLag
        } else {
            false
        }
    }

    /// ` (postgres-2 is tagged never to lead)`, for whoever wonders why nobody can; empty: none is.
    var whoMayNotLead: String {
        let names = topology.members.map(\.name).filter {
            $0 != health.leader && Rules.mayNotLead($0, topology, observed)
        }
        guard !names.isEmpty else { return "" }
        let list = names.map(\.rawValue).joined(separator: ", ")
        return " (\(list) \(names.count == 1 ? "is" : "are") excluded from promotion by tags)"
    }

    /// `node-3 has 67 MB free`, where that is too little for a leader: nobody can write on a full disk.
    /// `nil`: there is room, or nobody knows.
    func roomMissing(for member: MemberName) -> String? {
        guard let node = topology.member(member)?.node else { return nil }
        return DiskRoom.all(on: observed.nodes[node]?.value).first {
            $0.level == .critical && topology.has(member, on: $0)
        }.map { "\(node) has \($0.free.rounded) free" }
    }
}

extension ClusterHealth {
    /// How much of the last leader's WAL a member lacks at least while there is no leader, according to
    /// the member's own `GET /cluster` (S14). Patroni compares with the position that the leader last
    /// wrote to etcd, which is up to one loop older than the leader's end.
    func lagBehindLastLeader(_ name: MemberName) -> ByteCount? {
        lockHolder == nil && leaders.isEmpty ? observed.listedLag(of: name) : nil
    }

    /// The target of a switchover that may go to one of several members: the one that leads already,
    /// else the first that is a synchronous standby, else the planned one.
    func successor(planned: MemberName, alternatives: [MemberName]) -> MemberName {
        let candidates = [planned] + alternatives
        return candidates.first { $0 == leader } ?? candidates.first { self[$0].isSynchronous }
            ?? planned
    }
}

extension Situation {
    var successors: Successors { Successors(topology: topology, health: health) }
}

extension Look {
    var successors: Successors { Successors(topology: topology, health: health) }
}

extension Look {
    /// Whether there is no failover candidate only because Patroni has yet to choose a synchronous standby.
    var awaitsSynchronousStandby: Bool {
        let successors = Successors(topology: topology, health: health)
        return leader != nil && successors.ready.isEmpty
            && topology.members.map(\.name).contains(where: successors.lacksOnlySynchrony)
    }
}
