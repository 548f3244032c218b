/// The log that a member needs after a maintenance of its server. Without it, all of its data has to be copied.
///
/// Patroni drops the slot of a member that is away: since 4.0 after half an hour (`member_slots_ttl`), before that
/// as soon as its key in etcd has expired. It keeps a permanent slot of the same name. A word in it tells that it
/// is ours, in the cluster's configuration: the server may come back empty.
enum MaintenanceSlots {
    fileprivate static let slot = JSONValue.object([
        "type": .string("physical"), "for": .string("maintenance"),
    ])

    static func has(_ slot: JSONValue) -> Bool { slot["for"]?.string == "maintenance" }

    /// Those in Patroni's dynamic configuration.
    static func names(in configuration: JSONValue?) -> Set<String> {
        Set(PermanentSlots.all(in: configuration).filter { has($0.value) }.keys)
    }
}

extension StopStartStage {
    /// Before these members stop: until they are back, the next leader keeps their log, too.
    func keepLog(for members: [MemberName], on node: NodeName) {
        let live = situation.observed.configuration?.value
        // Without slots, wal_keep_size alone says how much is kept.
        guard live?["postgresql"]?["use_slots"] != .bool(false) else { return }
        let permanent = PermanentSlots.all(in: live)
        let missing = members.map { situation.observed.slotName(of: $0) }
            .filter { permanent[$0] == nil }
        guard !missing.isEmpty else { return }
        let slots = missing.map { ($0, MaintenanceSlots.slot) }
        let patch = JSONValue.object([
            PermanentSlots.key(in: live): .object(Dictionary(uniqueKeysWithValues: slots))
        ])
        draft.add(
            "keep-log:\(node)", .patroni(.configure(patch)),
            title: "retain WAL for \(members.map(\.rawValue).joined(separator: ", "))",
            because: [
                .topology(
                    "without this WAL, all data would have to be cloned again after the maintenance"
                )
            ],
            in: .members, guards: [.clusterSettled], done: .configurationHolds(patch),
            limit: .seconds(60))
    }

    /// Of members that stream again, whoever brought them back. The slot itself stays: they read from it.
    /// - Parameter node: `nil`: on every server that is not in maintenance.
    func letGoOfLog(on node: NodeName? = nil) {
        let live = situation.observed.configuration?.value
        let kept = MaintenanceSlots.names(in: live)
        guard !kept.isEmpty else { return }
        for member in situation.topology.members where node == nil || member.node == node {
            let slot = situation.observed.slotName(of: member.name)
            let start = draft.steps.first {
                $0.action.traits(in: situation.topology).target == member.address
            }
            guard kept.contains(slot), situation.inMaintenance[member.node] == nil,
                start != nil || situation.health.isHealthy(member.name)
            else { continue }
            letGo(
                slot, of: member.name.rawValue,
                because: "the maintenance is over, and the member is streaming again",
                after: start.map { [$0.id] })
        }
        // While a server rests, its members may not tell what Patroni calls them.
        guard node == nil, situation.inMaintenance.isEmpty, situation.unknownNodes.isEmpty else {
            return
        }
        let present = Set(situation.topology.members.map(\.name)).union(situation.live.keys)
        for slot in kept.subtracting(present.map(situation.observed.slotName)).sorted() {
            letGo(slot, of: slot, because: "no member uses this slot name anymore")
        }
    }

    private func letGo(
        _ slot: String, of name: String, because cause: String, after: [StepID]? = nil
    ) {
        let key = PermanentSlots.key(in: situation.observed.configuration?.value)
        let patch = JSONValue.object([key: .object([slot: .null])])
        draft.add(
            "let-go-of-log:\(name)", .patroni(.configure(patch)),
            title: "stop retaining extra WAL for \(name)",
            because: [.topology(cause)], after: after, guards: [.clusterSettled],
            done: .configurationHolds(patch), limit: .seconds(60))
    }
}
