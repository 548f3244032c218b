/// What it takes to bring a new logical slot to the replicas. Each replica's Patroni stops its own Postgres to copy
/// the slot, and asks nobody first.
struct CopyingSlots {
    var causes: [Cause] = []
    var guards: [Guard] = []
    var disruption = Disruption.none

    /// - Parameter patch: of Patroni's dynamic configuration.
    init(_ patch: JSONValue, _ draft: Draft) {
        let situation = draft.situation
        let replicas = situation.live.values.filter { $0.name != situation.health.leader }
            .sorted { $0.name < $1.name }
        guard let leader = situation.health.leader, !replicas.isEmpty,
            PermanentSlots.bringsLogical(patch)
        else { return }
        // Patroni would make them some seconds after the last step, and restart the replicas unasked.
        if patch["postgresql"]?["parameters"]?["wal_level"] != nil
            || situation.pendingParameters(of: leader)["wal_level"] != nil
        {
            draft.block(
                code: .slotsNeedWalLevel,
                "postgres.slots",
                seen: "the manifest adds logical slots, but a wal_level change is not yet in effect"
                    + " on \(leader)",
                expected:
                    "the new wal_level to be in effect first, because the leader must create the slots"
                    + " before the replicas restart to copy them",
                remedy: "Apply in two steps: first wal_level, then the slots.")
        }
        _ = draft.isEverythingSeen(["postgres.slots"], before: "Patroni restarts the replicas")
        causes = [
            .topology(
                "to copy logical slots, Patroni restarts PostgreSQL on all replicas, possibly"
                    + " at the same time")
        ]
        guards = replicas.map { .nothingUnderWay(ContainerAddress($0.name.service, on: $0.node)) }
        // Commits wait until a replica is back, or until Patroni waits for none.
        let configuration = situation.observed.configuration?.value
        disruption =
            Rules.synchronousStandbys(configuration) > 0 ? .writePause : .replicaRestart
    }
}

extension Step {
    var makesSlots: Bool {
        guard case .patroni(.configure(let patch)) = action else { return false }
        return PermanentSlots.areMade(by: patch)
    }
}

extension Draft {
    func refuseHiddenSlots(_ patch: JSONValue) {
        guard let key = PermanentSlots.rival(of: patch, in: situation.observed.configuration?.value)
        else {
            return
        }
        block(
            code: .slotsKeyConflict,
            "postgres.slots",
            seen: "Patroni's configuration also defines slots under \(key), so Patroni would ignore"
                + " postgres.slots",
            expected: "all slots in one place",
            remedy: "Move the slots from \(key) to postgres.slots, and set"
                + " postgres.configuration.\(key) to null.")
    }

    /// Reports the permanent slots that somebody gave to Patroni directly.
    func tellOfUndeclaredSlots() {
        let live = situation.observed.configuration?.value
        let key = PermanentSlots.key(in: live)
        let wanted = situation.wantedConfiguration[key]
        guard wanted != .null else { return }
        let others = PermanentSlots.all(in: live)
            .filter { !MaintenanceSlots.has($0.value) && wanted?[$0.key] == nil }
        for name in others.keys.sorted().map({ $0.cut(toBytes: 64) }) {
            notes.append(
                .undeclared(
                    object: "the replication slot \(name)",
                    what:
                        "the slot is not in the manifest, but every member retains WAL for it."
                        + " To drop the slot, set postgres.configuration.\(key).\(name) to null"))
        }
    }
}
