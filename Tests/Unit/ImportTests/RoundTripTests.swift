import Foundation
import TestCluster
import TestProcesses
import Testing

@testable import Core

/// What a manifest made is read back as a manifest that makes the same.
@Suite struct RoundTripTests {
    static let root = Checkout.root

    static let manifests: [String] = {
        let folders = ["examples", "manifests", "Tests/Staged"]
        let found = folders.flatMap { folder in
            ((try? FileManager.default.subpathsOfDirectory(
                atPath: root.appending(path: folder).path))
                ?? []).map { "\(folder)/\($0)" }
        }
        return found.sorted().filter { path in
            guard path.hasSuffix(".yaml"), !path.contains("/cases/") else { return false }
            let text = try? String(contentsOf: root.appending(path: path), encoding: .utf8)
            return text?.contains("\nkind: Cluster\n") == true
        }
    }()

    @Test("each manifest here must come back from its own servers, and plan nothing there")
    func examples() throws {
        #expect(Self.manifests.count > 3)
        for path in Self.manifests {
            let bytes = try Data(contentsOf: Self.root.appending(path: path))
            for desired in ManifestDecoder.decode(Array(bytes), file: path).clusters {
                try expectReturn(of: Self.withoutWhatNoServerShows(desired), path)
            }
        }
    }

    @Test(
        "HAProxy's patience must come back as a recovery, and Patroni's times as they are",
        arguments: ["", "    ttl: 60\n    retry_timeout: null\n"])
    func recovery(ownTimes: String) throws {
        let example = try String(
            contentsOf: Self.root.appending(path: "examples/cluster.yaml"), encoding: .utf8)
        let next = "    maximum_lag_on_failover"
        let text = example.replacing("failover: balanced", with: "failover: conservative")
            .replacing(next, with: ownTimes + next)
        let desired = try #require(
            ManifestDecoder.decode(Array(text.utf8), file: "calm").clusters.first)
        #expect(desired.rollout.recovery == .calm)
        try expectReturn(of: Self.withoutWhatNoServerShows(desired), "calm")
    }

    /// The names were left out, and the next renewal dropped them.
    @Test(
        "tls.names and tls.lifetime must come back", arguments: ["30 days", "36h", "2m", "90 days"])
    func certificateTerms(lifetime: String) throws {
        let text = """
            apiVersion: matriarch/v1
            kind: Cluster
            name: shop
            nodes: { db-1: { address: 10.0.0.1 } }
            secrets: { superuser: { env: A }, replication: { env: B }, authority: { env: C } }
            etcd: { image: "etcd:3.5.33", members: { etcd-1: { node: db-1 } } }
            postgres: { image: "spilo-17:4.0-p3", database: shop, replicas: 1 }
            tls: { authority: managed, names: [192.0.2.9, db.shop.example, "fd00::1"], lifetime: \(lifetime) }

            """
        let desired = try #require(
            ManifestDecoder.decode(Array(text.utf8), file: "tls").clusters.first)
        let secrets = Self.secrets(of: desired)
        let observed = try Self.servers(of: desired, secrets)
        let known = Self.known(of: desired, Topology(placing: desired, asSeenIn: observed))
        let imported = ImportedManifest(of: known, observed, databases: []).text
        let again = ManifestDecoder.decode(Array(imported.utf8), file: "imported").clusters.first
        #expect(again?.tls?.names == ["192.0.2.9", "db.shop.example", "fd00:0:0:0:0:0:0:1"])
        #expect(again?.tls?.lifetime == desired.tls?.lifetime)
    }

    @Test("pools that several databases share must come back with their size")
    func pools() throws {
        let bytes = try Data(contentsOf: Self.root.appending(path: "examples/cluster.yaml"))
        var desired = try #require(
            ManifestDecoder.decode(Array(bytes), file: "pools").clusters.first)
        desired.postgres.catalog.databases["wiki"] = .init()
        // The second one is the default for one database.
        for size in [nil, 37] {
            desired.components[Pooler.self]?.poolSize = size
            try expectReturn(of: Self.withoutWhatNoServerShows(desired), "pools")
        }
    }

    /// The block `pooler` came later than manifests with a service of that name, and `validate` refused them.
    @Test(
        "a service may have the name of a part that the manifest lacks, and comes back as a service",
        arguments: Components.known.map { $0.service }.filter { $0 != HAProxy.service })
    func nameOfAPart(name: ServiceName) throws {
        let text = """
            apiVersion: matriarch/v1
            kind: Cluster
            name: shop
            nodes: { db-1: { address: 10.0.0.1 } }
            secrets: { superuser: { env: A }, replication: { env: B } }
            etcd: { image: "etcd:3.5.33", members: { etcd-1: { node: db-1 } } }
            postgres: { image: "spilo-17:4.0-p3", database: shop, replicas: 1 }
            haproxy: { image: "haproxy:3.0", nodes: [db-1] }
            services: { \(name): { image: "mine:1" } }

            """
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "own")
        try expectReturn(of: try #require(decoded.clusters.first, "\(decoded.problems)"), "own")
        let both = ManifestDecoder.decode(Array("\(text)\(name): {}\n".utf8), file: "both")
        #expect(
            both.problems.contains {
                $0.description.contains("services.\(name) has the same name as")
            })
    }

    private static func withoutWhatNoServerShows(_ desired: Desired) -> Desired {
        var desired = desired
        for index in desired.services.indices {
            desired.services[index].allowsUnfilteredWrites = false
            // Docker keeps both as one program.
            if let program = desired.services[index].entrypoint {
                desired.services[index].command = program + (desired.services[index].command ?? [])
                desired.services[index].entrypoint = nil
            }
        }
        return desired
    }

    private func expectReturn(of desired: Desired, _ path: String) throws {
        let secrets = Self.secrets(of: desired)
        let observed = try Self.servers(of: desired, secrets)
        let before = try Planner.propose(desired: desired, secrets: secrets, observed: observed)
        let known = Self.known(of: desired, before.topology)
        // PgBouncer's limits follow from the roles and databases, which `import` asks Postgres for.
        var asked = observed
        if desired.pooler != nil {
            let catalog = desired.postgres.catalog
            asked.catalog = .known(
                ObservedCatalog(
                    roles: catalog.roles.mapValues { .init(connections: $0.connections) },
                    databases: catalog.databases.mapValues { _ in .init(owner: "postgres") }))
        }
        let imported = ImportedManifest(of: known, asked, databases: [])
        #expect(imported.problems == [], "\(path)")
        let decoded = ManifestDecoder.decode(Array(imported.text.utf8), file: path)
        #expect(!decoded.hasErrors, "\(path): \(decoded.problems.map(\.description))")
        let again = try #require(decoded.clusters.first, "\(imported.text)")

        let after = try Planner.propose(
            desired: again, secrets: imported.secrets, observed: observed)
        #expect(after.plan.blockers == [], "\(path)")
        #expect(
            after.plan.steps.map(\.id) == before.plan.steps.map(\.id),
            "\(path): \(after.plan.steps.map { "\($0.id): \($0.causes)" })\n\(imported.text)")

        let withoutSecrets = try Planner.propose(desired: again, secrets: nil, observed: observed)
        #expect(
            Set(withoutSecrets.plan.steps.map(\.id)).isSubset(of: before.plan.steps.map(\.id)),
            "\(path): \(withoutSecrets.plan.steps.map { "\($0.id): \($0.causes)" })")
        #expect(!imported.text.contains("/etc/backups"), "\(imported.text)")

        #expect(again.name == desired.name)
        #expect(again.project.directory == desired.project.directory)
        #expect(again.nodes.map(\.address) == desired.nodes.map(\.address))
        #expect(again.etcd.members == desired.etcd.members)
        #expect(again.postgres.database == desired.postgres.database)
        #expect(again.postgres.replicas == desired.postgres.replicas)
        #expect(
            again.postgres.configuration == desired.postgres.configuration, "\(imported.notes)")
        #expect(again.haproxy == desired.haproxy, "\(path)")
        #expect(Set(again.services.map(\.name)) == Set(desired.services.map(\.name)))
        for value in secrets.values.values.map({ $0.reveal() }) {
            #expect(!imported.text.contains(value), "\(path) has a secret in it")
        }
    }

    static func secrets(of desired: Desired) -> Secrets {
        var names = Set(desired.secrets.keys)
        names.formUnion(["superuser", "replication"])
        var secrets = Secrets()
        for name in names { secrets.values[name] = Secret("v4lue/of \(name) 0123456789abcdef") }
        for name in desired.components[Backups.self]?.publicFiles.keys.sorted() ?? [] {
            secrets.values[name] = Secret(
                "-----BEGIN CERTIFICATE-----\nMIIB\(name.rawValue.suffix(1))\n-----END CERTIFICATE-----\n"
            )
        }
        return secrets.withAuthority(for: desired).completed(for: desired)
    }

    /// With disks and settings as they are once all was made.
    static func servers(of desired: Desired, _ secrets: Secrets) throws -> Observed {
        var observed = try Observed(matching: desired, secrets: secrets)
        observed.configuration = .known(desired.postgres.configuration)
        let first = try Planner.propose(
            desired: desired, secrets: secrets, observed: Observed(empty: desired.nodes))
        for (address, spec) in first.blueprint.containers where !spec.folders.isEmpty {
            observed.nodes[address.node] = observed.nodes[address.node]?.map { shown in
                var shown = shown
                shown.folders = (shown.folders ?? [:]).merging(spec.folders) { $1 }
                return shown
            }
        }
        return observed
    }

    /// As the search finds it.
    static func known(of desired: Desired, _ topology: Topology) -> Desired {
        var known = desired
        known.project.isDeclared = true
        known.secrets = [:]
        known.services = []
        known.components = Components()
        known.etcd = Etcd(image: ImageReference("matriarch"), members: desired.etcd.members)
        known.postgres = Postgres(
            image: ImageReference("matriarch"), database: "", replicas: desired.postgres.replicas,
            members: topology.members.map { PinnedMember(name: $0.name, node: $0.node) })
        return known
    }
}
