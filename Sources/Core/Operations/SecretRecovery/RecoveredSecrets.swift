/// The values of a manifest's secrets, as far as the cluster's servers have them.
///
/// The cluster is rendered with a marker in place of each secret. Wherever a marker appears, the servers have the value.
package struct RecoveredSecrets {
    /// The secrets on which all servers agree.
    package private(set) var secrets = Secrets()
    private var candidates: [SecretName: Set<Secret>] = [:]
    private let desired: Desired
    private let unseen: [NodeName]
    private let names: [SecretName]

    /// An address escapes the `@`, which tells an encoded secret from a plain one.
    private static func marker(_ index: Int) -> String { "matriarch@marker\(index)x" }

    package init(_ desired: Desired, in observed: Observed) throws(BlueprintError) {
        self.desired = desired
        unseen = desired.nodes.map(\.name).filter { observed.nodes[$0]?.value == nil }
        let postgres = desired.postgres
        names = Set(desired.secrets.keys).union(Secrets.made(for: desired))
            .union([postgres.superuserSecret, postgres.replicationSecret]).sorted()
        let markers = Secrets(
            Dictionary(
                uniqueKeysWithValues: names.enumerated().map { ($1, Secret(Self.marker($0))) }))
        let blueprint = try Blueprint(
            topology: Topology(placing: desired, asSeenIn: observed), secrets: markers)
        for (address, spec) in blueprint.containers {
            guard let container = observed.container(address),
                container.managedBy ?? desired.name == desired.name
            else { continue }
            read(container, declaredAs: spec)
        }
        for node in desired.nodes.map(\.name) {
            guard let declared = blueprint.file(Backups.settingsPath, on: node)?.content.reveal(),
                let found = observed.nodes[node]?.value?.files[Backups.settingsPath]?.content
                    .reveal()
            else { continue }
            read(StoreSettings(found), declaredAs: StoreSettings(declared))
        }
        secrets.values = candidates.compactMapValues { $0.count == 1 ? $0.first : nil }
    }

    private mutating func read(_ container: ObservedContainer, declaredAs spec: ContainerSpec) {
        for case (let variable, .known(let declared)) in spec.environment where declared.isSensitive
        {
            // Patroni's password is in JSON there, among settings that may have drifted.
            if variable == Spilo.variables.configuration {
                if let login = container.patroniLogin {
                    candidates[Postgres.patroniSecret, default: []].insert(login.password)
                }
            } else if let found = container.variable(variable)?.reveal() {
                read(found, declaredAs: declared.reveal())
            }
        }
    }

    private mutating func read(_ found: StoreSettings, declaredAs declared: StoreSettings) {
        for store in declared.stores {
            let same = found.stores.first {
                ($0["WALG_S3_PREFIX"], $0["AWS_ENDPOINT"]) == (
                    store["WALG_S3_PREFIX"], store["AWS_ENDPOINT"]
                )
            }
            for (variable, text) in store {
                // The key is the same for all stores, and still needed if the manifest names another bucket by now.
                let value = variable == "ENCRYPTION_KEY" ? found[variable] : same?[variable]
                if let value { read(value, declaredAs: text) }
            }
        }
    }

    private mutating func read(_ found: String, declaredAs declared: String) {
        var (segments, rest) = ([Template.Segment](), declared[...])
        while let match = rest.firstMatch(of: /matriarch(@|%40)marker(\d+)x/),
            let index = Int(match.2),
            names.indices.contains(index)
        {
            if match.range.lowerBound > rest.startIndex {
                segments.append(.literal(String(rest[..<match.range.lowerBound])))
            }
            segments.append(match.1 == "@" ? .secret(names[index]) : .encodedSecret(names[index]))
            rest = rest[match.range.upperBound...]
        }
        if !rest.isEmpty { segments.append(.literal(String(rest))) }
        for (name, value) in Template(segments).secrets(in: found, nil) ?? [:] {
            candidates[name, default: []].insert(Secret(value))
        }
    }

    /// Why a secret was not recovered, what that costs, and what to do, as sentences.
    package func loss(of name: SecretName) -> String {
        guard candidates[name] == nil else {
            return
                "the servers have different values for the secret \(name), as after an interrupted rotation."
                + " Read them with matriarch run … -- printenv, and save the one that works"
        }
        if name == desired.tls?.keySecret ?? TLS.secret, desired.tls != nil {
            let next =
                desired.tls?.source == .managed
                ? "generate a new secret with matriarch secrets" : "name a new CA"
            return
                "the secret \(name) is gone for good, because no server ever has the CA's key. Before the certificates"
                + " expire, \(next), and rotate the CA (docs/operate/tls.md). Every client that verifies the servers then needs the new CA file"
        }
        guard unseen.isEmpty else {
            return
                "the secret \(name) was not found, but \(unseen.map(\.rawValue).abridged) could not be read."
                + " Run this command again when every server responds"
        }
        let roles = desired.postgres.catalog.roles.filter { $0.value.password == name }.keys
            .sorted()
        let cost =
            if !roles.isEmpty {
                "PostgreSQL stores only a hash, so copy the password from an application that uses it. A new password from"
                    + " matriarch secrets locks out every client of \(roles.abridged) until that client has it"
            } else if name == desired.components[Backups.self]?.encryption {
                "Without this key, nobody can read the existing backups"
            } else if desired.secretRecipes[name] != nil {
                "Copy it from a client that uses it, or generate a new value with matriarch secrets, which every such client then needs"
            } else {
                "Get a new value from the system that issued it"
            }
        return "the secret \(name) is on no server. \(cost)"
    }
}
