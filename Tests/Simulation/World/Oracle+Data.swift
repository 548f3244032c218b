@testable import Core

/// S16: a restore or a recovery keeps the data that it replaces, and no member leads with other data than was chosen.
extension Oracle {
    /// The data that an operator chose, and the member that has it.
    struct Choice: Sendable {
        var member: MemberName
        var identity: DataIdentity
        /// Whether a leader was elected since. Ordinary failovers may follow the first election.
        var hasLeader = false
    }

    mutating func choose(_ member: MemberName, with identity: DataIdentity) {
        choice = Choice(member: member, identity: identity)
    }

    /// From now on, these directories have to exist, in place or set aside.
    mutating func protect(_ directories: some Sequence<DataDirectory>) {
        protected.formUnion(directories.map(\.id))
    }

    mutating func lookForEarlierData(_ world: World) {
        let present = world.data.values.map(\.id) + world.dataAside.map(\.id)
        for id in protected.subtracting(present).sorted() {
            note("S16: the earlier data directory \(id) no longer exists", at: world.now)
            protected.remove(id)
        }
    }

    /// Matriarch cannot stop a person from starting a member, so it answers only for those that it started.
    mutating func leads(_ member: MemberName, with identity: DataIdentity?, at now: Duration) {
        guard let choice else { return }
        let isOther =
            identity?.history != choice.identity.history
            || !choice.hasLeader && member != choice.member
        if isOther, !startedByHand.contains(member.service) {
            note("S16: \(member) leads with other data than was chosen", at: now)
        }
        self.choice?.hasLeader = true
    }

    /// For how many seconds a start can go unnoticed, because it came between a guard and its act.
    private static let startRace: Int64 = 2

    /// A member that runs during these operations could become the leader, or already is.
    mutating func dataIsReplaced(by operation: DataOperation, in world: World) {
        switch operation {
        case .setAside(let task) where task.restore == nil: return
        case .ownTimeline(let task) where task.verb == .check: return
        case .foundEtcd, .upgrade, .reclone, .forgetAside, .mark: return
        case .setAside, .restore, .ownTimeline, .forgetLeaders, .bringBack: break
        }
        for member in world.instances.keys {
            guard let since = world.container(of: member)?.container.startedAt,
                world.clock - since > Self.startRace
            else { continue }
            note(
                "S16: \(operation.told) while \(member) runs, and could lead with other data than was chosen",
                at: world.now)
        }
    }

    /// A replica that starts is rewound to its leader, so it must have no rows of its own after a recovery.
    mutating func starts(_ service: ServiceName, in world: World) {
        let member = MemberName(service.rawValue)
        let isUndisturbed = startedByHand.isEmpty
        startedByHand.remove(service)
        // The member that `start` brings up first is the one whose data it has chosen.
        if goal(in: world) == .working(nil), world.instances.keys.isEmpty,
            let identity = world.directory(of: member)?.identity
        {
            choose(member, with: identity)
            // The key may admit only another member, whose rows S19 checks.
            choice?.hasLeader = world.dcs.sync != nil
        }
        guard isUndisturbed, case .recovered(let kept, _, _) = goal(in: world), member != kept,
            world.directory(of: member) != nil, let own = world.log.copies[member],
            let leaders = world.log.copies[kept]
        else { return }
        let rows = world.log.rows(of: own, beyond: leaders)
        if rows > 0 {
            note("S16: \(member) starts with \(rows) rows that \(kept) lacks", at: world.now)
        }
    }

    /// The risk of a step that only starts a member, and has the hazard `data-loss`.
    static let olderDataLeads = "older data leads"

    /// S6: Patroni ignores members that do not answer, so the first member that is up decides which rows survive.
    mutating func bringsUp(_ service: ServiceName, in world: World) {
        let member = MemberName(service.rawValue)
        guard world.instances[member] == nil, world.directory(of: member) != nil,
            let own = world.log.copies[member]
        else { return }
        if world.instances.keys.isEmpty, world.now - lastLed > Self.grace { isColdStart = true }
        // Beside running members, the `/sync` key protects the rows, or else the election compares them.
        let isElection =
            world.now - lastLed > Self.grace && world.dcs.sync == nil
            && world.dcs.leader.flatMap { world.instances[$0] } == nil
        // In these goals, the operator chooses the data.
        guard isColdStart || isElection, !stopsCluster(in: world) else { return }
        let accepted = ["data-loss", Self.olderDataLeads].flatMap { risk in
            actor.flatMap { world.controllers[$0]?.accepted[risk] } ?? []
        }
        func lacking(_ place: Log.Place) -> Int {
            world.log.rows(of: world.log.confirmed, beyond: place)
        }
        let contenders = world.instances.names(where: \.takesSessions)
        let best = ([own] + contenders.compactMap { world.log.copies[$0] }).map(lacking).min() ?? 0
        let newer = members(in: world).sorted().first { other in
            world.directory(of: other)?.isWrecked == false
                && world.log.copies[other].map { lacking($0) < best } == true
        }
        if let newer, accepted.isEmpty {
            note("S6: \(member) starts before \(newer), which has newer rows", at: world.now)
        }
    }

    func goal(in world: World) -> Goal {
        actor.flatMap { world.controllers[$0]?.goal } ?? .manifest
    }

    /// Whether the acting plan stops the whole cluster, which S1, S2 and S5 allow for these goals.
    func stopsCluster(in world: World) -> Bool {
        switch goal(in: world) {
        case .stopped, .recovered, .restored, .upgradeUndone, .restoreUndone, .destroyed: true
        default: false
        }
    }
}
