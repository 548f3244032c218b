import LibYAML

/// The tags of Docker Compose that change how a key is merged.
enum MergeTag: String {
    /// Removes the inherited key.
    case reset = "!reset"
    /// Replaces the inherited value as a whole.
    case override = "!override"
}

/// Merges a manifest into the one that it extends, by the rules of Docker Compose. Every value keeps its mark.
struct ManifestMerge {
    let file: String
    private(set) var problems: [Problem] = []

    /// The lists that are one command, so that appending to them makes no sense.
    private static let commands: Set = ["command", "entrypoint", "test"]

    mutating func merged(
        _ base: YAMLNode, _ own: YAMLNode, _ shape: Shape?, path: [String] = []
    ) -> YAMLNode {
        // A secret has one source, and `shared` is about that source.
        let isWhole = own.mergeTag == .override || path.count == 2 && path[0] == "secrets"
        switch (base.content, own.content) {
        case (.mapping(let inherited), .mapping(let entries)) where !isWhole:
            return own.with(
                .mapping(merged(inherited, entries, shape?.alternative(for: own), path)))
        case (.sequence(let inherited), .sequence(let items))
        where !isWhole && !Self.commands.contains(path.last ?? ""):
            return own.with(.sequence(Self.appended(items, to: inherited, key: path.last)))
        default: return own.withoutMergeTags
        }
    }

    /// The inherited keys keep their order, because the order of nodes breaks ties of placement.
    private mutating func merged(
        _ inherited: [YAMLEntry], _ entries: [YAMLEntry], _ shape: Shape?, _ path: [String]
    ) -> [YAMLEntry] {
        var remaining = Dictionary(entries.map { ($0.key, $0) }) { first, _ in first }
        let alternatives = [shape?.object?.exactlyOne, shape?.object?.atMostOne].compactMap(\.self)
        let excluded = alternatives.filter { group in
            group.contains { remaining[$0].map { $0.value.mergeTag != .reset } == true }
        }.joined()
        var result: [YAMLEntry] = []
        for old in inherited {
            guard var new = remaining.removeValue(forKey: old.key) else {
                if !excluded.contains(old.key) { result.append(old) }
                continue
            }
            guard new.value.mergeTag != .reset else { continue }
            new.value = merged(
                old.value, new.value, shape?.shape(ofKey: old.key), path: path + [old.key])
            result.append(new)
        }
        for var new in entries where remaining[new.key] != nil {
            guard new.value.mergeTag != .reset else {
                let name = (path + [new.key]).reduce("") { $0.appending($1) }
                problems.append(
                    Problem(
                        file, new.mark, "\(name) is reset, but no such key is inherited",
                        severity: .warning, hint: "correct or remove the key"))
                continue
            }
            new.value = new.value.withoutMergeTags
            result.append(new)
        }
        return result
    }

    /// An item that repeats an inherited one takes its place. Two volumes repeat each other if they have one target.
    private static func appended(_ items: [YAMLNode], to inherited: [YAMLNode], key: String?)
        -> [YAMLNode]
    {
        func identity(_ item: YAMLNode) -> String {
            let mount = key == "volumes" ? item.root.text.flatMap(VolumeMount.init(written:)) : nil
            let port =
                key == "ports" ? item.root.text.map { String($0.replacing("/tcp", with: "")) } : nil
            return mount?.target ?? port ?? item.json.canonicalText
        }
        var positions = Dictionary(inherited.map(identity).enumerated().map { ($1, $0) }) {
            first, _ in first
        }
        var result = inherited
        for item in items {
            if let position = positions.removeValue(forKey: identity(item)) {
                result[position] = item
            } else {
                result.append(item)
            }
        }
        return result
    }
}

extension YAMLNode {
    fileprivate var mergeTag: MergeTag? { tag.flatMap(MergeTag.init) }

    /// Without the keys that are reset, and without `!override`.
    var withoutMergeTags: YAMLNode {
        let plain = mappingValues { $0.value.mergeTag == .reset ? nil : $0.value.withoutMergeTags }
        guard mergeTag == .override else { return plain }
        return YAMLNode(plain.content, mark: mark, size: plain.size, height: height)
    }
}

extension Shape {
    /// The shape that describes this node, among the alternatives of a choice.
    func alternative(for node: YAMLNode) -> Shape? {
        switch self {
        case .shared(_, let inner): inner.alternative(for: node)
        case .choice(let shapes): shapes.first { $0.fitsKind(of: node) }?.alternative(for: node)
        default: self
        }
    }

    /// The shape of a key's value, if this is a mapping.
    func shape(ofKey name: String) -> Shape? {
        if case .map(_, let values, _) = self { values } else { object?.key(name)?.shape }
    }
}
