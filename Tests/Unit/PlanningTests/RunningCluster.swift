@testable import Core
import LibCrypto
import TestCluster

/// A manifest with its secrets, and the healthy servers that an apply of it leaves.
final class RunningCluster {
    let desired: Desired
    let secrets: Secrets
    private var known: Observed?
    private var file: SavedObservation?

    /// Fails for an invalid manifest. Secrets with different sources have different values.
    init?(_ manifest: JSONValue) {
        guard
            let desired = ManifestDecoder.decode(manifest.canonicalBytes, file: "cluster.yaml")
                .clusters.first
        else { return nil }
        var secrets = Secrets(
            desired.secrets.mapValues { Secret(Digest.sha256("\($0)".utf8).hexadecimal) })
        for (name, file) in desired.components.all.flatMap({ $0.publicFiles }) {
            secrets.values[name] = Secret(OwnAuthority(file).pem)
        }
        if case .own(_, let key)? = desired.tls?.source {
            secrets.values[key] = Secret(OwnAuthority(key.rawValue).key)
        }
        (self.desired, self.secrets) = (desired, secrets.completed(for: desired))
    }

    /// The servers as a plan of another manifest observes them.
    func observed(for other: Desired) throws -> Observed {
        let observed = try known ?? converged()
        known = observed
        return Self.observed(observed, of: desired, for: other)
    }

    /// The servers of the manifest `desired`, as a plan of another manifest observes them.
    static func observed(_ servers: Observed, of desired: Desired, for other: Desired) -> Observed {
        var observed = servers
        var empty = Self.emptyServers(other.nodes)
        observed.nodes = empty.nodes.merging(observed.nodes.filter { other.node($0.key) != nil }) {
            $1
        }
        for node in other.nodes.map(\.name) where !observed.firewall(on: node).isObserved {
            observed.tellOfFirewall([], on: node)
        }
        if other.project.directory != desired.project.directory {
            observed.nodes = observed.nodes.mapValues { reading in
                reading.map { node in
                    var node = node
                    (node.files, node.certificates) = ([:], nil)
                    return node
                }
            }
        }
        guard other.project.name != desired.project.name else { return observed }
        // The containers of another compose project show only by their ports.
        for (name, node) in observed.nodes {
            empty.nodes[name] = empty.nodes[name]?.map { server in
                var server = server
                server.neighbours = node.value?.containers.map {
                    Neighbour(
                        name: "\($0.service)", project: desired.project.name,
                        managedBy: desired.name, ports: $0.ports)
                }
                server.foreignPorts = (server.neighbours ?? []).flatMap(\.ports).map(\.host)
                return server
            }
        }
        return empty
    }

    /// What `matriarch observe` saves with this manifest.
    func saved() throws -> SavedObservation {
        if let file { return file }
        var observed = try observed(for: desired)
        observed.activity = observed.members.mapValues { _ in
            .known(PostgresActivity(isKnown: true))
        }
        let saved = SavedObservation(
            cluster: desired.name, key: "00", observed: observed, scope: .init(desired))
        file = saved
        return saved
    }

    static func emptyServers(_ nodes: [Node]) -> Observed {
        var observed = Observed(empty: nodes)
        observed.nodes = observed.nodes.mapValues { $0.map { withDisks($0) } }
        return observed
    }

    private static func withDisks(_ node: ObservedNode) -> ObservedNode {
        var node = node
        node.disks = [
            "/srv/a": ObservedDisk(free: .mebibytes(99_999)),
            "/srv/b": ObservedDisk(free: .mebibytes(99_999)),
        ]
        return node
    }

    private func converged() throws -> Observed {
        var observed = try Observed(matching: desired, secrets: secrets)
        let folders = Topology(placing: desired, asSeenIn: Self.emptyServers(desired.nodes)).kept
            .values.flatMap(\.folders)
        let records = [
            SecretReferences(desired).file, DeclaredKeys.note.file(DeclaredKeys(desired)),
        ]
        observed.nodes = observed.nodes.mapValues { reading in
            reading.map { node in
                var node = Self.withDisks(node)
                node.folders = Dictionary(
                    folders.filter { node.volumes.contains($0.key) }.map { ($0, $1) }
                ) { $1 }
                for record in records {
                    node.files[record.path] = ObservedFile(
                        record.content.reveal(), mode: record.mode)
                }
                for index in node.containers.indices {
                    node.containers[index].directory = desired.project.directory
                }
                return node
            }
        }
        observed.configuration = .known(
            PatroniSettings.first.changed(by: desired.postgres.configuration))
        if Rules.synchronousStandbys(observed.configuration?.value) > 0 {
            makeSynchronous("postgres-2", in: &observed)
        }
        observed.catalog = .known(catalog)
        if desired.components[Backups.self] != nil {
            let backup = #"{"name": "base_1", "finish": "1970-01-01T02:00:00Z"}"#
            try observed.tellOfBackups(
                #"{"leads": true, "store": "ok", "place": "7", "places": [{"place": "7", "backups": [\#(backup)]}]}"#,
                on: "a")
        }
        return observed
    }

    private func makeSynchronous(_ standby: MemberName, in observed: inout Observed) {
        observed.members[standby] = observed.members[standby]?.map { member in
            var member = member
            member.role = .syncStandby
            return member
        }
        observed.views = observed.views.mapValues { view in
            view.map {
                ClusterView(
                    members: $0.members.map {
                        $0.name == standby
                            ? ViewMember(name: standby, role: .syncStandby, state: .streaming) : $0
                    })
            }
        }
    }

    private var catalog: ObservedCatalog {
        let (declared, marks) = (desired.postgres.catalog, PasswordMarks(desired, secrets))
        var catalog = ObservedCatalog(available: ["citext", "hstore"])
        for name in declared.groups.union(["postgres", "pg_monitor"]) {
            catalog.roles[name] = .init()
        }
        for (name, role) in declared.roles {
            catalog.roles[name] = .init(
                login: role.mayLogIn ?? false, connections: role.connections,
                groups: role.groups.sorted(),
                given: role.groups.sorted(), mark: marks?.mark(of: name, role), hasGivenLogin: true,
                hasGivenPassword: role.password != nil,
                attributes: role.attributes.filter(\.value).keys.map(\.rawValue),
                settings: role.settings.values, givenSettings: role.settings.values.keys.sorted())
        }
        catalog.databases = declared.databases.mapValues {
            .init(
                owner: $0.owner ?? "postgres", given: $0.extensions.sorted(),
                extensions: $0.extensions.sorted(), lacking: 0, locale: "en_US.UTF-8",
                settings: $0.settings.values, givenSettings: $0.settings.values.keys.sorted())
        }
        if desired.hasSupabase {
            catalog.roles["anon"] = .init()
            catalog.databases[desired.postgres.database]?.exposesNewTables =
                desired.exposesNewTables
        }
        return catalog
    }
}
