/// Stops and removes one container of a cluster that is being destroyed. Its named volumes are kept.
struct RemoveContainer: Action.Task {
    var address: ContainerAddress
    var id: String
    /// The seconds that the container may take to stop.
    var grace: Int64
    /// Whether the container's anonymous volumes are deleted with it.
    var deletesAnonymousVolumes: Bool

    var limit: Duration { .seconds(grace + 60) }

    var json: JSONValue {
        .term(
            "removal", verb: "remove_container", container: address,
            [
                "id": .string(id), "grace_seconds": .int(grace),
                "deletes_anonymous_volumes": .bool(deletesAnonymousVolumes),
            ])
    }

    func traits(in topology: Topology) -> Traits {
        var traits = Traits(.remove, address.service, on: address.node, "remove")
        traits.disposal = deletesAnonymousVolumes ? nil : .teardown
        return traits
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let script = try Self.script(
            removing: id, grace: grace, withVolumes: deletesAnonymousVolumes)
        return [.command("remove \(address.service)", script, limit: limit, on: address.node)]
    }

    /// A container that is already gone counts as removed, but a docker engine that does not respond is an error.
    static func script(
        removing container: String, grace: Int64, withVolumes: Bool
    ) throws(UnquotableText) -> String {
        """
        container=\(try ShellWord.quote(container))
        exists() {
          all=$(docker ps -a --no-trunc --format '{{.ID}}\\n{{.Names}}') || exit
          printf '%s\\n' "$all" | grep -Fqx -- "$container"
        }
        if exists; then docker stop -t \(grace) -- "$container" > /dev/null; fi
        if exists; then docker rm -f \(withVolumes ? "-v " : "")-- "$container" > /dev/null; fi

        """
    }
}

/// Removes one other object of a cluster that is being destroyed.
struct RemoveRemnant: Action.Task {
    enum Kind: String {
        /// The container of a restored copy or of a restore test.
        case copy
        case volume, network
        /// The files and users that `prepare` created.
        case setup
        /// Matriarch's files in the project directory, including the lock.
        case files
    }

    var kind: Kind
    var node: NodeName
    /// The object's name on the server. `setup` has several.
    var names: [String]
    /// For `files`: the data is kept, and so are the backups' keys and settings.
    var keepsBackupSettings = false

    var json: JSONValue {
        .term(
            "removal", verb: "remove_\(kind.rawValue)", node: node,
            [
                "names": .array(names.map { .string($0) }),
                "keeps_backup_settings": keepsBackupSettings ? .bool(true) : nil,
            ])
    }

    func traits(in topology: Topology) -> Traits {
        let name = names.joined(separator: ", ")
        let (object, verb) =
            switch kind {
            case .copy: (name, "remove")
            case .volume: ("volume \(name)", "delete")
            case .network: ("network \(name)", "remove")
            case .setup: ("server setup", "remove")
            case .files: (name, "remove")
            }
        return Traits(words: Words(.remove, object, on: node, verb))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let summary = "remove \(names.joined(separator: ", "))"
        let words = try names.map { try ShellWord.quote($0) }.joined(separator: " ")
        let functions = Remnants.functions(for: facts.topology.desired)
        let prefix = "\(facts.project.name)_"
        let script: String
        switch kind {
        case .copy:
            script = try RemoveContainer.script(removing: names[0], grace: 30, withVolumes: false)
        case .volume where names[0].hasPrefix(prefix):
            // This command also deletes the directory of a volume that is on a dedicated disk.
            let volume = String(names[0].dropFirst(prefix.count))
            script = try Command.stopAndRemove(
                nil, service: ServiceName(volume), in: facts.project, grace: .zero,
                deletingVolume: volume, with: facts.topology.desired.postgres.image,
                limit: facts.patience
            ).script.text
        case .volume: script = "docker volume rm -f -- \(words) > /dev/null\n"
        case .network:
            script =
                "docker network rm -- \(words) > /dev/null ||"
                + " ! docker network inspect -- \(words) > /dev/null 2>&1\n"
        case .setup: script = functions + "remove_setup \(words)\n"
        case .files:
            script =
                try TrustedPath.entering(facts.project) + functions
                + "remove_files\(keepsBackupSettings ? " keep-backup-settings" : "")\n"
        }
        return [.command(summary, script, limit: facts.patience, on: node)]
    }
}
