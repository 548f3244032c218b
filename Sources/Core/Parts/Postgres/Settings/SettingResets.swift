/// Returns the Patroni settings that have left the manifest to the values of a cluster that never declared them.
struct SettingResets {
    /// The settings, and the value that each returns to. `null` deletes a setting.
    private(set) var values: [[String]: JSONValue] = [:]

    init(_ topology: Topology, _ observed: Observed) {
        let paths = topology.removedKeys.settings
        guard !paths.isEmpty else { return }
        let declared = topology.desired.postgres.configuration
        let (live, initial) = (observed.configuration?.value, topology.initialSettings(observed))
        for path in paths where !path.isEmpty && !declared.speaks(of: path) {
            let (current, value) = (live?[path: path], initial[path: path])
            // A recorded empty mapping, such as `slots: {}`, declared nothing of what is in it now.
            let isSlot = path.count == 2 && PermanentSlots.keys.contains(path[0])
            guard isSlot || (current ?? value)?.object == nil else { continue }
            // A deleted parameter stays in the list, because its restart may still be pending.
            let isParameter = ConfigurationChange(path: path).parameter != nil
            if current != nil || value != nil || isParameter { values[path] = value ?? .null }
        }
    }

    /// The resets as a patch of Patroni's dynamic configuration.
    var patch: JSONValue {
        // A whole slot comes after its keys, and replaces them.
        values.sorted { $0.key.count > $1.key.count }.reduce(.object([:])) { patch, reset in
            patch.merged(with: reset.key.reversed().reduce(reset.value) { .object([$1: $0]) })
        }
    }

    /// Says which of a step's changes are resets.
    func causes(among changes: [ConfigurationChange]) -> [Cause] {
        let names = changes.filter { values[$0.path] != nil }.map {
            $0.parameter ?? $0.path.joined(separator: ".")
        }
        return names.isEmpty ? [] : [.topology("the manifest no longer sets \(names.abridged)")]
    }
}

extension Topology {
    /// The dynamic configuration that Spilo would give this cluster if it were created now.
    func initialSettings(_ observed: Observed) -> JSONValue {
        let connections = initialMaxConnections(observed).map {
            JSONValue.object([
                "postgresql": .object(["parameters": .object(["max_connections": .int(.init($0))])])
            ])
        }
        return [connections, desired.postgres.spiloConfiguration["bootstrap"]?["dcs"]]
            .compactMap(\.self).reduce(PatroniSettings.first) { $0.merged(with: $1) }
    }

    /// Spilo derives it from the first member's memory. This is the lowest value of any member, or `nil` if no
    /// server's memory is known.
    func initialMaxConnections(_ observed: Observed?) -> Int? {
        members.compactMap { member in
            observed?.nodes[member.node]?.value?.memory.map {
                Spilo.maxConnections(
                    memory: min(desired.postgres.resources(of: member.pin).memory ?? $0, $0))
            }
        }.min()
    }

    /// What a plan makes true of Patroni's dynamic configuration: the declared settings, and the resets.
    func wantedConfiguration(_ observed: Observed) -> JSONValue {
        SettingResets(self, observed).patch.merged(
            with: desired.postgres.configuration(for: observed)
        ).merged(with: desired.siteSettings(for: observed))
    }
}

extension JSONValue {
    fileprivate subscript(path path: [String]) -> JSONValue? {
        path.reduce(Optional(self)) { $0?[$1] }
    }

    /// Whether this configuration has a value for the path, or for a mapping that contains the path.
    func speaks(of path: [String]) -> Bool {
        guard let key = path.first, case .object(let fields) = self else { return true }
        return fields[key]?.speaks(of: Array(path.dropFirst())) ?? false
    }
}
