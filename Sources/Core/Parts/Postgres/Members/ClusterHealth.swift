/// The cluster as its members themselves say it is, judged once a look.
///
/// A member's own `/patroni` outweighs any `/cluster`: the latter can be stale by the whole ttl
/// (a killed leader stays "leader/running", an isolated member serves its old view).
package struct ClusterHealth: Sendable {
    let observed: Observed
    /// Each that was asked.
    package let members: [MemberName: Member]

    package init(_ observed: Observed) {
        self.observed = observed
        let leader = observed.leader
        // One on a server that could not be looked at may lead, by what the others were last told.
        let isOutOfSight = observed.nodes.values.contains { $0.value == nil }
        let candidates =
            isOutOfSight && observed.leaders.isEmpty
            ? observed.views.values.compactMap(\.value).flatMap(\.leaders) : []
        let unseenLeader = candidates.filter { name in
            !observed.nodes.values.contains { $0.value?.container(name.service) != nil }
        }.min()
        members = observed.members.keys.reduce(into: [:]) {
            $0[$1] = Member($1, observed, leader: leader, unseenLeader: unseenLeader)
        }
    }

    package subscript(_ name: MemberName) -> Member {
        members[name] ?? Member(name, observed, leader: leader)
    }

    package var leaders: [MemberName] { observed.leaders }
    /// The member that holds the leader lock. In a standby cluster it accepts no writes.
    package var leader: MemberName? { observed.leader }
    /// The leader, unless it is itself a replica of another cluster.
    var primary: MemberName? { leading?.answer?.role == .leader ? leader : nil }
    package var listed: Set<MemberName> { observed.listed }
    package func isHealthy(_ name: MemberName) -> Bool { self[name].isHealthy }
    func isSound(_ name: MemberName) -> Bool { self[name].isSound }
    /// The leader as it is.
    var leading: Member? { leader.map { self[$0] } }

    /// Who still has the leader's key in etcd, although its container was stopped.
    var stoppedLeader: MemberName? {
        leaders.isEmpty ? lockHolder.flatMap { self[$0].wasStopped ? $0 : nil } : nil
    }

    package var isPaused: Bool {
        members.values.contains { $0.answer?.isPaused == true }
            || observed.views.values.contains { $0.value?.isPaused == true }
    }

    /// The leader's word ends with its first turn that reaches etcd. Replicas say so for a while longer (`ttl`).
    package var isFailsafeActive: Bool {
        leading?.answer?.isFailsafeActive
            ?? members.values.contains { $0.answer?.isFailsafeActive == true }
    }

    /// The first reason why nothing may be done at this moment, for people (S9).
    package var unsettled: String? {
        func list(_ names: [MemberName]) -> String {
            names.isEmpty ? "no leader" : names.map(\.rawValue).joined(separator: ", ")
        }
        if let name = observed.silentLeader {
            return "\(name) holds the leader lock, but its Patroni is not responding"
        }
        guard let leader else {
            return leaders.isEmpty
                ? "no member reports being the leader"
                : "more than one member reports being the leader: \(list(leaders))"
        }
        if isPaused { return "Patroni is paused (maintenance mode)" }
        if isFailsafeActive { return "Patroni's failsafe mode is active: etcd is unreachable" }
        if let answer = leading?.answer, !answer.serves {
            return "the leader \(leader) \(answer.state.phrase)"
        }
        for (name, member) in members.sorted(by: { $0.key < $1.key }) {
            if let silence = member.silence {
                return "\(name) last reached etcd \(silence) s ago"
            }
        }
        // The leader's own view must agree with it, or it may have lost the lock without knowing.
        guard let view = observed.views[leader]?.value else {
            return
                "\(leader) reports being the leader, but its view of the cluster could not be read"
        }
        if view.leaders != [leader] {
            return "\(leader) reports being the leader, but its view of the cluster names"
                + " \(list(view.leaders))"
        }
        return observed.views.values.contains { $0.value?.scheduledSwitchover == true }
            ? "a switchover is scheduled" : nil
    }
}

extension Observed {
    /// Members whose own answer says that they lead, also a standby cluster.
    package var leaders: [MemberName] {
        members.filter { $0.value.value?.role.leads == true }.keys.sorted()
    }

    /// The one leader; `nil` when there is none or more than one.
    package var leader: MemberName? { leaders.count == 1 ? leaders.first : nil }

    /// Names that some answering member's view lists.
    var listed: Set<MemberName> {
        Set(views.values.compactMap(\.value).flatMap(\.members).map(\.name))
    }

    /// Seconds between two turns of Patroni's loop, in each of which it reaches etcd.
    var turn: Int64 {
        max(1, min(configuration?.value?["loop_wait"]?.integer ?? 10, 60))
    }

    /// With what moved since an earlier look.
    func since(_ earlier: Observed) -> Observed {
        var observed = self
        let rates: [MemberName: ByteCount] = members.reduce(into: [:]) { moved, member in
            let before = earlier.members[member.key]?.value
            guard let now = member.value.value, let here = now.location,
                let there = before?.location
            else { return }
            // Within a second a log that is replayed may seem to stand still.
            if here <= there {
                moved[member.key] =
                    now.answeredAt == before?.answeredAt
                    ? earlier.replayRates?[member.key] : nil
                return
            }
            let seconds = (now.answeredAt ?? 0).distance(since: before?.answeredAt ?? 0)
            moved[member.key] = ByteCount(here.distance(since: there) / max(1, seconds))
        }
        (observed.replayRates, observed.replaying) = (rates, Set(rates.keys))
        return observed
    }
}
