/// One look at a cluster, and the plan that was made from it.
package struct Look: Sendable {
    let health: ClusterHealth
    package internal(set) var plan: Plan
    /// The manifest's cluster with its places and its files.
    package let blueprint: Blueprint
    /// Servers in maintenance, where others are at work: the plan has nothing for them.
    var leftAlone: Set<NodeName> = []
    /// Whether the plan recreates a member with another image.
    var changesPostgresImage = false
    /// The readings of the members' data that decide which member starts first.
    var dataQuestions: Set<ReadingNeed> = []
    /// The hazards that were accepted before planning.
    var accepted: Set<Hazard> = []
    /// The steps that are postponed with others.
    var stepGroups: [StepGroup] = []
    /// The steps that rely on each entry of the manifest's `accept`, including those that are postponed.
    var consentUses: [String: Set<StepID>] = [:]

    package var observed: Observed { health.observed }
    package var topology: Topology { blueprint.topology }
}

extension Look {
    /// What an apply would wait for first.
    package var transition: String? {
        guard !isUrgent else { return nil }
        return Rules(topology: topology, health: health).switchInProgress
            ?? Transition.seen(in: observed, of: topology)
    }

    /// Whether writes are failing, and the plan can end that sooner than waiting would.
    var isUrgent: Bool {
        guard plan.blockers.isEmpty else { return false }
        // Without the operator's consent, a leader that is restarting gets its time.
        if plan.steps.first?.action.task is KillLeader { return accepted.contains(.outage) }
        if health.whyWritesWait != nil {
            return plan.steps.contains {
                if case .patroni(.configure(let patch)) = $0.action {
                    return !StrictMode.isOn(observed.configuration?.value?.merged(with: patch))
                }
                return $0.startsMemberOrEtcd
            }
        }
        return onlyStartsLeader
            || health.leaders.isEmpty && plan.steps.contains(where: \.startsMemberOrEtcd)
                && LeaderElection(health, topology).needsHelp
    }

    /// Whether the plan is to start a stopped leader before its key runs out, and the manifest wants that. Any other
    /// change needs a leader to be planned well. Without one, Patroni's settings get no step at all.
    private var onlyStartsLeader: Bool {
        let desired = topology.desired
        guard desired.rollout.recoveryTimes.startsLeader, let leader = health.stoppedLeader,
            plan.blockers.isEmpty, plan.steps.count == 1,
            case .container(.start, let address, _) = plan.steps[0].action,
            address.service == leader.service,
            let settings = observed.configuration?.value
        else { return false }
        return ConfigurationDifference.patch(
            from: settings, to: topology.wantedConfiguration(observed), key: observed.key) == nil
    }

    /// What Postgres has to be asked for this plan, besides its vitals: how large the leader is, and which of its
    /// tables no replica has. That takes long to count.
    /// - Parameter withCosts: also what is lost with the leader's place. Whether a copy of it has room is no cost,
    ///   but may be in the way.
    func questionsToPostgres(withCosts: Bool = true) -> Set<ReadingNeed> {
        var questions = Set(
            plan.steps.flatMap(\.guards).compactMap {
                if case .canCopyLeader(let name) = $0 {
                    ReadingNeed.leaderAccess(name)
                } else {
                    nil
                }
            })
        if let leader, health.stuckLeader == nil,
            plan.steps.contains(where: {
                $0.copiesLeader
                    || withCosts && $0.takesDown(in: topology) == .postgres(leader)
            })
        {
            questions.insert(.activityOf(leader))
        }
        if withCosts { questions.formUnion(dataQuestions) }
        for case .keepsData(let address, _, _) in plan.steps.flatMap(\.guards)
        where withCosts && observed.container(address).map({ $0.dataPlaces.value == nil }) == true {
            questions.insert(.dataPlaces(address))
        }
        if let leader, withCosts, changesPostgresImage {
            questions.formUnion([.activityOf(leader), .extensions])
        }
        return questions
    }

    /// The same observation for display, without the notes that earlier plans of this operation have shown. Notes
    /// that explain the outcome of an apply, or warn of data loss, are repeated.
    func omittingNotes(of earlier: [Look]) -> Look {
        let plan = plan.omitting(earlier.flatMap(\.plan.notes))
        return Look(
            health: health, plan: plan, blueprint: blueprint, leftAlone: leftAlone,
            changesPostgresImage: changesPostgresImage)
    }

    /// Nodes that could not be looked at.
    package var unseen: [NodeName] {
        topology.desired.nodes.map(\.name).filter { observed.nodes[$0]?.value == nil }
    }

    /// Nodes that could be looked at, and that the plan may be about. On the others no lock is held: they may
    /// be switched off at any time.
    var reached: [NodeName] {
        topology.desired.nodes.map(\.name).filter {
            observed.nodes[$0]?.value != nil && !leftAlone.contains($0)
        }
    }

    /// The member that says of itself that it leads, where exactly one does.
    package var leader: MemberName? { observed.leader }

    /// The nodes as they are taken down one after another: the leader's last, so that the lead moves once.
    package var nodesInTurn: [NodeName] {
        let last = leader.flatMap { topology.member($0)?.node }
        return topology.desired.nodes.map(\.name).puttingLast { $0 == last }
    }
}

extension Step {
    fileprivate var startsMemberOrEtcd: Bool {
        switch action {
        case .container(.start, _, .postgres), .container(.start, _, .etcd): true
        default: false
        }
    }
}
