/// All members stop, one of them gets its data and leads, and the others follow it. So nobody takes the lead
/// with other data.
struct ColdStart {
    let draft: Draft
    /// What the next step comes after.
    var after: [StepID] = []

    /// Those that have a container.
    var members: [PlacedMember] {
        draft.topology.members.filter { draft.situation.observed.container($0.address) != nil }
    }

    private var areDown: [Guard] { members.map { .containerDown($0.address) } }

    /// One after the other: the last one has all there is.
    mutating func stop(
        _ members: [PlacedMember], while takedown: TakedownReason, guards: [Guard] = [],
        because cause: String
    ) {
        for member in members {
            let container = draft.situation.observed.container(member.address)
            guard container?.state.isStopped == false else { continue }
            let stopped = draft.add(
                "stop:\(member.name)", .member(.stop, member), because: [.topology(cause)],
                after: after, while: takedown, guards: guards,
                done: .containerStopped(member.address))
            after = [stopped]
        }
    }

    /// - Parameter restore: replaces the data of all members, so none of them may run.
    mutating func setAside(
        _ members: [PlacedMember], for restore: RestoreData? = nil, because cause: String
    ) {
        let steps = members.map { member in
            draft.add(
                "set-aside:\(member.name)",
                .task(SetDataAside(member: member.name, restore: restore)),
                because: [.topology(cause)], after: after,
                guards: restore == nil ? [.containerDown(member.address)] : areDown,
                done: .commandSucceeded, limit: SetDataAside.limit)
        }
        if !steps.isEmpty { after = steps }
    }

    /// While no member runs.
    mutating func run(
        _ name: String, _ task: some Action.Task, because causes: [Cause],
        limit: Duration? = MakeBackup.limit, disruption: Disruption = .none
    ) {
        let step = draft.add(
            name, .task(task), because: causes, after: after, guards: areDown,
            done: .commandSucceeded, limit: limit, disruption: disruption)
        after = [step]
    }

    /// - Parameter system: whose data it has, where that is another one's.
    mutating func lead(_ first: PlacedMember, of system: String? = nil, because cause: String) {
        let name = first.name
        after = selectPrograms(of: first)
        forgetLeaders(of: system, because: "\(name) becomes the leader")
        let started = draft.add(
            "start:\(name)", .member(.start, first), because: [.topology(cause)], after: after,
            startsBy: .chosen, guards: areDown, done: .leadsFirst(name))
        after = [started]
    }

    /// Clears the leader state in etcd, so that whichever member starts first can become the leader.
    mutating func forgetLeaders(of system: String?, because cause: String) {
        let (desired, observed) = (draft.situation.desired, draft.situation.observed)
        if desired.etcd.isOfOthers, Rules.etcdMembers(observed) == nil {
            draft.block(
                code: .externalEtcdUnavailable, "etcd",
                seen: "Matriarch gets no response from etcd",
                expected: "access to etcd, so that \(cause)",
                remedy: desired.hasClosedEtcd
                    ? "Use patronictl, or restore a copy alongside the cluster. Matriarch"
                        + " has no credentials for this etcd."
                    : "Repair etcd first. Matriarch does not manage an external etcd.")
        }
        run(
            "forget-leaders", ForgetLeaders(system: system), because: [.topology(cause)], limit: nil
        )
    }

    /// Side by side, once the first one leads.
    mutating func follow(_ members: [PlacedMember], because cause: String) {
        let steps = members.map { member in
            draft.add(
                "start:\(member.name)", .member(.start, member), because: [.topology(cause)],
                after: selectPrograms(of: member),
                done: .memberHealthy(member.name, maxLag: draft.situation.maxLag))
        }
        if !steps.isEmpty { after = steps }
    }

    /// In a cluster that declares a version or was upgraded, the new data may have another major version.
    /// - Returns: what the member's start comes after.
    func selectPrograms(of member: PlacedMember) -> [StepID] {
        let situation = draft.situation
        guard situation.desired.postgres.version != nil || situation.observed.upgradeRecord != nil
        else { return after }
        return [
            draft.add(
                "select-version:\(member.name)", .task(SelectPrograms(member: member.name)),
                because: [.topology("the data may have another major version than before")],
                after: after, guards: [.containerDown(member.address)], done: .commandSucceeded)
        ]
    }

    /// What the other members wait for. In synchronous mode, Patroni promotes only a member that etcd lists as the
    /// leader or a synchronous standby, which need not be the first one. It is enough that this member is running,
    /// because those members have every confirmed commit. A member that is already running may be elected sooner.
    func condition(forFirst member: MemberName) -> Condition {
        let isSynchronous =
            Rules.synchronousStandbys(draft.situation.desired.postgres.configuration) > 0
        let hasRival = draft.situation.health.members.values.contains {
            $0.name != member && !$0.standsStill
        }
        return (isSynchronous || hasRival) && !EtcdStage(draft).isFresh
            && NewEtcdStage(draft) == nil
            ? .memberServes(member) : .leadsFirst(member)
    }

    /// The first one, which the caller has chosen, leads before the others start: they drop what it lacks.
    /// - Parameters:
    ///   - first: `nil`: nobody can tell whose data is the newest, and all start side by side.
    ///   - add: gets what shows that a member has started, and what its step comes after.
    mutating func start(
        _ members: [PlacedMember], first: MemberName?,
        by add: (PlacedMember, Condition, [StepID]) -> StepID
    ) {
        for member in members where member.name == first {
            after = [add(member, condition(forFirst: member.name), after)]
        }
        for member in members where member.name != first {
            _ = add(member, .memberHealthy(member.name, maxLag: draft.situation.maxLag), after)
        }
    }
}
