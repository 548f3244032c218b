/// PostgreSQL does not start with a `wal_level` or a `max_replication_slots` that is too low for its slots.
struct SlotLimits: Stage {
    let draft: Draft

    /// Blocks such a value, whether this plan sets it or only its restart is pending.
    func refuse() {
        let leader = situation.health.leader
        let level = change(of: "wal_level", on: leader)
        let endsLogical = level.map { $0.old == "logical" && $0.new != "logical" } ?? false
        let limit = change(of: "max_replication_slots", on: leader).flatMap { change in
            Int(change.new).flatMap { $0 < Int(change.old) ?? 0 ? $0 : nil }
        }
        guard endsLogical || limit != nil else { return }
        // The leader is asked only once a first plan has shown that it restarts.
        let activity = leader.map(situation.observed.statistics) ?? .missing
        if activity.isObserved, let reason = activity.reason {
            return block(
                endsLogical ? "wal_level" : "max_replication_slots",
                "it would be lowered, but the replication slots are unknown: \(reason)")
        }
        // Patroni creates the new slots before the restart, and may not have dropped the old ones by then.
        let permanent = PermanentSlots.all(in: situation.observed.configuration?.value)
            .merging(PermanentSlots.all(in: situation.wantedConfiguration)) { old, _ in old }
        let logical = Set(permanent.filter { $1["plugin"]?.string != nil }.keys)
            .union(activity.value?.logicalSlots ?? [])
        if endsLogical, !logical.isEmpty {
            block(
                "wal_level",
                "it would no longer be logical, but the cluster has logical replication slots: "
                    + logical.sorted().map { $0.cut(toBytes: 64) }.abridged)
        }
        let replicas = Set(situation.topology.members.map(\.name)).union(situation.live.keys)
            .sorted().puttingLast { $0 == leader }.dropLast()
        let count = Set(permanent.keys).union(activity.value?.slots ?? [])
            .union(replicas.map(situation.observed.slotName)).count
        if let limit, limit < count {
            block(
                "max_replication_slots", "it would be \(limit), but the leader needs \(count) slots"
            )
        }
    }

    /// The value that the leader runs with, and the one that it is to get; `nil` if the plan has no say in it.
    private func change(of name: String, on leader: MemberName?) -> PendingParameter? {
        func value(in configuration: JSONValue?) -> String? {
            configuration?["postgresql"]?["parameters"]?[name].flatMap {
                ($0 == .null ? PatroniSettings.parameters[name] : $0)?.plainText
            }
        }
        let running =
            leader.flatMap { situation.health[$0].answer?.pendingParameters[name]?.old }
            ?? value(in: situation.observed.configuration?.value)
        guard let running, let wanted = value(in: situation.wantedConfiguration) else { return nil }
        return PendingParameter(old: running, new: wanted)
    }

    private func block(_ name: String, _ seen: String) {
        draft.block(
            code: .slotsNeedWalLevel, name, seen: seen,
            expected: "a value with which PostgreSQL can start",
            remedy:
                "Declare the current \(name) under postgres.configuration.postgresql.parameters. To lower"
                + " it, first drop the slots, and change that line in a later apply.")
    }
}
