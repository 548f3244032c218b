/// A directory in which a PostgreSQL or etcd container keeps data.
package struct DataPlace: Hashable, Sendable, Codable, CustomStringConvertible {
    package enum Kind: String, Sendable, Codable {
        case data, wal, tablespace
        /// A part of the data directory or of a tablespace that a symbolic link puts elsewhere.
        case link
    }

    package var kind: Kind
    /// The path in the container. Symbolic links are resolved if the container was asked. It is empty for the
    /// default directory of an etcd that has no mount.
    package var path: String
    /// A tablespace's name as SQL quotes it, or its OID if PostgreSQL did not answer. For a link, its own path.
    package var name: String?
    /// PostgreSQL refers to the directory, but its files are already gone.
    package var isMissing: Bool?

    package var description: String {
        switch kind {
        case .data:
            path.isEmpty ? "the image's default data directory" : "the data directory \(path)"
        case .wal: "the WAL directory \(path)"
        case .tablespace: "the tablespace \(name ?? "") in \(path)"
        case .link: "the directory \(path) (linked from \(name ?? ""))"
        }
    }

    static let etcdData = "/etcd-data"

    /// The mount that Matriarch treats as a PostgreSQL member's data volume.
    static func memberMount(of container: ObservedContainer) -> VolumeMount? {
        container.mounts.first { $0.target == Spilo.paths.volume }
    }

    /// The mount that is exactly the directory in `--data-dir`, or else in `ETCD_DATA_DIR`. Only such a mount can
    /// move to `etcdData` in a new container.
    static func etcdMount(of container: ObservedContainer) -> VolumeMount? {
        let directory = container.etcdDirectory("data")
        return container.mounts.first { $0.target == directory }
    }
}

/// Data that does not outlive its container, or that the next container would not find.
struct StrayData: Equatable, Sendable, CustomStringConvertible {
    enum Reason: Equatable, Sendable {
        /// It is in the container's own file system, a tmpfs or an anonymous volume.
        case unmounted
        /// It is in this mount, which the next container lacks.
        case detached(VolumeMount)
        /// This mount of the next container would cover it.
        case hidden(VolumeMount)
    }

    var place: DataPlace
    var reason: Reason

    var description: String {
        switch reason {
        case .unmounted: "\(place) is not in a volume"
        case .detached(let mount):
            "\(place) is in the mount \(mount), which the new container would not have"
        case .hidden(let mount): "\(place) would be hidden by the new mount \(mount)"
        }
    }

    /// What makes the data safe. A tablespace is moved in SQL, because that reaches every member without a restart.
    var remedy: String {
        let move =
            if place.kind == .tablespace {
                "move the tablespace's contents into the data volume: on the leader, run ALTER TABLE ALL"
                    + " IN TABLESPACE \(sqlName) SET TABLESPACE pg_default in each database that uses it,"
                    + " and the same with ALTER INDEX and ALTER MATERIALIZED VIEW. Each table is locked"
                    + " while it is copied. Then run DROP TABLESPACE \(sqlName)"
            } else {
                "stop the container and move \(place) into a volume, one"
                    + " member at a time and the leader last"
            }
        return switch reason {
        case .unmounted: move
        case .detached(let mount): "declare \(mount) in the manifest's volumes, or " + move
        case .hidden(let mount): "remove \(mount) from the manifest's volumes, or " + move
        }
    }

    private var sqlName: String {
        place.name.flatMap { UInt32($0) == nil ? $0 : nil } ?? "NAME"
    }
}

extension ObservedContainer {
    /// The inventory of the container's data: what the container reported, completed by what its configuration names.
    /// It is complete only if `hasCompleteInventory(as:)`.
    func inventory(as role: ContainerRole?) -> [DataPlace] {
        let configured: [DataPlace?] =
            switch role {
            case .postgres: [DataPlace(kind: .data, path: postgresDirectory)]
            case .etcd:
                [
                    etcdDirectory("data").map { DataPlace(kind: .data, path: $0) },
                    etcdDirectory("wal").map { DataPlace(kind: .wal, path: $0) },
                ]
            case .component, .service, nil: []
            }
        let reported = dataPlaces.value ?? []
        return configured.compactMap(\.self).filter { !reported.map(\.kind).contains($0.kind) }
            + reported
    }

    /// Known if the inventory lacks nothing. Only PostgreSQL's files tell its tablespaces and links, but etcd's
    /// configuration usually names all of its directories.
    func hasCompleteInventory(as role: ContainerRole?) -> Reading<Void> {
        switch role {
        case .postgres: dataPlaces.map { _ in }
        case .etcd: hidesEtcdDirectory ? dataPlaces.map { _ in } : .known(())
        case .component, .service, nil: .known(())
        }
    }

    /// The part of the inventory that would be lost with the container.
    /// - Parameter next: the mounts of the container that replaces it, with absolute sources; `nil` if none does.
    func strayData(as role: ContainerRole?, next: [VolumeMount]? = nil) -> [StrayData] {
        let places = inventory(as: role).filter { $0.isMissing != true }
        if case .etcd = role, places.isEmpty, !hidesEtcdDirectory {
            return [StrayData(place: DataPlace(kind: .data, path: ""), reason: .unmounted)]
        }
        let strays = places.compactMap { place -> StrayData? in
            guard let mount = lastingMount(holding: place.path) else {
                return StrayData(place: place, reason: .unmounted)
            }
            guard let next else { return nil }
            guard next.contains(where: { $0.source == mount.source && $0.target == mount.target })
            else { return StrayData(place: place, reason: .detached(mount)) }
            return next.innermost(holding: place.path).flatMap {
                $0.target == mount.target ? nil : StrayData(place: place, reason: .hidden($0))
            }
        }
        // What is inside a stray directory needs no report of its own.
        return strays.filter { stray in
            !strays.contains { $0.place != stray.place && stray.place.path.isBelow($0.place.path) }
        }
    }

    /// The named volume or bind mount that contains a path.
    func lastingMount(holding path: String) -> VolumeMount? {
        guard let mount = mounts.innermost(holding: path) else { return nil }
        let isCovered = (temporaryMounts ?? []).contains {
            $0.isBelow(mount.target) && (path == $0 || path.isBelow($0))
        }
        return isCovered ? nil : mount
    }

    /// PostgreSQL's data directory according to the container's variables.
    var postgresDirectory: String {
        variable(Spilo.variables.data)?.reveal() ?? variable(Spilo.variables.root)?.reveal()
            ?? Spilo.paths.data
    }

    /// Whether only the etcd process can tell if its data is in a mount, as when an entrypoint or a configuration
    /// file sets the directory.
    var hidesEtcdDirectory: Bool {
        etcdDirectory("data") == nil && mounts.contains { !$0.isReadOnly }
    }

    /// The value of `--NAME-dir`, or else of `ETCD_NAME_DIR`, without a slash at its end.
    fileprivate func etcdDirectory(_ name: String) -> String? {
        let (words, flag) = (command ?? [], "--\(name)-dir")
        let told = variable("ETCD_\(name.uppercased())_DIR")
        let value =
            words.first { $0.hasPrefix(flag + "=") }.map { String($0.dropFirst(flag.count + 1)) }
            ?? words.drop { $0 != flag }.dropFirst().first
            ?? told?.reveal()
            // A saved observation has only the variable's digest.
            ?? mounts.map(\.target).first {
                told?.matches($0) == true || told?.matches($0 + "/") == true
            }
        return value.flatMap { $0.isEmpty ? nil : $0.withoutFinalSlash }
    }
}

extension [VolumeMount] {
    fileprivate func innermost(holding path: String) -> VolumeMount? {
        filter { path == $0.target.withoutFinalSlash || path.isBelow($0.target) }
            .max { $0.target.count < $1.target.count }
    }
}

extension String {
    /// Whether this path is strictly inside a directory.
    func isBelow(_ directory: String) -> Bool { hasPrefix(directory.withoutFinalSlash + "/") }

    fileprivate var withoutFinalSlash: String { hasSuffix("/") ? String(dropLast()) : self }
}
