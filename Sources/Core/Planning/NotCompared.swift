/// A part of the cluster that a plan could not compare with the manifest.
package struct NotCompared: Hashable, Sendable {
    package var object: String
    package var reason: String
    /// Whether a reading was attempted and failed. Otherwise the observation was made for another manifest, and a
    /// plan against the live servers may have more steps.
    package var hasFailed: Bool
}

extension Draft {
    /// The value of a reading that a comparison depends on. Without a value, the plan reports `object` as not compared
    /// in its headline, its JSON and its exit code.
    @discardableResult
    func require<Value>(_ reading: Reading<Value>, toCompare object: String) -> Value? {
        if let reason = reading.reason {
            let note = Note.notCompared(
                NotCompared(object: object, reason: reason, hasFailed: reading.isObserved))
            if !notes.contains(note) { notes.append(note) }
        }
        return reading.value
    }

    /// Reports the gaps of an observation that no single stage depends on.
    func requireRemainingReadings() {
        let observed = situation.observed
        for node in situation.desired.nodes.map(\.name) where observed.assumedServers.contains(node)
        {
            require(
                Reading<ObservedNode>.notObserved(
                    "it was not observed, so this plan assumes an empty server with Docker"),
                toCompare: "the server \(node)")
        }
        for container in observed.nodes.sorted(by: { $0.key < $1.key }).flatMap({
            $1.value?.containers ?? []
        }) {
            guard let reason = container.configurationFailure else { continue }
            require(
                Reading<Void>.unreachable(reason),
                toCompare: "the configuration file of \(container.service)")
        }
        if observed.nodes.values.contains(where: { $0.value?.hasPartialDigests == true }) {
            advise(
                code: .observationOutdated,
                "an earlier version of Matriarch saved this observation, so manual edits to compose.yaml and the"
                    + " env files were not compared. To compare them, run matriarch observe again")
        }
        guard let leader = situation.health.leader else { return }
        // Patroni's configuration says what it was told, and only PostgreSQL knows what is in force. A live plan that
        // did not query PostgreSQL has no use for its parameters.
        let statistics = observed.statistics(of: leader)
        if statistics.value?.overrides?.count ?? 0 > SettingOverride.limit {
            require(
                Reading<Void>.unreachable("there are more than \(SettingOverride.limit) of them"),
                toCompare: "the settings of roles and databases")
        } else if !situation.desired.postgres.parameterNames.isEmpty,
            statistics.isObserved || observed.key != nil
        {
            require(statistics, toCompare: "the parameters in force")
        }
    }
}

extension Plan {
    /// Everything that was not compared: servers and components that could not be checked, and missing readings.
    package var notCompared: [NotCompared] {
        alarms.filter { $0.kind == .unseen }.map {
            NotCompared(object: "\($0.object)", reason: $0.text, hasFailed: true)
        } + notes.compactMap { if case .notCompared(let part) = $0 { part } else { nil } }
    }
}

extension Observed {
    /// An observation that was made for another manifest, as a plan of `desired` uses it. A server that `desired` adds
    /// is assumed to be empty, so that the plan can show what would be created there.
    /// - Parameter disks: the directories that were checked.
    package func adapted(to desired: Desired, disks: some Sequence<String>) -> Observed {
        var observed = self
        let names = desired.nodes.map(\.name)
        observed.assumedServers = Set(names.filter { nodes[$0] == nil })
        observed.uncheckedDisks = Set(desired.disks).subtracting(disks)
        let empty = ObservedNode(dockerVersion: "unknown", composeVersion: "present")
        observed.nodes = Dictionary(names.map { ($0, nodes[$0] ?? .known(empty)) }) { $1 }
        return observed
    }

    /// A directory for data on a server; its value is `nil` if the directory does not exist.
    func disk(at path: String, on node: NodeName) -> Reading<ObservedDisk?> {
        uncheckedDisks.contains(path) || assumedServers.contains(node)
            ? .missing : server(node).map { $0.disks?[path] }
    }
}
