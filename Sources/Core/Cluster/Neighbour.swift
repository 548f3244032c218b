/// What others run on a server, and holds ports or is a database: a container of another project, or a
/// program outside docker.
package struct Neighbour: Equatable, Sendable, Codable {
    /// As `docker ps` shows it; of a program its own, empty where nobody could tell.
    package var name: String
    /// Compose's project and the folder that it was brought up in; `nil`: it was made without compose.
    package var project: String?
    package var directory: String?
    /// Made by Matriarch for the cluster of this name.
    package var managedBy: ClusterName?
    package var isPatroni = false
    /// Postgres or etcd, as far as its name or its image tells.
    package var isDatabase: Bool?
    /// It runs outside docker.
    package var isProgram: Bool?
    /// Somebody stopped it, and may have its data still.
    package var isStopped: Bool?
    /// Patroni's own, where it was asked.
    package var scope: String?
    package var ports: [PortMapping] = []
    /// `nil`: it has the server's own.
    package var address: String?
}

extension ImageReference {
    /// Of Postgres or Patroni, as far as its name tells.
    var isOfPostgres: Bool {
        if name.contains("exporter") { return false }
        return ["spilo", "patroni"].contains { name.contains($0) }
            || ["postgres", "postgresql", "postgis", "timescaledb", "timescaledb-ha"]
                .contains(String(name))
    }

    var isOfPatroni: Bool {
        isOfPostgres && ["spilo", "patroni"].contains { text.contains($0) }
    }

    var isOfEtcd: Bool { name == "etcd" }
}

extension Neighbour {
    /// For people: `the container web`, `the program postgres`.
    var words: String {
        if isProgram != true { return "the container \(name)" }
        return name.isEmpty ? "a program outside Docker" : "the program \(name)"
    }
}

extension ObservedContainer {
    /// Its image or its settings say that it runs Postgres.
    var isToldDatabase: Bool {
        image.isOfPostgres
            || environment.keys.contains {
                ["PATRONI_NAME", Spilo.variables.superuserPassword].contains($0)
                    || $0.hasPrefix("PATRONI_POSTGRESQL_")
            }
    }

    /// Whether it may hold a cluster's data, recognised as a member or not.
    var runsDatabase: Bool {
        let folders = [Spilo.paths.home, "/var/lib/postgresql", "/bitnami/postgresql"]
        return isToldDatabase
            || mounts.contains { mount in
                !mount.isReadOnly
                    && folders.contains { mount.target == $0 || mount.target.hasPrefix($0 + "/") }
            }
    }
}

extension PortMapping {
    /// Docker can't give both.
    func collides(with other: PortMapping) -> Bool {
        host == other.host && host != 0 && transport == other.transport
            && (hostAddress == other.hostAddress || isOnEveryAddress || other.isOnEveryAddress)
    }
}
