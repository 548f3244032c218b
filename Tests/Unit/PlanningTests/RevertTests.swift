@testable import Core
import Foundation
import TestProcesses
import Testing

/// S11. A reverted `statement_timeout` stayed in force, and a reverted role kept its login.
@Suite("The same manifest gives the same cluster") struct RevertTests {
    /// The edits that a revert does not undo. docs/change/rollback.md lists them.
    private static let oneWay: Set = ["add tls", "add tls.ca", "change etcd.image"]

    /// The keys whose edits apply only to new members, because existing members keep the place of their data.
    private static let boundToData: Set = [
        "etcd.dataPath", "postgres.dataPath", "postgres.walPath", "postgres.memberPrefix",
    ]

    /// The keys whose edits take two applies: one moves the files or adds the new CA, and the other does the rest.
    private static let inTwoApplies: Set = ["project.directory", "secrets.authority", "tls.ca"]

    /// `make test` tries a sample of the rows, and `make release-test` tries all of them with `ALL_CASES=1`.
    /// `IMPACT_KEYS=backups` selects rows.
    @Test(
        "applying A, B and A must give the cluster that A creates, for every row of the impact table",
        arguments: 0..<2)
    func reverts(half: Int) throws {
        var clusters = try TableClusters()
        var tried: Set<[ObjectIdentifier]> = []
        let prefix = ProcessInfo.processInfo.environment["IMPACT_KEYS"]
        let rows = try ImpactTable.rows().filter { $0.keys.hasPrefix(prefix ?? "") }
        let sample = Tier.sample(rows, step: prefix != nil ? 1 : 12)
        for (index, row) in sample.enumerated() where index % 2 == half {
            for edit in try clusters.edits(of: Tier.wantsAllCases ? row : row.withOneEdit) {
                guard !["-", "blocked"].contains(edit.outcome), let old = edit.old,
                    let new = edit.new, old !== new,
                    tried.insert([ObjectIdentifier(old), ObjectIdentifier(new)]).inserted
                else { continue }
                do {
                    try check(edit, from: old, to: new)
                } catch {
                    Issue.record("\(edit.place): \(error)")
                }
            }
        }
    }

    private func check(_ edit: TableClusters.Edit, from old: RunningCluster, to new: RunningCluster)
        throws
    {
        var servers = try AppliedSteps(old)
        let forward = try servers.plan(new)
        let applies = Self.inTwoApplies.contains(edit.key) ? 2 : 1
        try servers.apply(forward, atMost: applies)
        if !Self.boundToData.contains(edit.key) {
            try compare(servers, with: new, after: edit, "after the edit")
        }
        // The opposite edit has its own cell in the table.
        if forward.plan.isEmpty { return }
        let back = try servers.plan(old)
        guard back.plan.blockers.isEmpty else {
            let isMarked = forward.plan.hazards.contains(.irreversible)
            if isMarked, Self.oneWay.contains("\(edit.kind) \(edit.key)") { return }
            // A manifest that neither declares nor declines encryption could not have been applied before either.
            if back.plan.blockers.map(\.code) == [.backupUnencrypted] { return }
            Issue.record("\(edit.place): the revert is blocked: \(back.plan.blockers.map(\.seen))")
            return
        }
        try servers.apply(back, atMost: applies)
        try compare(servers, with: old, after: edit, "after the revert")
    }

    private func compare(
        _ servers: AppliedSteps, with cluster: RunningCluster, after edit: TableClusters.Edit,
        _ moment: String
    )
        throws
    {
        let created = try ClusterState(cluster.observed(for: cluster.desired), cluster.desired)
        let differences = ClusterState(servers.world.observed, cluster.desired).differences(
            from: created
        )
        // The previous keys stay in these files, because the older backups need them.
        .filter { !(edit.key.hasPrefix("backups.encryption") && $0.contains(":backups/")) }
        // A certificate is not replaced because a proxy has left a server whose address it names.
        .filter {
            !(["haproxy", "pooler"].contains(edit.key)
                && $0.contains(#"["certified address"], but"#))
        }
        if !differences.isEmpty {
            Issue.record(
                "\(edit.place): \(moment):\n\(differences.prefix(6).joined(separator: "\n"))")
        }
    }
}

/// Everything on the servers that the manifest has to determine, as texts by their places.
private struct ClusterState {
    private var values: [String: String] = [:]

    init(_ observed: Observed, _ desired: Desired) {
        for (name, node) in observed.nodes.compactMapValues(\.value) {
            for container in node.containers { add(container, at: "\(container.service)@\(name)") }
            for (path, file) in node.files where !Self.isRecord(path) {
                values["\(name):\(path)"] = "\(file.mode) \(Self.text(of: file))"
            }
            for (path, certificate) in node.certificates?.own ?? [:] {
                for host in certificate.names {
                    let kind = host.isAddressLiteral ? "address" : "name"
                    values["\(name):\(path) \(kind) \(host)"] = "certified \(kind)"
                }
            }
            for (path, authorities) in node.certificates?.trusted ?? [:] {
                values["\(name):\(path) trusts"] = authorities.sorted().description
            }
            values["\(name): declared keys"] = node.declaredKeys?.sorted().description
        }
        let configuration = observed.configuration?.value ?? .null
        for leaf in ConfigurationDifference.leaves(of: configuration, live: .null)
        where leaf.new != .object([:]) {
            values["Patroni: \(leaf.path)"] = leaf.new?.plainText
        }
        add(observed.catalog.value ?? ObservedCatalog(), desired.postgres.catalog)
    }

    /// Keys and signatures are random. A pooler keeps the entry of a migrated database, which routes like its
    /// wildcard, because removing an entry would disconnect that database's clients.
    private static func text(of file: ObservedFile) -> String {
        let text = file.content.reveal() ?? ""
        guard !text.contains("-----BEGIN") else { return "" }
        return text.replacing(/# Named database: (\w+)\n\1 = host=haproxy port=\d+\n/, with: "")
    }

    /// The records say what earlier applies did, and etcd reads its first-start settings only once.
    private static func isRecord(_ path: String) -> Bool {
        path.hasPrefix("state/") || path.hasPrefix("env/") && path.hasSuffix(".json")
            || path.hasSuffix(".first-start.env")
    }

    private mutating func add(_ container: ObservedContainer, at place: String) {
        for (name, value) in container.environment where !name.hasPrefix("ETCD_INITIAL_") {
            values["\(place): \(name)"] = value.reveal()
        }
        values["\(place): labels"] = container.labels.map { "\($0)=\($1)" }.sorted().description
        values["\(place): mounts"] = container.mounts.sorted().description
        values["\(place): service"] = container.composeService.rawValue
        values["\(place): ports"] = container.ports.sorted().description
        let skipped = [
            "ports",
            "environment", "labels", "mounts", "madeWith", "directory", "serviceInCompose",
        ]
        for case (let field?, let value) in Mirror(reflecting: container).children
        where !skipped.contains(field) {
            values["\(place): \(field)"] = "\(value)"
        }
    }

    /// A role or a database that is not declared may remain, but must not give anybody access.
    private mutating func add(_ catalog: ObservedCatalog, _ declared: Catalog) {
        func text(_ items: [String]?) -> String? {
            items.flatMap { $0.isEmpty ? nil : $0.sorted().description }
        }
        for (name, role) in catalog.roles {
            values["role \(name)"] = declared.roles[name].map { _ in "exists" }
            values["role \(name): login"] = role.login ? "true" : nil
            values["role \(name): password"] = role.mark
            values["role \(name): limit"] = role.connections?.description
            values["role \(name): groups"] = text(role.groups)
            values["role \(name): attributes"] = text(role.attributes)
            values["role \(name): settings"] = text(role.settings?.map { "\($0)=\($1)" })
        }
        for (name, database) in catalog.databases {
            let extensions = declared.databases[name]?.extensions
            values["database \(name)"] = extensions?.intersection(database.extensions ?? []).listed
            values["database \(name): owner"] = database.owner == "postgres" ? nil : database.owner
            values["database \(name): settings"] = text(database.settings?.map { "\($0)=\($1)" })
        }
    }

    func differences(from other: ClusterState) -> [String] {
        SettingChange.all(from: values, to: other.values).map { change in
            let lines = [change.old, change.new].map { ($0 ?? "(none)").split(separator: "\n") }
            let own = lines[0].filter { !lines[1].contains($0) }
            let missing = lines[1].filter { !lines[0].contains($0) }
            return "\(change.key): \(own.prefix(3)), but a new cluster has \(missing.prefix(3))"
        }
    }
}
