import LibYAML

extension Desired {
    /// The zones of the servers, in the manifest's order.
    var zones: [String] {
        var seen: Set<String> = []
        return nodes.compactMap(\.zone).filter { seen.insert($0).inserted }
    }
}

extension Topology {
    func zone(of member: MemberName) -> String? {
        self.member(member).flatMap { desired.node($0.node)?.zone }
    }

    /// The members of which one should be the leader, by `rollout.preferredLeader` or `rollout.preferredZone`.
    var preferredLeaders: [MemberName] {
        guard let zone = desired.rollout.preferredZone else {
            return [desired.rollout.preferredLeader].compactMap(\.self)
        }
        return members.filter { desired.node($0.node)?.zone == zone }.map(\.name)
            .filter { !Rules.mayNotLead(tags(of: $0)) }
    }

    /// Patroni's tags for a member in the preferred zone. A member's declared tags take precedence.
    ///
    /// In synchronous mode, only the synchronous standby can be promoted. Two members in the zone get no
    /// `sync_priority`, because the zone would then hold the only copies of a commit.
    func zoneTags(of member: MemberName, besides declared: [String: JSONValue]) -> [String:
        JSONValue]
    {
        guard let preferred = desired.rollout.preferredZone, zone(of: member) == preferred,
            !Rules.mayNotLead(declared)
        else { return [:] }
        var tags: [String: JSONValue] = [:]
        if declared["nofailover"] == nil { tags["failover_priority"] = .int(2) }
        if declared["nosync"] == nil, Rules.synchronousStandbys(desired.postgres.configuration) > 0,
            members.count(where: { desired.node($0.node)?.zone == preferred }) == 1
        {
            tags["sync_priority"] = .int(2)
        }
        return tags
    }
}

extension Checks {
    mutating func zones() {
        let zones = desired.zones
        for node in desired.nodes where node.zone == nil && !zones.isEmpty {
            error(
                root["nodes"][node.name.rawValue].keyMark,
                "nodes.\(node.name) has no zone, but other nodes have one",
                expected: "a zone for every node, or for none")
        }
        guard let preferred = desired.rollout.preferredZone else { return }
        let mark = root["rollout"]["preferredZone"].mark
        if desired.rollout.preferredLeader != nil {
            error(
                mark, "rollout has both preferredZone and preferredLeader",
                expected: "only one of them")
        } else if !zones.contains(preferred) {
            error(
                mark, "rollout.preferredZone names \(preferred.shown), which is no node's zone",
                hint: zones.isEmpty
                    ? "set zone for each node" : Suggestion.hint(preferred, zones, kind: "zones"))
        } else if !desired.memberNodes.contains(where: { desired.node($0)?.zone == preferred }) {
            error(
                mark, "rollout.preferredZone names \(preferred.shown), where no member can run",
                hint: "add a node of that zone to postgres.nodes")
        }
    }
}
