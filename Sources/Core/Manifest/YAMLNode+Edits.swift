import LibYAML

/// Changed copies of a node, which keep its position in the file.
extension YAMLNode {
    /// The node as the start of a lookup.
    var root: View { View(self, at: mark) }

    func with(_ content: Content) -> YAMLNode {
        let children: [YAMLNode] =
            switch content {
            case .scalar: []
            case .sequence(let items): items
            case .mapping(let entries): entries.map(\.value)
            }
        return YAMLNode(
            content, mark: mark, tag: tag, size: children.reduce(1) { $0 + $1.size }, height: height
        )
    }

    func with(text: String) -> YAMLNode {
        with(.scalar(YAMLScalar(text: text, style: .doubleQuoted)))
    }

    /// A mapping with other values, and without the entries that get `nil`. Any other node stays as it is.
    func mappingValues(_ value: (YAMLEntry) -> YAMLNode?) -> YAMLNode {
        guard case .mapping(let entries) = content else { return self }
        return with(
            .mapping(
                entries.compactMap { entry in
                    guard let new = value(entry) else { return nil }
                    var entry = entry
                    entry.value = new
                    return entry
                }))
    }

    func filteringKeys(_ isKept: (String) -> Bool) -> YAMLNode {
        mappingValues { isKept($0.key) ? $0.value : nil }
    }
}
