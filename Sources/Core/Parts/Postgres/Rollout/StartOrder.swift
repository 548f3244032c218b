/// S6: which member starts first while no leader answers. Patroni's election ignores members that do not answer, so
/// an older member that is up sooner would become the leader, and the commits that it lacks would be rewound.
struct StartOrder {
    /// The members that already take part in Patroni's election, which compares their WAL positions.
    private let contenders: [MemberName]
    private var copies: [MemberName: Reading<DataCopy?>] = [:]
    /// The servers that could not be observed, and on which no member is known. Any of them may have one.
    private let unseenServers: [NodeName]
    /// The member with the newest data that could be read; `nil` if none could.
    private(set) var first: MemberName?
    /// The readings that the order depends on.
    private(set) var needs: Set<ReadingNeed> = []

    /// - Returns: `nil` if a leader answers, or if Patroni can only elect a member that has every confirmed commit.
    init?(_ situation: Situation) {
        let (topology, observed) = (situation.topology, situation.observed)
        // The guard waits until the members have reached the etcd that this plan starts.
        let race = LeaderRace(topology, situation.health, awaitsEtcd: true)
        guard !race.isSafe else { return nil }
        contenders = race.contenders
        var homes = situation.live.mapValues(\.node)
        for member in topology.members
        where situation.node(member.node) == nil || situation.hasData(member) {
            homes[member.name] = homes[member.name] ?? member.node
        }
        let isMemberMissing = homes.count < topology.desired.postgres.memberCount
        unseenServers = situation.unknownNodes.filter {
            isMemberMissing && topology.desired.mayHoldMembers($0) && !homes.values.contains($0)
        }
        for (name, node) in homes {
            guard situation.node(node) != nil else {
                copies[name] = .unreachable("\(node) could not be checked")
                continue
            }
            copies[name] = observed.dataCopies?[name] ?? .unreachable("not read")
            let address = ContainerAddress(name.service, on: node)
            let source =
                observed.container(address).map { DataCopy.Source.container($0.id) }
                ?? situation.blueprint.spec(address).map {
                    DataCopy.Source(volumesOf: $0, in: topology.desired.project)
                }
            if let source { needs.insert(.dataCopy(name, source, on: node)) }
        }
        first = DataCopies.newest(of: copies) {
            topology.member($0) == nil || Rules.mayNotLead($0, topology, observed)
        }
    }

    /// The other members that may have data; `nil` if not all of them are known.
    fileprivate func rivals(of member: MemberName) -> [MemberName]? {
        unseenServers.isEmpty ? copies.keys.filter { $0 != member }.sorted() : nil
    }

    fileprivate func hasData(_ member: MemberName) -> Bool { copies[member] != nil }

    /// Whether the member's WAL may extend beyond that of `first`.
    fileprivate func mayExceedFirst(_ member: MemberName) -> Bool {
        guard let first else { return true }
        return copies[member].flatMap { DataCopy.doubt($0, beside: copies[first]) } != nil
    }

    /// Why commits may be lost although `first` starts first.
    /// - Parameter follower: a member that waits for a leader if it has WAL that `first` lacks.
    fileprivate func loss(besides follower: MemberName? = nil) -> String? {
        let others = copies.filter { name, copy in
            name != first && !contenders.contains(name) && (name != follower || copy.reason != nil)
        }
        return DataCopy.loss(
            of: others, beside: first.flatMap { copies[$0] },
            unseen: unseenServers.map { "any member on \($0), which could not be checked" })
    }
}

extension Draft {
    /// How the data of a member that a step starts is known not to displace newer data.
    enum StartBasis {
        /// The `StartOrder` decides.
        case comparison
        /// The operation has chosen this member to lead, and asks for any consent that the choice needs.
        case chosen
    }

    /// What a step that starts a member gets in addition.
    struct StartProtection {
        var guards: [Guard] = []
        var after: [StepID] = []
        var causes: [Cause] = []
        /// Why the step requires `--accept data-loss`.
        var loss: String?
        /// Whether the steps that start other members have to wait for this one.
        var isFirst = false
    }

    /// The members in the order in which their starts have to be added.
    func inStartOrder(_ members: [PlacedMember]) -> [PlacedMember] {
        members.puttingLast { $0.name != situation.startOrder?.first }
    }

    /// Applies the rule to a step that starts a member's PostgreSQL: it starts beside a leader that answers, after a
    /// comparison that shows that it cannot displace newer data, or with the hazard `data-loss`.
    func protectNewestData(starting member: MemberName, on basis: StartBasis) -> StartProtection {
        func beside(_ members: [MemberName]) -> [Guard] {
            [.keepsNewestData(member, beside: members)]
        }
        guard basis == .comparison else { return StartProtection(isFirst: true) }
        if let (first, step, basis) = firstStart, first != member {
            let waitsForLeader =
                basis == .comparison && situation.startOrder?.mayExceedFirst(member) != false
            return StartProtection(guards: beside(waitsForLeader ? [] : [first]), after: [step])
        }
        guard let order = situation.startOrder else {
            let isAlone = topology.members.count == 1 && situation.leaving.isEmpty
            return StartProtection(guards: isAlone ? [] : beside([]))
        }
        let rivals = order.rivals(of: member)
        guard order.hasData(member), rivals != [] else { return StartProtection() }
        if let rivals,
            LeaderRace(topology, situation.health, awaitsEtcd: true).compares(member, with: rivals)
        {
            return StartProtection(guards: beside(rivals))
        }
        dataQuestions = order.needs
        guard let first = order.first, first != member else {
            let (loss, isFirst) = (order.loss(), order.first == member)
            return StartProtection(
                guards: loss == nil ? [.keepsNewestData(member, comparing: order.needs)] : [],
                causes: isFirst
                    ? [.topology("it starts first, because it has the newest known data")] : [],
                loss: loss, isFirst: isFirst)
        }
        // No step starts the first member, so it has to be up, or on its way.
        let newest = situation.health[first]
        guard newest.answer != nil || newest.hasStarted(within: Member.grace, on: nil) else {
            return StartProtection(loss: order.loss() ?? "\(first) has newer data, and stays down")
        }
        if let loss = order.loss(besides: member) { return StartProtection(loss: loss) }
        return StartProtection(guards: beside(order.mayExceedFirst(member) ? [] : [first]))
    }
}
