/// The impact of Patroni's dynamic configuration, and of each member's local configuration.
extension ImpactAssessment {
    private static let parameterPrefix = "postgresql.parameters."
    private static let defaults = PatroniSettings.standard.leaves
    private static let slotKeys = ["slots", "permanent_slots", "permanent_replication_slots"]
    /// The tags that Patroni interprets, besides `failover_priority`. Other tags are only labels.
    static let patroniTags = [
        "nofailover", "nosync", "nostream", "noloadbalance", "clonefrom", "replicatefrom",
        "sync_priority",
    ]

    /// Patroni's dynamic configuration before the plan. If it was not read, the declared protections count as being
    /// in force, so that their loss is not overlooked.
    var presumedConfiguration: JSONValue {
        situation.observed.configuration?.value
            ?? (situation.live.isEmpty ? .object([:]) : desired.postgres.configuration)
    }

    func impacts(ofPatch patch: JSONValue) -> [Impact] {
        let old = presumedConfiguration
        let new = old.merged(with: patch)
        let slots = Self.slotKeys.flatMap { key in
            (old[key]?.object ?? [:]).filter { name, slot in
                // Patroni drops a slot whose definition changes.
                !MaintenanceSlots.has(slot) && slot != new[key]?[name]
                    && (new[key]?[name]?.object == nil
                        || ["database", "plugin"].contains { slot[$0] != new[key]?[name]?[$0] })
            }.keys.sorted()
        }
        // Patroni drops a slot that it no longer ignores. Ignoring more slots is harmless.
        // A migration's block can be removed only after its slot has been dropped.
        let ignoresMore = Set(old.items("ignore_slots")).subtracting([Migration.rollbackSlot])
            .isSubset(of: new.items("ignore_slots"))
        let usage = [old, new].map { $0["postgresql"]?["use_slots"] != .bool(false) }
        let others = Impact(
            .dataLost, "Patroni may drop replication slots that it keeps today",
            requires: .dataLoss,
            for: "undeclared slots"
        )
        let assessed = Self.slotKeys + ["ignore_slots", Sites.standbyKey]
        let settings = [old, new].map { value in
            PublicSettings.patroni(assessed.reduce(value) { $0.setting($1, to: nil) }).leaves
        }
        let endsQuorum =
            Rules.synchronousStandbys(old) == .max
            && (1..<Int.max).contains(Rules.synchronousStandbys(new))
        let chosen = Impact(
            .reducedProtection,
            "commits wait for particular standbys, so losing one pauses writes until Patroni replaces it"
        )
        let endsDelay = patch[Sites.standbyKey]?[Sites.delayKey] == .null
        return (endsQuorum ? [chosen] : [])
            + (endsDelay
                ? [Impact(.reducedProtection, "the standby site replays a mistake at once")] : [])
            + (ignoresMore && usage != [true, false] ? [] : [others])
            + slots.map {
                Impact(
                    .dataLost,
                    "the replication slot \($0) is dropped, with the changes that its consumer has not read",
                    requires: .dataLoss, for: "slot \($0)")
            }
            + SettingChange.all(from: settings[0], to: settings[1]).flatMap {
                impacts(of: $0, over: Self.defaults)
            }
    }

    func memberSettings(from live: ObservedContainer, to spec: ContainerSpec) -> [Impact] {
        var impacts = logins(from: live, to: spec)
        let variable = Spilo.variables.configuration
        guard mayChange(variable, from: live, to: spec) else { return impacts }
        guard let old = live.memberSettings, let new = spec.memberSettings else {
            let isChanged = changes(of: spec).contains { $0.field == .environment(variable) }
            return impacts + (isChanged ? [.unknown("the members' local configuration")] : [])
        }
        if case .known(let text)? = spec.environment[variable],
            live.variable(variable)?.reveal() != nil,
            live.patroniLogin != PatroniLogin(spiloConfiguration: text.reveal())
        {
            impacts.append(
                Impact(
                    .accessLost,
                    "tools that change the cluster through Patroni's API need its new password"))
        }
        if old["restapi"]?["certfile"] == nil, new["restapi"]?["certfile"] != nil {
            impacts += [
                Impact(
                    .irreversible, "TLS cannot be disabled again", requires: .irreversible,
                    for: "TLS"),
                Impact(.accessLost, "monitoring must use HTTPS for Patroni, etcd and HAProxy"),
            ]
        }
        var covered = ["postgresql.pg_hba", "restapi.authentication"]
        if Backups.hasProgram(live), desired.components[Backups.self] == nil {
            covered += [
                "postgresql.parameters.archive_command", "postgresql.recovery_conf.restore_command",
            ]
        }
        let managed = managedSettings
        // Nobody is meant to read this monitor from outside the container.
        let monitor = Self.parameterPrefix + "bg_mon.listen_address"
        if new.leaves[monitor] == PublicSettings.hidden("127.0.0.1") { covered.append(monitor) }
        let dynamic = PublicSettings.patroni(presumedConfiguration).leaves
        let inherited = Self.defaults.merging(dynamic) { $1 }
        return impacts
            + SettingChange.all(from: old.leaves, to: new.leaves)
            .filter { !covered.contains($0.key) && ($0.old != nil || managed[$0.key] != $0.new) }
            .flatMap { self.impacts(of: $0, over: inherited) }
    }

    /// The local settings that Matriarch adds, also for parts such as TLS and backups.
    private var managedSettings: [String: String] {
        var postgres = desired.postgres
        postgres.spiloConfiguration = .object([
            "postgresql": .object(Spilo.localSettings), "watchdog": Fence.watchdog,
        ])
        for part in desired.components.all { part.add(to: &postgres) }
        return PublicSettings.patroni(postgres.spiloConfiguration).leaves
    }

    /// - Parameter defaults: the values that apply while a setting is not set.
    private func impacts(of change: SettingChange, over defaults: [String: String]) -> [Impact] {
        let key = change.key
        var change = SettingChange(
            key: key, old: change.old ?? defaults[key], new: change.new ?? defaults[key])
        if key.hasPrefix(Self.parameterPrefix) {
            change.key = key.dropFirst(Self.parameterPrefix.count).lowercased()
            // These parameters are off by default.
            if ["hot_standby_feedback", "default_transaction_read_only"].contains(
                change.key)
            {
                (change.old, change.new) = (change.old ?? "off", change.new ?? "off")
            }
            return SettingRule.Table.postgres.impacts(
                of: change, unit: Parameter.known[change.key]?.unit)
        }
        if key == "tags.failover_priority" || key == "tags.sync_priority" {
            let isExcluded = change.new.map { Int($0) ?? 0 < 1 } ?? false
            return isExcluded
                ? [Impact(.reducedProtection, "fewer members can replace the leader (\(key))")] : []
        }
        if key.hasPrefix("tags."), !Self.patroniTags.contains(String(key.dropFirst(5))) {
            return []
        }
        return SettingRule.Table.patroni.impacts(of: change)
    }
}

extension JSONValue {
    /// The values inside nested objects by their dotted paths, without those that are null.
    fileprivate var leaves: [String: String] {
        (object ?? [:]).reduce(into: [:]) { leaves, field in
            if field.value.object != nil {
                for (path, text) in field.value.leaves { leaves["\(field.key).\(path)"] = text }
            } else if field.value != .null {
                leaves[field.key] = field.value.plainText
            }
        }
    }
}
