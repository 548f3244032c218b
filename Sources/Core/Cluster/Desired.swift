/// What the manifest declares, decoded and checked. No secret values, no placement yet.
package struct Desired: Hashable, Sendable {
    package var name: ClusterName
    package var project: Project
    /// In the manifest's order, which breaks ties of placement.
    package var nodes: [Node]
    package var secrets: [SecretName: SecretSource]
    package var etcd: Etcd
    package var postgres: Postgres
    package var components: Components = Components()
    /// Supabase and other services, in the manifest's order.
    package var services: [Service] = []
    /// Whether Supabase's public roles get privileges on every new table in `public`.
    var exposesNewTables = false
    package var rollout: Rollout = Rollout()
    /// The file with the values of `env` secrets that are not in the environment, relative to the manifest.
    package var secretsFile: String?
    /// One host name for all servers that accept clients.
    package var dnsName: String?
    /// The secrets whose variables other clusters may use too.
    package var sharedSecrets: Set<SecretName> = []
    /// The hazards that the manifest accepts.
    var consent = ManifestConsent()
    /// The protections that the manifest neither declares nor declines.
    var undecided: Set<Safeguard> = []
    /// The only server remains of a larger cluster, and keeps its addresses. Placement sets this from an observation.
    package var isLastServer = false

    /// Those that a plan needs the values of.
    package var neededSecrets: [SecretName: SecretSource] {
        let names = parts.reduce(into: Set()) { $0.formUnion($1.secretNames) }
        return secrets.filter { names.contains($0.key) }
    }

    package var hasSupabase: Bool { services.contains { $0.kind != nil } }

    package func node(_ name: NodeName) -> Node? { nodes.first { $0.name == name } }
    package var isSingleNode: Bool { nodes.count == 1 }
    /// Whether members and etcd reach each other by their compose service names, and not through published ports.
    package var usesServiceNames: Bool { isSingleNode && !isLastServer && !hasOtherSite }
}

/// The compose project on every node.
package struct Project: Hashable, Sendable {
    /// Compose's project name: `[a-z0-9][a-z0-9_-]*`.
    package var name: String
    /// Absolute path on the nodes.
    package var directory: String
    /// Where one is that names no directory.
    static func usualDirectory(_ name: String) -> String { "/opt/\(name)" }
    /// The manifest says which it is.
    package var isDeclared = false
    /// The manifest names the directory, too.
    package var hasDeclaredDirectory = false
    /// One that the manifest names, whoever made it; `nil`: compose makes the project's own.
    package var givenNetwork: String?
    /// Where services of a server find each other by name.
    package var network: String { givenNetwork ?? "\(name)_default" }
    /// The compose file that is written, below the directory.
    package static let composePath = composeNames[0]
    /// The names that compose looks for there, the first first.
    package static let composeNames = [
        "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml",
    ]
    /// Those that compose reads with any of them.
    package static let overrideNames = [
        "compose.override.yaml", "compose.override.yml", "docker-compose.override.yaml",
        "docker-compose.override.yml",
    ]
}

/// How careful a change of the running cluster is.
package struct Rollout: Hashable, Sendable {
    /// The most that a member may be behind the leader to count as a healthy copy.
    package var maxLag: ByteCount = .mebibytes(1)
    /// The limit of one step's wait.
    package var stepTimeout: Duration = .seconds(600)
    package var preferredLeader: MemberName?
    /// `nil`: Patroni's times are left alone.
    package var recovery: Recovery?
    /// The zone in which the leader should run.
    package var preferredZone: String?
}

extension Desired {
    /// What a person types on the server of a container.
    func compose(_ command: String, _ name: MemberName) -> String {
        let service = postgres.members.first { $0.name == name }?.composeService ?? name.service
        return "cd \(project.directory) && docker compose \(command) \(service)"
    }

    /// Services that the manifest names for members: others may have the same on other servers.
    var memberServices: Set<ServiceName> {
        Set(etcd.members.compactMap(\.service) + postgres.members.compactMap(\.service))
    }

    /// Members on a server whose services others may have, too, by the services' names.
    func membersByService(on node: NodeName) -> [ServiceName: ServiceName] {
        let etcd = etcd.members.filter { $0.node == node }.map {
            ($0.composeService, $0.name.service)
        }
        let members = postgres.members.filter { $0.node == node }
            .map { ($0.composeService, $0.name.service) }
        let shared = memberServices
        return Dictionary(
            (etcd + members).filter { shared.contains($0.0) },
            uniquingKeysWith: { first, _ in first })
    }
}
