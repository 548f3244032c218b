/// Members that are broken, each by the mildest thing that works.
extension RolloutStage {
    /// Members that are broken, one at a time: nothing healthy is taken away by it. Those that run come
    /// last: by then they may stream again, and until then they may be the only copy beside the leader.
    func repair() {
        let members = situation.topology.members
        let health = situation.health
        let runs = { (member: PlacedMember) in health[member.name].serves }
        for member in draft.inStartOrder(members).puttingLast(runs) {
            guard let standing = draft.standings[member.name], !standing.member.isSound,
                let container = standing.container
            else { noteIfPatient(member); continue }
            let name = member.name
            if reviveWithoutLeader(member, standing) { continue }
            switch standing.need {
            case .nothing, .creation, .unknown: continue
            case .patience(let reason):
                if !standing.member.failsToStart
                    || !blamesChange(member, container, [.broken(reason)])
                {
                    noteIfPatient(member)
                }
            case .start(let causes):
                draft.add(
                    "start:\(name)", .member(.start, member), because: causes, in: .starts,
                    done: .memberHealthy(name, maxLag: maxLag))
            // It would not help, and would wait for it.
            case .restart where situation.hasLostEtcdAlone(name),
                .recreation where situation.hasLostEtcdAlone(name):
                continue
            case .restart(let causes):
                takeDown(member, to: .restart, because: causes, while: .isBroken)
            case .newSlot:
                // It takes nothing away, and the member itself stays as it is.
                draft.add(
                    "renew-slot:\(name)", .task(RenewSlot(member: name)),
                    // The member's concern already quotes its log.
                    because: [.broken("its replication slot on the leader has been invalidated")],
                    after: draft.beforeNextMember,
                    guards: [.clusterSettled, .containerIs(member.address, id: container.id)],
                    done: .streaming(name, maxLag: maxLag))
            case .reinitialization(let causes)
            where startsAnew(name) || situation.missesNewEtcd(name):
                takeDown(member, to: .restart, because: causes, while: .isBroken)
            case .recreation(let causes):
                // As declared, and yet it does not run: the same again would do the same.
                if standing.changes.isEmpty, blamesChange(member, container, causes) {
                    continue
                }
                takeDown(
                    member, to: .recreate, because: causes, while: .isBrokenOrOthersStream,
                    // S4: one that has healed is not taken away while something is unseen.
                    guards: situation.unknownNodes.isEmpty ? [] : [.stillBroken(name)])
            case .reinitialization(let causes): copyLeader(to: member, container, causes)
            }
        }
    }

    private func copyLeader(
        to member: PlacedMember, _ container: ObservedContainer, _ causes: [Cause]
    ) {
        let name = member.name
        let way =
            " If the member's data is damaged, re-clone it by applying with --accept data-loss."
        guard !blamesChange(member, container, causes, otherwise: way) else { return }
        if let reason = situation.health.whyItCannotCopy(name) {
            return draft.advise(
                code: .cannotCloneLeader,
                "\(name): this plan does not re-clone the member, because \(reason)")
        }
        let loss =
            whatOnlyItMayHold(name) ?? "its data is replaced with a fresh copy from the leader"
        draft.add(
            "reinitialize:\(name)", .patroni(.reinitialize(name)),
            because: causes + [.topology(loss)], in: .members, while: .isBroken,
            guards: [.healthyCopy(besides: name)], done: .streaming(name, maxLag: maxLag),
            disruption: .dataLoss)
    }

    /// This plan takes back a setting with which only this member tried to start.
    private func startsAnew(_ name: MemberName) -> Bool {
        situation.observed.members.contains { other, answer in
            other != name && answer.value?.pendingRestart == true
                && answer.value?.pendingParameters.keys.contains(where: isSetAnew) == true
        }
    }

    private func isSetAnew(_ parameter: String) -> Bool {
        draft.steps.contains {
            guard case .patroni(.configure(let patch)) = $0.action else { return false }
            return patch["postgresql"]?["parameters"]?[parameter] != nil
        }
    }

    /// Where others still run without a change that this one has, the change is the likelier cause:
    /// neither a restart nor new data would mend it, and the others would follow.
    private func blamesChange(
        _ member: PlacedMember, _ container: ObservedContainer, _ causes: [Cause],
        otherwise: String = ""
    ) -> Bool {
        guard !situation.accepted.contains(.dataLoss) else { return false }
        let others = situation.topology.members.lazy.map(\.name).filter {
            $0 != member.name && situation.health.isSound($0)
        }
        func lacking(_ other: MemberName) -> [String] {
            // Another image may be declared for the other one alone.
            let changes = (draft.standings[other]?.changes ?? []).filter {
                $0.field != .image || $0.new == "\(container.image)"
            }
            let parameters = situation.pendingParameters(of: other).filter {
                !isSetAnew($0.key)
            }
            return changes.map { "\($0.cause)" }
                + parameters.sorted { $0.key < $1.key }.map { "\($0) \($1.old) → \($1.new)" }
        }
        guard let other = others.first(where: { !lacking($0).isEmpty }) else { return false }
        let what = lacking(other).prefix(3).joined(separator: ", ")
        let why = causes.map { "\($0)" }.joined(separator: ", ")
        draft.block(
            code: .changeBreaksMember, member.name,
            seen: "\(why) after this change: \(what) (not yet applied to \(other))",
            expected: "this member to be streaming before the others are changed",
            // Docker's pause between two tries grows to a minute.
            remedy: (container.state == .restarting
                ? "If the server or its network was down, wait a minute for the member to restart and try"
                    + " again. " : "")
                + "Read the member's log on \(member.node)"
                + " (\(situation.desired.compose("logs", member.name)); the PostgreSQL log is"
                + " in \(Spilo.paths.serverLogs) in the container). To roll back, put"
                + " the manifest back as it was, and apply."
                + otherwise)
        return true
    }

    /// Where nobody leads, guards that wait for a leader would wait for ever: what stands still is
    /// made to run as declared. Unless the `StartOrder` has a first member, any of them may be the one that can lead.
    private func reviveWithoutLeader(_ member: PlacedMember, _ standing: MemberStanding) -> Bool {
        let name = member.name
        guard situation.isLeaderless, standing.member.standsStill else { return false }
        let verb: Action.ContainerVerb
        let causes: [Cause]
        switch standing.need {
        case .restart(let why): (verb, causes) = (.restart, why)
        case .recreation(let why): (verb, causes) = (.recreate, why)
        case .nothing, .creation, .start, .newSlot, .reinitialization, .patience, .unknown:
            return false
        }
        // Its Patroni is silent, and there is no other that would know whether it leads.
        let mayLead = situation.live.count == 1 && standing.member.isSilent
        // With this guard the steps run in parallel. Otherwise the first member could wait for a leader in vain.
        let isDown = standing.container?.state.isDown == true
        draft.add(
            "\(verb):\(name)", .member(verb, member), because: causes, in: .starts,
            while: .nobodyLeads,
            guards: verb == .restart
                ? [.stillBroken(name)] : isDown ? [.containerDown(member.address)] : [],
            done: .memberHealthy(name, maxLag: maxLag), disruption: mayLead ? .outage : .none)
        return true
    }

    /// Why this plan leaves it alone.
    private func noteIfPatient(_ member: PlacedMember) {
        guard let standing = draft.standings[member.name],
            case .patience(let reason) = standing.need, standing.container?.hasLostNetwork != true
        else { return }
        // It is seen to get there by itself, or streams once the leader serves: no fault, however long it takes.
        // While the leader itself is away nobody can write.
        let leader = situation.health.leading
        let comesBack =
            leader != nil && leader?.name != member.name
            && (standing.member.isComing || leader?.serves == false)
        guard standing.changes.isEmpty else {
            let fields = standing.changes.map(\.field.name).joined(separator: ", ")
            return draft.wait(
                for: member.name,
                "\(reason). Changes to \(fields) are postponed until the member is healthy"
                    + (comesBack ? ", as are steps that take other members down" : ""))
        }
        draft.advise(
            code: .memberLeftAlone,
            "\(member.name) is skipped in this plan: \(reason)"
                + (comesBack ? ". No other member is taken down until this member is healthy" : ""))
    }
}

extension Situation {
    /// Whether a member does not reach an etcd that works.
    func hasLostEtcdAlone(_ name: MemberName) -> Bool {
        health[name].silence != nil && !missesNewEtcd(name) && Rules.etcdMembers(observed) != nil
    }

    /// Whether a member has not reached etcd since before every container of it started.
    func missesNewEtcd(_ name: MemberName) -> Bool {
        guard let silence = health[name].silence, !desired.etcd.isOfOthers else { return false }
        return desired.etcd.members.allSatisfy { member in
            let node = node(member.node)
            return node?.container(member.name.service)?
                .hasStarted(within: .seconds(silence), by: node?.clock) ?? false
        }
    }
}
