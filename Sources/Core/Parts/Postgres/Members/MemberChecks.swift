import LibYAML

extension Checks {
    /// Pins and replicas agree, and the preferred leader can be one.
    mutating func members() {
        let postgres = desired.postgres
        let view = root["postgres"]
        let pinned = postgres.members.count
        if view["replicas"].int != nil, pinned > postgres.memberCount {
            error(
                view["replicas"].mark,
                "postgres.replicas is \(postgres.replicas), but \(pinned) members are pinned",
                expected:
                    "postgres.replicas to be at least \(pinned - 1), or fewer entries under postgres.members",
                hint: "postgres.replicas does not count the leader")
        }
        if view["replicas"].int == 0 {
            warn(
                view["replicas"].mark,
                "postgres.replicas is 0: failover is not possible if the only member fails",
                hint: "every restart of that member causes an outage")
            if StrictMode.setting(in: postgres.configuration) == StrictMode.ofPatroni {
                error(
                    view["replicas"].mark,
                    "postgres.replicas is 0, but strict synchronous mode blocks writes when there is no replica",
                    expected: "at least one replica, or postgres.synchronous: { mode: on }")
            }
        }
        if let count = view["synchronous"]["nodeCount"].int, count > postgres.replicas {
            warn(
                view["synchronous"]["nodeCount"].mark,
                "postgres.synchronous.nodeCount is \(count), which exceeds the number of replicas")
        }
        preferredLeader()
    }

    private mutating func preferredLeader() {
        guard let name = desired.rollout.preferredLeader?.rawValue else { return }
        let mark = root["rollout"]["preferredLeader"].mark
        let pinned = desired.postgres.members.map(\.name.rawValue)
        if let member = desired.postgres.members.first(where: { $0.name.rawValue == name }) {
            let tags = desired.postgres.tags.merging(member.tags) { _, own in own }
            if Rules.mayNotLead(tags) {
                error(
                    mark,
                    "rollout.preferredLeader is \(name.shown), but that member's tags prevent it from being promoted"
                )
            }
            return
        }
        let canBeNamedSo = desired.postgres.memberCount > pinned.count && isMemberName(name)
        guard !canBeNamedSo else { return }
        error(
            mark, "rollout.preferredLeader names \(name.shown), which is not a member",
            hint: Suggestion.hint(name, pinned, kind: "pinned members"))
    }

    /// Two pinned members share a server while another has none.
    mutating func placement() {
        let members = desired.postgres.members
        let automatic = max(0, desired.postgres.memberCount - members.count)
        let used = Set(members.map(\.node))
        let empty = desired.memberNodes.filter { !used.contains($0) }
        // Members without a pin go to the empty nodes first.
        guard empty.count > automatic, let spare = empty.first else { return }
        let groups = Dictionary(grouping: members, by: \.node).sorted { $0.key < $1.key }
        for (node, group) in groups where group.count > 1 && desired.node(node) != nil {
            let names = group.map(\.name.rawValue).joined(separator: " and ")
            let last = group[group.count - 1].name.rawValue
            warn(
                root["postgres"]["members"][last]["node"].mark,
                "\(names) are pinned to node \(node), while node \(spare) has no member",
                hint: "if node \(node) fails, these members fail together")
        }
    }
}
