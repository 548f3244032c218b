/// What Patroni's election would take into account if a member started now.
struct LeaderRace {
    private let health: ClusterHealth
    /// The members whose PostgreSQL is up, whose Patroni reaches etcd, and whose tags allow them to lead. Patroni
    /// promotes no member that is behind one of them.
    let contenders: [MemberName]

    /// - Parameter awaitsEtcd: while etcd is down, also counts the members that wait for it.
    init(_ topology: Topology, _ health: ClusterHealth, awaitsEtcd: Bool = false) {
        self.health = health
        let isEtcdDown = awaitsEtcd && Rules.etcdMembers(health.observed) == nil
        contenders = health.members.values.filter {
            $0.serves && ($0.silence == nil || isEtcdDown)
                && !Rules.mayNotLead($0.name, topology, health.observed)
        }.map(\.name).sorted()
    }

    /// Whether any member may start: a leader answers, either to Matriarch or to a replica that streams from it,
    /// or etcd's `/sync` key is in force. With that key, Patroni promotes only a member that has every confirmed
    /// commit. The configuration alone does not show that the key exists, but a member that is listed in it does.
    var isSafe: Bool {
        // Patroni replaces a leader that does not recover, and only a synchronous mode makes that harmless.
        let isSynchronous = Rules.synchronousStandbys(health.observed.configuration?.value) > 0
        return health.leaders.contains { isSynchronous || health[$0].serves }
            || contenders.contains { name in
                guard let answer = health[name].answer else { return false }
                return answer.isSyncStandby || [.syncStandby, .quorumStandby].contains(answer.role)
                    || answer.replicationState == "streaming" && !lockHolders(name).isEmpty
            }
    }

    /// Whether Patroni's own comparison is enough, because all rivals take part. It compares WAL positions and
    /// ignores timelines, so the member must not have left the rivals' history.
    func compares(_ member: MemberName, with rivals: [MemberName]) -> Bool {
        rivals.allSatisfy {
            contenders.contains($0)
                && (health[$0].answer?.timeline == 1 || lockHolders($0) == [member])
        }
    }

    private func lockHolders(_ viewer: MemberName) -> [MemberName] {
        health.observed.views[viewer]?.value?.leaders ?? []
    }
}

extension Rules {
    /// S6: the member's start cannot make older data lead.
    func keepsNewestData(
        _ member: MemberName, beside others: [MemberName], comparing readings: Set<ReadingNeed>
    ) -> Verdict {
        let race = LeaderRace(topology, health)
        if race.isSafe { return .holds }
        let refusal = "\(member) was not started, because "
        if let absent = others.first(where: { !race.contenders.contains($0) }) {
            let reason = "there is no leader, and \(absent), which may have newer data, is not up"
            return health[absent].isComing ? .underWay(reason) : .wait(reason)
        }
        guard others.isEmpty else { return .holds }
        guard !readings.isEmpty else {
            return .failing(
                refusal + "there is no leader, and another member may have newer data."
                    + " Repeat the command to compare the members' data",
                patience: Transition.patience(observed) + .seconds(15))
        }
        var copies: [MemberName: Reading<DataCopy?>] = [:]
        for case .dataCopy(let name, _, _) in readings where !race.contenders.contains(name) {
            copies[name] = observed.dataCopies?[name] ?? .unreachable("not read")
        }
        let own = copies.removeValue(forKey: member) ?? observed.dataCopies?[member]
        // A reading that was lost may succeed the next time.
        return DataCopy.loss(of: copies, beside: own).map {
            .failing(refusal + $0 + ". Repeat the command", patience: .seconds(15))
        } ?? .holds
    }
}

extension DataCopy {
    /// Why a copy may have commits that the newest one lacks; `nil` if it has none.
    static func doubt(_ reading: Reading<DataCopy?>, beside newest: Reading<DataCopy?>?) -> String?
    {
        guard case .known(let copy) = reading else { return reading.reason ?? "not read" }
        guard let copy, let newest else { return nil }
        guard case .known(let found) = newest else { return "it could not be compared" }
        guard let found else { return nil }
        if copy.system != found.system { return "its data belongs to another cluster" }
        let mayHaveMore = copy.end == nil || found.end == nil || copy.beyond(found) != nil
        return mayHaveMore
            ? "its WAL may extend further; matriarch recover lists and preserves those rows" : nil
    }

    /// What may be lost if the newest copy leads; `nil` if none of the others has more.
    static func loss(
        of others: [MemberName: Reading<DataCopy?>], beside newest: Reading<DataCopy?>?,
        unseen: [String] = []
    ) -> String? {
        let doubts =
            others.sorted { $0.key < $1.key }.compactMap { name, reading in
                doubt(reading, beside: newest).map { "\(name) (\($0))" }
            } + unseen
        guard !doubts.isEmpty else { return nil }
        return
            "a member with older data may become the leader, and these members may have newer commits: "
            + doubts.joined(separator: ", ")
    }
}
