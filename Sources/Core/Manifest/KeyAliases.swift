import LibYAML

/// An earlier name of a manifest key. It stays valid, without a warning.
///
/// `all` is the only place that knows the earlier names. The validator and the JSON Schema get them through the
/// manifest's shape, and the decoder replaces them before anything else reads the document.
struct KeyAlias: Sendable {
    /// The mappings that have the key, by their current names. `*` is any name, and `[]` any item of a list.
    var parents: [String]
    var old: String
    var new: String
    /// Earlier values of the key, each with its current spelling.
    var values: [String: String] = [:]

    private static let storage = ["backups.storage", "backups.additionalStorage[]"]
    private static let buckets = storage.map { "\($0).s3" }

    static let all = [
        KeyAlias(parents: ["backups"], old: "store", new: "storage"),
        KeyAlias(parents: ["backups"], old: "moreStores", new: "additionalStorage"),
        KeyAlias(parents: ["backups"], old: "keep", new: "retention"),
        KeyAlias(parents: ["backups"], old: "deltas", new: "incrementals"),
        KeyAlias(parents: ["backups"], old: "madeBy", new: "source"),
        KeyAlias(parents: ["backups"], old: "maxLoss", new: "rpo"),
        KeyAlias(parents: ["backups.limits"], old: "line", new: "bandwidth"),
        KeyAlias(parents: storage, old: "serverRole", new: "iamRole"),
        KeyAlias(parents: buckets, old: "path", new: "prefix"),
        KeyAlias(parents: buckets, old: "authority", new: "caFile"),
        KeyAlias(parents: buckets, old: "lock", new: "objectLock"),
        KeyAlias(parents: ["tls"], old: "authority", new: "ca"),
        KeyAlias(parents: ["postgres.roles.*"], old: "connections", new: "connectionLimit"),
        KeyAlias(
            parents: ["rollout"], old: "recovery", new: "failover",
            values: ["calm": "conservative"]),
    ]
}

extension ObjectShape {
    /// This shape with the aliases attached to their keys, at every depth.
    func withAliases(at path: String = "") -> ObjectShape {
        let aliases = KeyAlias.all.filter { $0.parents.contains { $0.hasPrefix(path) } }
        guard !aliases.isEmpty else { return self }
        var object = self
        object.keys = keys.map { key in
            var key = key
            key.alias = aliases.first { $0.new == key.name && $0.parents.contains(path) }
            key.shape = key.shape.withAliases(at: path.isEmpty ? key.name : "\(path).\(key.name)")
            return key
        }
        return object
    }
}

extension Shape {
    fileprivate func withAliases(at path: String) -> Shape {
        switch self {
        case .object(let object): .object(object.withAliases(at: path))
        case .list(let items, let least):
            .list(of: items.withAliases(at: "\(path)[]"), atLeast: least)
        case .map(let names, let values, let least):
            .map(keys: names, values: values.withAliases(at: "\(path).*"), atLeast: least)
        case .choice(let shapes): .choice(shapes.map { $0.withAliases(at: path) })
        default: self
        }
    }
}

extension Key {
    /// The key's shape, extended by the earlier spellings of its values.
    var shapeWithOldValues: Shape {
        guard case .words(let words) = shape, let alias else { return shape }
        return .words(words + alias.values.keys.sorted())
    }

    /// The current spelling of a value that is written in an earlier one.
    func currentValue(of node: YAMLNode) -> String? {
        guard let alias, let text = node.scalar?.string else { return nil }
        return alias.values[text]
    }
}

/// Replaces aliases in a document with the current names. Every key and value keeps its position in the file.
struct AliasResolver {
    /// The path of each replaced key as the manifest writes it, by its current path.
    private var writtenPaths: [String: String] = [:]

    /// - Parameters:
    ///   - path: the path of `node` in current names.
    ///   - written: the path of `node` as the manifest writes it.
    mutating func resolve(
        _ node: YAMLNode, _ shape: Shape, path: String = "", written: String = ""
    ) -> YAMLNode {
        switch (shape, node.content) {
        case (.choice(let shapes), _):
            guard let shape = shapes.first(where: { $0.fitsKind(of: node) }) else { return node }
            return resolve(node, shape, path: path, written: written)
        case (.list(let inner, _), .sequence(let items)):
            let items = items.enumerated().map { index, item in
                resolve(item, inner, path: "\(path)[\(index)]", written: "\(written)[\(index)]")
            }
            return node.with(.sequence(items))
        case (.map(_, let inner, _), .mapping(var entries)):
            for (index, entry) in entries.enumerated() {
                entries[index].value = resolve(
                    entry.value, inner, path: "\(path).\(entry.key)",
                    written: "\(written).\(entry.key)")
            }
            return node.with(.mapping(entries))
        case (.object(let object), .mapping(let entries)):
            return node.with(.mapping(resolve(entries, object, path: path, written: written)))
        default: return node
        }
    }

    /// Of two names for one key the first counts: a mapping's own keys come before those that `<<` merges in.
    private mutating func resolve(
        _ entries: [YAMLEntry], _ object: ObjectShape, path: String, written: String
    ) -> [YAMLEntry] {
        var seen: Set<String> = []
        return entries.compactMap { entry in
            guard let key = object.key(entry.key) else { return entry }
            guard seen.insert(key.name).inserted else { return nil }
            let path = path.isEmpty ? key.name : "\(path).\(key.name)"
            let written = written.isEmpty ? entry.key : "\(written).\(entry.key)"
            if entry.key != key.name { writtenPaths[path] = written }
            var entry = entry
            entry.key = key.name
            if let value = key.currentValue(of: entry.value),
                case .scalar(var scalar) = entry.value.content
            {
                scalar.text = value
                entry.value = entry.value.with(.scalar(scalar))
            }
            entry.value = resolve(entry.value, key.shape, path: path, written: written)
            return entry
        }
    }

    /// A problem that was found in the resolved document, with its keys named as the manifest writes them.
    func asWritten(_ problem: Problem) -> Problem {
        guard !writtenPaths.isEmpty else { return problem }
        var problem = problem
        problem.found = problem.found.split(separator: " ", omittingEmptySubsequences: false)
            .map(asWritten).joined(separator: " ")
        return problem
    }

    /// Replaces the longest path at the start of a word.
    private func asWritten(_ word: Substring) -> String {
        let ends = word.indices.filter { ".[,:;".contains(word[$0]) } + [word.endIndex]
        for end in ends.prefix(8).reversed() {
            if let written = writtenPaths[String(word[..<end])] { return written + word[end...] }
        }
        return String(word)
    }
}
