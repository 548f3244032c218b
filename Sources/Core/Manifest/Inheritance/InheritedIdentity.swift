import LibYAML

/// Keeps a cluster from inheriting what identifies another one: its name, servers, secrets and backup location.
struct InheritedIdentity {
    /// The keys that an extending manifest has to set itself, if it keeps their block. `*` is any name.
    private static let restated = paths([
        "name", "nodes.*.address", "backups.storage.s3.bucket", "supabase.publicURL", "clone",
        "supabase.storage.environment.GLOBAL_S3_BUCKET",
        "supabase.storage.environment.STORAGE_S3_BUCKET", "supabase.storage.environment.TENANT_ID",
    ])

    /// The keys that an extending manifest has only if it sets them itself.
    private static let omitted = paths([
        "project", "nodes.*.privateAddress", "nodes.*.ssh.fingerprint", "dnsName", "tls.names",
        "secretsFile", "backups.additionalStorage", "accept", "migration",
    ])

    /// The keys of both lists that the two sites of one database have in common.
    private static let sharedBySites = paths([
        "project", "secretsFile", "backups.additionalStorage", "backups.storage.s3.bucket",
        "supabase.publicURL",
        "supabase.storage.environment.GLOBAL_S3_BUCKET",
        "supabase.storage.environment.STORAGE_S3_BUCKET", "supabase.storage.environment.TENANT_ID",
    ])

    private static func paths(_ texts: [String]) -> [[String]] {
        texts.map { $0.split(separator: ".").map(String.init) }
    }

    /// The files of the chain that are bases. Only a base can share a secret with the clusters that extend it.
    private var bases: Set<String?> = []

    /// Whether the last merged manifest extends the manifest of its other site.
    private var extendsOwnSite = false

    private func ofOneCluster(_ paths: [[String]]) -> [[String]] {
        paths.filter { !extendsOwnSite || !Self.sharedBySites.contains($0) }
    }

    /// What a manifest inherits from the merged manifest that it extends.
    mutating func inherited(from parent: YAMLNode, by child: YAMLNode) -> YAMLNode {
        if parent.isBase { bases.insert(parent.mark.file) }
        let isSite = parent.declaresSite(child.root["name"].text)
        extendsOwnSite = isSite && !parent.isBase
        let dropped =
            ofOneCluster(Self.omitted) + Inheritance.keysOfEveryFile.map { [$0] }
            + (parent.isBase ? Self.restated : []) + (isSite || child.isBase ? [] : [["sites"]])
        let inherited = dropped.reduce(parent) { $0.replacing(at: $1[...]) { _ in nil } }
        let identity = [child, inherited].compactMap { $0.root["sites"]["identity"].text }.first
        guard !child.isBase, !extendsOwnSite, let name = identity ?? child.root["name"].text,
            TextRule.name.isMet(by: name)
        else {
            return inherited
        }
        let prefix = ClusterName(name).variablePrefix
        // A base that was split off one cluster's manifest may have that cluster's variables.
        let former = parent.root["name"].text.map { ClusterName($0).variablePrefix } ?? prefix
        return inherited.replacing(at: ["secrets", "*"]) { entry in
            let secret = entry.value.root
            if secret["shared"].bool == true, bases.contains(entry.mark.file) { return entry.value }
            let variable = secret["env"].text ?? SecretName(entry.key).variable
            var source = entry
            source.key = "env"
            source.value = YAMLNode(.mapping([]), mark: secret["env"].mark)
                .with(text: prefix + variable.trimmingPrefix(former))
            return entry.value.with(.mapping([source]))
        }
    }

    /// The identifying keys that a manifest still has from the cluster that it extends.
    func problems(inheritedBy merged: YAMLNode, writtenAs own: YAMLNode, file: String) -> [Problem]
    {
        ofOneCluster(Self.restated).flatMap(merged.root.values).filter {
            $0.view.mark.file != own.mark.file
        }.map {
            Problem(
                file, own.root[Inheritance.key].mark,
                "\($0.path) identifies the cluster in \($0.view.mark.file ?? file), and is not inherited",
                hint: own.isBase
                    ? "extend a base instead"
                    : "set it in this manifest, or remove its block with !reset")
        }
    }

    func problems(ofBase base: YAMLNode, file: String) -> [Problem] {
        let keys = (Self.restated + Self.omitted).flatMap(base.root.values).map {
            Problem(
                file, $0.view.keyMark,
                "\($0.path) identifies one cluster, so a base cannot have it",
                hint: "move it to that cluster's manifest")
        }
        let sources = base.root["secrets"].entries.filter { $0.view["shared"].bool != true }
            .filter { $0.view["file"].isPresent || $0.view["command"].isPresent }
        return keys
            + sources.map {
                Problem(
                    file, $0.view.keyMark,
                    "\("secrets".appending($0.key)) would have the same value in every cluster",
                    hint: "move it to each cluster's manifest, use env, or add shared: true")
            }
    }
}

extension View {
    /// The values at a path in which `*` is any name.
    fileprivate func values(at pattern: [String]) -> [(path: String, view: View)] {
        pattern.reduce([(path: "", view: self)]) { found, name in
            found.flatMap { parent in
                parent.view.entries.filter { name == "*" || name == $0.key }
                    .map { (parent.path.appending($0.key), $0.view) }
            }
        }
    }
}

extension YAMLNode {
    fileprivate func declaresSite(_ name: String?) -> Bool {
        name.map { root["sites"]["manifests"][$0].isPresent } ?? false
    }

    /// - Parameter value: the new value for an entry at the path; `nil` removes the entry.
    fileprivate func replacing(at pattern: ArraySlice<String>, _ value: (YAMLEntry) -> YAMLNode?)
        -> YAMLNode
    {
        mappingValues { entry in
            guard pattern.first == "*" || pattern.first == entry.key else { return entry.value }
            return pattern.count == 1
                ? value(entry) : entry.value.replacing(at: pattern.dropFirst(), value)
        }
    }
}
