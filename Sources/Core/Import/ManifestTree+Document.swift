import LibYAML

extension ManifestTree {
    /// A parsed manifest, to be written again with the same meaning.
    init(_ document: YAMLNode) {
        guard case .fields(let fields) = Value(document) else {
            self.init(fields: [])
            return
        }
        let first = ["apiVersion", "kind", "name"]
        self.init(
            fields: first.flatMap { key in fields.filter { $0.key == key } }
                + fields.filter { !first.contains($0.key) })
    }
}

extension ManifestTree.Value {
    fileprivate init(_ node: YAMLNode) {
        switch node.content {
        case .scalar(let scalar):
            // An environment variable takes a number as it is written.
            self =
                node.scalar?.string != nil
                ? .text(scalar.text) : .literal(node.isNull ? "null" : scalar.text)
        case .sequence(let items):
            self =
                items.isEmpty
                ? .literal("[]") : .fields(items.map { .init(key: "", value: Self($0)) })
        case .mapping(let entries):
            self = .fields(entries.map { .init(key: $0.key, value: Self($0.value)) })
        }
    }
}
