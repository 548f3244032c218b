/// Which clusters claim each source of a secret as their own.
///
/// A pipeline or a controller has one environment for all of its clusters, so two manifests that name the same
/// variable, file or command get the same password. Only one of them may omit `shared: true`.
package struct SecretOwners: Sendable {
    private struct Owner: Sendable {
        var cluster: ClusterName
        var servers: Set<String>
        var secretsFile: String?
        var otherSite: ClusterName?

        init(_ desired: Desired) {
            (cluster, secretsFile, otherSite) = (
                desired.name, desired.secretsFile, desired.otherSite?.name
            )
            servers = Set(desired.nodes.map(\.address))
        }

        /// Two versions of one cluster's manifest can lie side by side, and two sites hold the same database.
        func isSameCluster(as other: Owner) -> Bool {
            cluster == other.cluster && !servers.isDisjoint(with: other.servers)
                || otherSite == other.cluster && other.otherSite == cluster
        }
    }

    private var owners: [SecretSource: [Owner]] = [:]

    /// - Parameter clusters: the clusters of one directory.
    package init(_ clusters: [Desired]) {
        for cluster in clusters {
            let owner = Owner(cluster)
            for source in Set(cluster.ownSecrets.values) {
                owners[source, default: []].append(owner)
            }
        }
    }

    /// The first secret whose value another cluster gets too, with a sentence about all of them.
    /// - Parameter stored: the variables whose values are those in the cluster's secrets file.
    package func conflict(of desired: Desired, stored: Set<String>) -> (
        secret: SecretName, text: String
    )? {
        let own = Owner(desired)
        let conflicts = desired.ownSecrets.sorted { $0.key < $1.key }.compactMap { name, source in
            let variable = source.variable
            let isStored = variable.map(stored.contains) == true
            return owners[source]?.first {
                !$0.isSameCluster(as: own) && (!isStored || $0.secretsFile == own.secretsFile)
            }.map { (secret: name, source: variable ?? "the source of \(name)", other: $0.cluster) }
        }
        guard let first = conflicts.first else { return nil }
        let sources = conflicts.filter { $0.other == first.other }.map(\.source).withoutDuplicates
        return (
            first.secret,
            "the manifest of \(first.other == desired.name ? "another cluster of this name" : first.other.rawValue) also names \(sources.abridged), so both clusters would get the same"
                + " secrets. Give each cluster its own, as in { env: \(desired.name.variablePrefix)\(first.secret.variable) },"
                + " or add shared: true to each secret that is meant to be shared"
        )
    }
}

extension Desired {
    /// The secrets that the manifest does not mark as shared, without the public files that are read like secrets.
    fileprivate var ownSecrets: [SecretName: SecretSource] {
        let shared = sharedSecrets.union(components.all.flatMap(\.publicFiles.keys))
        return secrets.filter { !shared.contains($0.key) }.mapValues {
            guard case .file(let path) = $0 else { return $0 }
            return .file(RelativePath.normalized(path))
        }
    }
}
