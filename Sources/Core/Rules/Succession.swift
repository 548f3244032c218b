/// Who may take over the lead: by Patroni's tags, and by the standbys that commits wait for.
extension Rules {
    /// They start once somebody makes room, however long one waits.
    static func withoutRoom(_ topology: Topology, _ observed: Observed) -> Set<MemberName> {
        Set(
            topology.members.filter { member in
                DiskRoom.all(on: observed.nodes[member.node]?.value).contains {
                    $0.free < DiskRoom.logFile && topology.has(member.name, on: $0)
                }
            }.map(\.name))
    }

    /// By its tags, as they are declared or as they are.
    static func mayNotLead(
        _ member: MemberName, _ topology: Topology, _ observed: Observed
    ) -> Bool {
        mayNotLead(topology.tags(of: member)) || mayNotLead(observed, member)
    }

    static func mayNotLead(_ observed: Observed, _ member: MemberName) -> Bool {
        tags(of: member, observed).contains { mayNotLead($0) }
    }

    /// Whoever is never to stream has not all there is.
    static func mayNotLead(_ tags: [String: JSONValue]) -> Bool {
        forbids(tags, "nofailover", "failover_priority") || tags["nostream"] == .bool(true)
    }

    static func isNeverSynchronous(_ observed: Observed, _ member: MemberName) -> Bool {
        tags(of: member, observed).contains { isNeverSynchronous($0) }
    }

    static func isNeverSynchronous(_ tags: [String: JSONValue]) -> Bool {
        forbids(tags, "nosync", "sync_priority")
    }

    /// As Patroni's tags.py has it: the priority counts where the other is missing.
    private static func forbids(
        _ tags: [String: JSONValue], _ name: String, _ priority: String
    ) -> Bool {
        if let tag = tags[name], tag != .null { return tag == .bool(true) }
        return tags[priority]?.integer.map { $0 <= 0 } ?? false
    }

    /// As the member itself has them, and as each view shows them.
    private static func tags(of member: MemberName, _ observed: Observed) -> [[String: JSONValue]] {
        [observed.members[member]?.value?.tags ?? [:]]
            + observed.views.values.compactMap(\.value).flatMap(\.members)
            .filter { $0.name == member }.map(\.tags)
    }

    /// How many standbys Patroni makes synchronous, and hands the lead to no other: none where commits
    /// wait for nobody, and in a quorum every one that streams.
    static func synchronousStandbys(_ configuration: JSONValue?) -> Int {
        // Patroni ignores the mode in a standby cluster.
        let mode = configuration?.declaresStandby == true ? nil : configuration?["synchronous_mode"]
        if mode?.string?.lowercased() == "quorum" { return .max }
        guard isOn(mode) else { return 0 }
        return confirmingStandbys(configuration)
    }

    /// How many standbys have to confirm a commit in synchronous mode, also with a quorum.
    static func confirmingStandbys(_ configuration: JSONValue?) -> Int {
        max(1, configuration?["synchronous_node_count"]?.smallInteger ?? 1)
    }

    /// As Patroni reads a switch of its configuration.
    static func isOn(_ value: JSONValue?) -> Bool {
        ["true", "on", "yes", "1"].contains(value?.plainText.lowercased())
    }
}

extension Topology {
    /// As the manifest declares them.
    func tags(of member: MemberName) -> [String: JSONValue] {
        let declared = desired.postgres.tags.merging(self.member(member)?.pin?.tags ?? [:]) { $1 }
        return zoneTags(of: member, besides: declared).merging(declared) { $1 }
    }
}
