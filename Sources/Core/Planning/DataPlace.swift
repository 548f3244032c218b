/// Where a container has its data, which has to be there again when it is made anew.
enum DataPlace {
    case at(VolumeMount.Source)
    /// Made anew it would begin with nothing: what was seen.
    case lost(String)

    static let etcdData = "/etcd-data"

    static func memberMount(of container: ObservedContainer) -> VolumeMount? {
        container.mounts.first { $0.target == Spilo.paths.volume }
    }

    /// A Spilo container has its data in the mount at `Spilo.paths.volume`, and nowhere else.
    ///
    /// - Parameter wanted: what the manifest declares of it.
    static func ofMember(_ container: ObservedContainer, wanted: ContainerSpec?) -> DataPlace {
        guard let mount = memberMount(of: container) else {
            return .lost("it has no mount at \(Spilo.paths.volume); \(mounts(of: container))")
        }
        let declared = Set(wanted?.mounts.map(\.target) ?? [])
        if let inner = container.mounts.first(where: {
            $0.target.hasPrefix(Spilo.paths.volume + "/") && !declared.contains($0.target)
        }) {
            return .lost("part of its data is in a separate mount, \(inner)")
        }
        let places = [
            Spilo.variables.root: Spilo.paths.root, Spilo.variables.data: Spilo.paths.data,
        ]
        for (key, usual) in places.sorted(by: { $0.key < $1.key }) {
            var next = usual
            switch wanted?.environment[key] {
            case .known(let text): next = text.reveal()
            case .withheld, .masked: continue
            case nil: break
            }
            if let shown = container.environment[key], !shown.matches(next) {
                return .lost(
                    "its data is in the directory set by \(key), not in \(next)")
            }
        }
        return .at(mount.source)
    }

    /// etcd has its data where `--data-dir`, or else `ETCD_DATA_DIR`, says; a volume can be mounted
    /// elsewhere only if it is that directory, not one above it.
    static func ofEtcd(_ container: ObservedContainer) -> DataPlace {
        let flag = dataDirectory(in: container.command ?? [])
        let told = container.variable("ETCD_DATA_DIR")
        let mount = container.mounts.first { mount in
            [mount.target, mount.target + "/"].contains { target in
                flag.map { $0 == target } ?? told?.matches(target) ?? false
            }
        }
        if let mount { return .at(mount.source) }
        let place = flag ?? (told == nil ? "the image's default directory" : "ETCD_DATA_DIR")
        return .lost("its data is in \(place), which is not a mount; \(mounts(of: container))")
    }

    fileprivate static func dataDirectory(in command: [String]) -> String? {
        for (index, word) in command.enumerated() {
            if word.hasPrefix("--data-dir=") { return String(word.dropFirst(11)) }
            if word == "--data-dir", index + 1 < command.count { return command[index + 1] }
        }
        return nil
    }

    private static func mounts(of container: ObservedContainer) -> String {
        container.mounts.isEmpty
            ? "it has no volume"
            : "it mounts \(container.mounts.map(\.description).joined(separator: ", "))"
    }
}

extension Draft {
    /// Compose names a project's volumes PROJECT_NAME: one of any other name is not what our file
    /// names, so the next container would begin with a new and empty one.
    func refuseForeignVolumes() {
        let (project, image) = (situation.desired.project.name, situation.desired.postgres.image)
        for (address, spec) in situation.blueprint.containers.sorted(by: { $0.key < $1.key }) {
            guard case .present(let container, _) = situation.standing(address) else { continue }
            for mount in spec.mounts {
                guard case .volume(let name) = mount.source,
                    container.foreignVolumes?.contains(name) == true,
                    container.mounts.contains(where: { $0.source == mount.source })
                else { continue }
                let wanted = "\(project)_\(name)"
                block(
                    code: .externalVolume, address,
                    seen: "its data is in the volume \(name), which does not belong to the"
                        + " compose project \(project)",
                    expected:
                        "the data in the project's own volume, \(wanted)",
                    remedy: situation.handingOver(address)
                        + "Stop the container and copy the data (docker volume create"
                        + " \(wanted); docker run --rm -v \(name):/from:ro -v \(wanted):/to"
                        + " --entrypoint cp \(image.text) -a /from/. /to/). Remove the"
                        + " volume's external: and name: keys from the compose file, start"
                        + " the container from that file, then try again.")
            }
        }
    }

    /// Blocks the recreation of a container whose data would stay behind.
    func keepsData(_ address: ContainerAddress) -> Bool {
        guard case .present(let container, _) = situation.standing(address),
            let spec = situation.blueprint.spec(address)
        else { return true }
        let place: DataPlace
        switch spec.role {
        case .etcd: place = .ofEtcd(container)
        case .postgres: place = .ofMember(container, wanted: spec)
        case .component, .service: return true
        }
        guard case .lost(let seen) = place else { return true }
        let target = spec.mounts.first?.target ?? ""
        block(
            code: .dataNotMounted, address, seen: seen, expected: "a mount at its data directory",
            remedy: situation.handingOver(address)
                + "Stop the container, move the data into a dedicated volume, and start the"
                + " container manually with that volume as its data directory. Then try again."
                + " When Matriarch recreates the container, it mounts the data at \(target).")
        return false
    }
}

extension Situation {
    /// Before a remedy that stops a container by hand.
    func handingOver(_ address: ContainerAddress) -> String {
        health.leader?.service == address.service && topology.members.count > 1
            ? "This member is the leader: switch over first (matriarch switchover), or"
                + " writes will fail while it is stopped. " : ""
    }
}

extension ObservedContainer {
    /// Whether its data would be gone with it: no mount is at its directory, or above.
    func hasDataInside(_ role: ContainerRole?) -> Bool {
        let directory: String
        switch role {
        case .postgres:
            directory =
                variable(Spilo.variables.data)?.reveal() ?? variable(Spilo.variables.root)?.reveal()
                ?? Spilo.paths.data
        case .etcd:
            // Else it is the image's own.
            directory =
                DataPlace.dataDirectory(in: command ?? []) ?? variable("ETCD_DATA_DIR")?.reveal()
                ?? ""
        case .component, .service, nil: return false
        }
        return !mounts.contains { (directory + "/").hasPrefix($0.target + "/") }
    }

    static let movingData =
        "Its data is stored inside the container and would be deleted with it, so move"
        + " the data into a volume first. "
}
