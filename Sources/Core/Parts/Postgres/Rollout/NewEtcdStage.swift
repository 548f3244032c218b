/// The way back to an etcd that was made anew under members that are there.
///
/// Such an etcd knows nothing of the cluster: whoever comes first leads, and the others drop what only they
/// have. And since 4.0.6 Patroni does not go back by itself to an etcd that seems older than the one that it
/// knew (`StaleEtcdNodeGuard`). So the member with the newest data is started first.
struct NewEtcdStage {
    private let draft: Draft
    private var situation: Situation { draft.situation }
    /// In the order in which they come back.
    private let members: [PlacedMember]
    /// Members of which nobody knows whether they have more than the first.
    private let mayHaveMore: [MemberName]

    /// - Returns: `nil` where somebody leads or may come to, or nobody tells what data it has.
    init?(_ draft: Draft) {
        let situation = draft.situation
        let (health, observed) = (situation.health, situation.observed)
        let answers = observed.members.compactMapValues(\.value)
        let isLost =
            EtcdStage(draft).isFresh
            || Rules.etcdMembers(observed) != nil
                && health.members.values.allSatisfy { $0.answer == nil || $0.silence != nil }
        guard isLost, situation.isLeaderless, !health.isPaused, !health.isFailsafeActive,
            answers.values.contains(where: { $0.end != nil })
        else { return nil }
        let members = situation.topology.members.filter { situation.live[$0.name] != nil }
        self.draft = draft
        func mayLead(_ name: MemberName) -> Bool {
            !Rules.mayNotLead(name, situation.topology, observed)
        }
        let ordered = members.sorted { one, other in
            if mayLead(one.name) != mayLead(other.name) { return mayLead(one.name) }
            let (here, there) = (answers[one.name]?.end, answers[other.name]?.end)
            guard here != there else { return one.name < other.name }
            return there.map { there in here.map { there < $0 } ?? false } ?? true
        }
        self.members = ordered
        let first = ordered.first.flatMap { answers[$0.name]?.end }
        mayHaveMore =
            members.map(\.name).filter { name in
                guard name != ordered.first?.name else { return false }
                guard let first, let end = answers[name]?.end else { return true }
                return first < end
            } + situation.blueprint.membersWithoutContainer(observed)
    }

    /// - Returns: whether members can come back to etcd in their order; if not, the plan says why.
    func isPossible() -> Bool {
        if let stranger = situation.leaving.first {
            draft.block(
                code: .scaleDownWithoutLeader, stranger,
                seen: "this member is not in the manifest, and there is no leader",
                expected: "the member to stay in the manifest, because it may have the newest data",
                remedy:
                    "If the member belongs to the cluster, leave it in the manifest until there is a"
                    + " leader. If not, move it to another compose project.")
            return false
        }
        if let silence = silenceOfRunningEtcd {
            let isOwn = !situation.desired.etcd.isOfOthers
            draft.block(
                code: .membersCannotReachEtcd, situation.desired.name,
                seen: "no member has reached etcd for \(Duration.rounded(seconds: silence))"
                    + (isOwn ? ", although etcd was running the whole time" : ""),
                expected: "network connectivity from the members to etcd",
                remedy: "Check the network and firewalls between the members and etcd. The members"
                    + " recover automatically once they reach etcd. A member that restarts before"
                    + " then cannot serve reads."
                    + (isOwn ? "" : " If your etcd was recreated, run: matriarch recover"))
            return false
        }
        return true
    }

    /// Seconds since any member reached an etcd that did not restart since: it is the one that they knew.
    private var silenceOfRunningEtcd: Int64? {
        let silences = situation.health.members.values.compactMap(\.silence)
        guard let silence = silences.min(), let longest = silences.max() else { return nil }
        let isOld = situation.desired.etcd.members.allSatisfy { member in
            let node = situation.node(member.node)
            let uptime = node?.container(member.name.service)?.uptime(by: node?.clock)
            return uptime.map { $0 > .seconds(longest) + .seconds(60) } ?? false
        }
        return isOld ? silence : nil
    }

    /// Before there is an etcd: else those that follow could be quicker than the first.
    func stopFollowers() -> [StepID] {
        guard isPossible() else { return [] }
        return members.dropFirst().filter(runs).flatMap { member in
            var order = ColdStart(draft: draft, after: draft.prepared)
            order.stop(
                [member], while: .isOutOfTouch,
                because: "etcd is being recreated, and \(members[0].name) has to start first")
            return order.after
        }
    }

    /// What else differs from the manifest is for another plan: the cluster is down.
    func startInOrder() {
        guard isPossible(), let first = members.first else { return }
        var order = ColdStart(draft: draft, after: draft.prepared + draft.etcd)
        order.start(members, first: first.name) { member, done, after in
            let isFirst = member == first
            let isRunning =
                runs(member) && !draft.steps.contains { $0.action == .member(.stop, member) }
            return draft.add(
                "\(isRunning ? "restart" : "start"):\(member.name)",
                .member(isRunning ? .restart : .start, member),
                because: isFirst
                    ? [.topology("there is no leader, and this member has the newest known data")]
                        + mayHaveMore.map {
                            .topology("\($0) may have rows that this member lacks")
                        }
                    : [.topology("it follows \(first.name)")],
                in: isFirst ? .members : .starts, after: after, while: .isOutOfTouch,
                startsBy: isFirst ? .chosen : .comparison, done: done,
                disruption: isFirst && !mayHaveMore.isEmpty ? .dataLoss : .none)
        }
        let readable = mayHaveMore.filter { situation.live[$0] != nil }.map(\.rawValue)
        if !readable.isEmpty {
            draft.advise(
                code: .possibleDataLoss,
                "\(first.name) may be missing data that exists on"
                    + " \(readable.joined(separator: ", ")). To check, run: matriarch recover --dry-run"
            )
        }
        draft.advise(
            code: .planAgain,
            "run matriarch plan again once there is a leader, to see any remaining changes")
    }

    private func runs(_ member: PlacedMember) -> Bool {
        situation.observed.container(member.address)?.state == .running
    }
}

extension Blueprint {
    /// Declared members that have data and no container.
    func membersWithoutContainer(_ observed: Observed) -> [MemberName] {
        topology.members.filter { member in
            guard let node = observed.nodes[member.node]?.value,
                let volume = dataVolume(of: member.name)
            else { return false }
            return node.container(member.name.service) == nil && node.volumes.contains(volume)
        }.map(\.name)
    }
}

extension PatroniMember {
    /// The end of the log that it has; `nil`: it does not say.
    fileprivate var end: LogEnd? {
        guard let timeline, let location else { return nil }
        return LogEnd(timeline: timeline, place: max(location, receivedLocation ?? 0))
    }
}

private struct LogEnd: Comparable {
    var timeline: Int
    var place: Int64
    static func < (left: Self, right: Self) -> Bool {
        (left.timeline, left.place) < (right.timeline, right.place)
    }
}
