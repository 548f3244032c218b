/// One look at a cluster, for whoever is asked whether it works: text for a screen, JSON, and metrics.
package struct ClusterStatus: Sendable {
    struct Member: Sendable {
        var name: MemberName
        var node: NodeName
        var role = "?"
        var state = "?"
        /// Bytes; `nil`: it leads, or did not tell.
        var lag: ByteCount?
        var timeline: Int?
        var image = "?"
        var remark: String?
        var isSound = false
        var isDeclared = true
        /// Its server answered.
        var isReached = false
    }

    let look: Look
    let verdict: ClusterVerdict
    let members: [Member]
    let last: ApplyHistory.Entry?

    var plan: Plan { look.plan }
    /// What the metrics are made of.
    var observed: Observed { look.observed }
    var health: ClusterHealth { look.health }
    var leader: MemberName? { look.leader }
    /// Commits go through there.
    var takesWrites: Bool {
        leader != nil && !verdict.causes.contains { $0.kind == .cluster }
    }
    /// How long it has led.
    var timeAsLeader: Duration? {
        health.leading?.activity?.reign.map { .seconds($0) }
    }
    var etcd: Votes { Votes(observed) }
    var postgres: PostgresAge? { PostgresAge(observed) }
    /// `nil`: the manifest has none, or the leader could not be asked.
    var backups: BackupHealth? { BackupHealth(look.topology.desired, observed) }
    var now: Int64? { observed.nodes.values.compactMap { $0.value?.clock }.max() }

    struct Votes: Sendable {
        var healthy = 0
        var all = 0
        var quorum: Int { all / 2 + 1 }
    }

    /// - Parameter history: what was applied, where the look did not bring it.
    package init(_ look: Look, history: ApplyHistory? = nil) {
        let (observed, placed) = (look.observed, look.topology.members)
        self.look = look
        verdict = look.plan.verdict(in: look.topology)
        last = (history ?? observed.lastApplies)?.entries.first
        // Where no server could be looked at, the declared ones are unknown, and not gone.
        var members =
            placed.isEmpty
            ? look.topology.desired.memberNames.map {
                Member(name: $0, node: "?", remark: "could not be checked")
            } : placed.map { Member($0.name, on: $0.node, look.health) }
        for (name, node) in look.undeclaredMembers {
            var member = Member(name, on: node, look.health)
            (member.isDeclared, member.remark) = (false, "not in the manifest")
            members.append(member)
        }
        for index in members.indices where look.leftAlone.contains(members[index].node) {
            members[index].remark = "its server is in maintenance"
        }
        self.members = members
    }

    /// What a person says first.
    var headline: String {
        guard let leader else { return verdict.summaryWithCause + "." }
        // No other one ever led.
        let isFirst = health.leading?.answer?.timeline == 1
        let since =
            timeAsLeader.map { " (for \($0.inWords))" }
            ?? (isFirst ? " (since the cluster was created)" : "")
        return "\(verdict.summaryWithCause). \(leader) is the leader\(since)."
    }

    /// What to do next, the most urgent first; empty: nothing.
    var next: [String] {
        if let advice = observed.adviceDuringFailoverTest { return [advice] }
        // While nobody can write, and where no step of a plan would help.
        let causes = verdict.causes.filter { !$0.isConsequence }
        let urgent = causes.filter {
            $0.kind == .cluster || $0.comesBeforePlan || $0.isRootCause && !$0.isSeenTo
        }
        .compactMap(\.remedy)
        if let last, last.isRunning {
            let who = last.record.author.who
            return ["\(who) is applying changes. When the apply has finished, run status again"]
                + urgent.prefix(1)
        }
        if look.unseen.count == look.topology.desired.nodes.count {
            if observed.nodes.values.contains(where: {
                $0.reason?.holds(NoAnswer.refusedLogin) == true
            }) {
                return [
                    "fix the SSH login: a server is reachable, but rejects every SSH key that was offered"
                ]
            }
            // Members answer through the same logins.
            let isNear = observed.members.values.contains { $0.value != nil }
            let first = verdict.causes.first { $0.kind == .unseen && $0.comesBeforePlan }
            return isNear
                ? [first].compactMap { $0.map { "fix Matriarch's access: \($0.text)" } }
                : ["no server could be reached from here: first check your own network and SSH"]
        }
        var acts = urgent
        let isBlocked = !plan.blockers.isEmpty
        // A pause is in the way of everything, and says itself how to end it.
        if let blocker = plan.blockers.first, !verdict.causes.contains(where: { $0.kind == .pause })
        {
            let seen = verdict.causes.reduce(blocker.seen) { $1.omittingDetail(from: $0) }
            acts.append(blocker.code.labeling("\(blocker.object): \(seen). \(blocker.remedy)"))
        }
        if stepsToDeclared > 0, !isBlocked {
            acts.append("to see the pending changes, run: matriarch plan")
        }
        acts += causes.filter { isBlocked || !$0.isSeenTo }.compactMap(\.remedy)
        if acts.isEmpty, !plan.alarms.isEmpty { acts = ["for details, run: matriarch plan"] }
        if acts.isEmpty, !uncompared.isEmpty {
            acts = ["to compare \(uncompared.abridged) with the manifest, run: matriarch plan"]
        }
        var seen: Set<String> = []
        return Array(acts.filter { seen.insert($0).inserted }.prefix(4))
    }

    /// The plan's steps, and one more for each declared setting that is not in force. A blocked plan has at least one.
    var stepsToDeclared: Int {
        max(plan.steps.count + plan.notInForce.count, plan.hasDrift ? 1 : 0)
    }

    /// `nil` if it is unknown whether the cluster has drift, because a reading has failed.
    var knownStepsToDeclared: Int64? {
        plan.health == .unknown || stepsToDeclared == 0 && !uncompared.isEmpty
            ? nil : Int64(stepsToDeclared)
    }

    private var uncompared: [String] { plan.notCompared.filter(\.hasFailed).map(\.object) }

    /// Ends with 0 only then: what needs attention soon wakes nobody.
    package var isHealthy: Bool { plan.health == .healthy && verdict.level != .critical }

    /// One a group of nodes where a component says the same.
    var waysIn: [(service: String, words: String)] {
        look.topology.desired.components.withContainers.flatMap { component in
            let answers = look.observed.components[component.service] ?? [:]
            let groups = Dictionary(grouping: answers.keys.sorted()) { node in
                if look.isSomebodysOwn(ContainerAddress(component.service, on: node)) {
                    return "created manually; to test it: matriarch verify --write"
                }
                guard let answer = answers[node]?.value else { return "not responding" }
                return type(of: component).words(answer) ?? "responding"
            }
            return groups.map { words, nodes in
                "\(nodes.map(\.rawValue).joined(separator: ", ")): \(words)"
            }.sorted().map { (component.service.rawValue, $0) }
        }
    }

    /// `3 running`, or those that do not.
    var services: String? {
        let places = look.topology.desired.services.flatMap { service in
            service.nodes.filter { !look.leftAlone.contains($0) }
                .map { ContainerAddress(service.name, on: $0) }
        }
        if places.isEmpty { return nil }
        let told = Set(look.plan.concerns.filter { $0.kind == .part }.map(\.object))
        let ill = places.filter { told.contains(.container($0)) }
        let all = places.count { look.observed.container($0) != nil }
        let unknown = places.count { look.observed.nodes[$0.node]?.value == nil }
        guard unknown < places.count else { return "unknown" }
        return ill.isEmpty
            ? "\(all) running" + (unknown == 0 ? "" : ", \(unknown) unknown")
            : "unhealthy: " + ill.map(\.description).joined(separator: ", ")
    }
}

extension ClusterStatus.Member {
    fileprivate init(_ name: MemberName, on node: NodeName, _ health: ClusterHealth) {
        let observed = health.observed
        (self.name, self.node) = (name, node)
        if let container = observed.nodes[node]?.value?.container(name.service) {
            image = container.image.text.split(separator: "/").last.map(String.init) ?? "?"
        }
        isSound = health.isSound(name)
        isReached = observed.nodes[node]?.value != nil
        guard let answer = health[name].answer else {
            remark = observed.nodes[node]?.reason ?? observed.members[name]?.reason
            return
        }
        timeline = answer.timeline
        remark = answer.hostname.map { "named \($0) in Patroni, after its container's hostname" }
        if answer.pendingRestart {
            let names = answer.pendingParameters.keys.sorted().joined(separator: ", ")
            remark = "restart pending" + (names.isEmpty ? "" : " for \(names)")
        }
        state = answer.state.word
        role = answer.isSyncStandby ? "sync standby" : answer.role.phrase
        switch health[name].state {
        case .leads, .replays: break
        case .streams(let lag, _):
            state = "streaming"
            if case .known(let bytes) = lag { self.lag = bytes }
        case .notStreaming(let reason, _): remark = reason
        case .unreachable(let reason): remark = reason
        case .unseen: break
        }
    }
}

extension Look {
    /// Members that run, and that the manifest has no place for.
    fileprivate var undeclaredMembers: [(MemberName, NodeName)] {
        plan.concerns.compactMap { concern in
            guard concern.kind == .undeclared, case .member(let name) = concern.object else {
                return nil
            }
            return observed.nodes.first { $0.value.value?.container(name) != nil }.map {
                (MemberName(name.rawValue), $0.key)
            }
        }
    }
}

extension MemberRole {
    /// For people. What leads by no word of its own is a replica, or about to be one.
    fileprivate var phrase: String {
        switch self {
        case .leader: "leader"
        case .standbyLeader: "standby leader"
        case .syncStandby: "sync standby"
        case .quorumStandby: "quorum standby"
        case .replica, .undetermined: "replica"
        }
    }
}

extension ClusterStatus.Votes {
    init(_ observed: Observed) {
        let answers = observed.etcd.values.compactMap(\.value)
        let lists = answers.map { answer in answer.members.filter { !$0.isLearner }.map(\.id) }
        let voters = lists.max { $0.count < $1.count } ?? []
        all = voters.count
        healthy = answers.count { $0.isHealthy && voters.contains($0.memberID) }
    }

    /// `3 of 3 members healthy`, and what another loss would mean.
    var words: String {
        guard all > 0 else { return "no member is responding" }
        let count = "\(healthy) of \(all) members healthy"
        if healthy < quorum { return count + "; without quorum, no leader can be elected" }
        if healthy == all, all < 3 { return count + "; losing one member stops writes" }
        return healthy == quorum ? count + "; losing another member may stop writes" : count
    }
}
