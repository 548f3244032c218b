import Foundation

@testable import Core

/// The manual's reference of manifest keys, from the manifest's shape and the rows of `ImpactTable`.
struct KeyReference {
    private struct Entry {
        /// `*` stands for a name or an index.
        var path: [String]
        var title: String
        var key: Key
        var rows: [(path: [String], row: ImpactTable.Row)] = []
    }

    private var entries: [Entry] = []

    init() throws {
        collect(.object(ManifestShape.root(Components.known)), at: [], titled: "")
        for row in try ImpactTable.rows() {
            for path in row.paths {
                let owners = entries.indices.filter { index in
                    let own = entries[index].path
                    return own.count <= path.count
                        && zip(own, path).allSatisfy { $0 == "*" || $0 == $1 }
                }
                let deepest = owners.max { entries[$0].path.count < entries[$1].path.count }
                if let deepest { entries[deepest].rows.append((path, row)) }
            }
        }
    }

    private mutating func collect(_ shape: Shape, at path: [String], titled title: String) {
        switch shape {
        case .shared("supabaseService", let inner):
            guard !entries.contains(where: { $0.path.starts(with: ["supabase", "*"]) }) else {
                return
            }
            collect(inner, at: ["supabase", "*"], titled: "supabase.SERVICE")
        case .shared(_, let inner): collect(inner, at: path, titled: title)
        case .choice(let shapes): for shape in shapes { collect(shape, at: path, titled: title) }
        case .map(_, let values, _): collect(values, at: path + ["*"], titled: title + ".NAME")
        case .list(let items, _): collect(items, at: path + ["*"], titled: title + "[]")
        case .object(let object) where !object.isSecretReference:
            for key in object.keys where !key.isDeprecated {
                let name = title.isEmpty ? key.name : "\(title).\(key.name)"
                entries.append(Entry(path: path + [key.name], title: name, key: key))
                collect(key.shape, at: path + [key.name], titled: name)
            }
        default: break
        }
    }

    /// The pages by their paths in docs/reference: an index with the plain keys, and a page for each block.
    var pages: [String: String] {
        let groups = Dictionary(grouping: entries) { $0.path[0] }
        let roots = entries.filter { $0.path.count == 1 }
        let blocks = roots.filter { groups[$0.title, default: []].count > 1 }
        var pages: [String: String] = [:]
        for block in blocks {
            let keys = groups[block.title, default: []].puttingLast { $0.title.contains("SERVICE") }
            let head = [
                "# Manifest keys: \(block.title)", Self.notice,
                "[All blocks, and how to read this page](../manifest.md)",
            ]
            pages["manifest/\(block.title).md"] = Self.page(head + keys.map(Self.section))
        }
        let list = blocks.map { "| [`\($0.title)`](manifest/\($0.title).md) | \($0.key.summary) |" }
        let plain = roots.filter { groups[$0.title]?.count == 1 }
        pages["manifest.md"] = Self.page(
            [
                "# Manifest keys", Self.notice, Self.introduction,
                (["| Block | Meaning |", "|---|---|"] + list).joined(separator: "\n"),
            ] + plain.map(Self.section))
        return pages
    }

    private static let notice =
        "<!-- Generated. `UPDATE_GOLDEN=1 scripts/run-tests --filter ImpactTableTests/manual` updates this page. -->"

    private static let introduction = """
        Each key has its meaning, its type, its default, and [the impact](impact.md) of adding, changing and removing \
        it on a healthy cluster of three servers with every feature enabled. Where the impact depends on the values, \
        an example is shown, and "add" and "remove" refer to its first value. Hazards are in bold. An edit that is \
        not listed is invalid or was not tried. `NAME` stands for a name that you choose, and `[]` for an item of a list.

        [examples/cluster.yaml](../../examples/cluster.yaml) shows the keys in a manifest, and `matriarch schema` \
        prints a JSON Schema for editors.
        """

    private static func page(_ parts: [String]) -> String { parts.joined(separator: "\n\n") + "\n" }

    private static func section(_ entry: Entry) -> String {
        let parts = entry.key.summary.components(separatedBy: "Default: ")
        var facts = ["Type: \(type(of: entry.key.shape))."]
        if entry.key.isRequired { facts.append("Required.") }
        if parts.count > 1 {
            facts.append("Default: " + parts[1...].joined(separator: "Default: "))
        }
        facts +=
            entry.rows.compactMap { cost(of: $0.row, at: $0.path, in: entry) }.withoutDuplicates
        return [
            "## \(entry.title)", parts[0].trimmingCharacters(in: .whitespaces),
            facts.map { "- \($0)" }.joined(separator: "\n"),
        ].filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    private static func type(of shape: Shape) -> String {
        switch shape {
        case .object(let object): object.isSecretReference ? "`{ secret: NAME }`" : "a mapping"
        case .words(let words): words.map { "`\($0)`" }.joined(separator: " or ")
        case .list(let items, _): "a list in which each item is \(type(of: items))"
        case .map(_, let values, _): "a mapping in which each value is \(type(of: values))"
        case .choice(let shapes): shapes.map(type).joined(separator: ", or ")
        case .shared(_, let inner): type(of: inner)
        default: shape.expectation
        }
    }

    private static func cost(of row: ImpactTable.Row, at path: [String], in entry: Entry) -> String?
    {
        let outcomes = ImpactTable.Edit.allCases.compactMap { edit in
            row.outcomes[edit].flatMap(ImpactTable.words).map { (edit: "\(edit)", words: $0) }
        }
        let edits = outcomes.map(\.words).withoutDuplicates.map { words in
            outcomes.filter { $0.words == words }.map(\.edit).joined(separator: " or ")
                + ": \(words)"
        }
        guard !edits.isEmpty else { return nil }
        var example = row.values.filter { !$0.isEmpty }.map { "`\($0)`" }.joined(separator: " → ")
        // The names that the tests give to secrets and servers would tell a reader nothing.
        if example.contains(#/\b(one|two|[a-dA-D])\b/#), entry.rows.count == 1 { example = "" }
        let inner = path.dropFirst(entry.path.count).joined(separator: ".")
        let subject = [
            ["", "secret"].contains(inner) ? "" : "`\(inner)`", example,
            row.context.contains("deleteVolumes") ? "with `deleteVolumes`" : "",
        ].filter { !$0.isEmpty }.joined(separator: " ")
        return
            "Impact\(subject.isEmpty ? "" : " of \(subject)") – \(edits.joined(separator: "; "))."
    }
}

extension ObjectShape {
    fileprivate var isSecretReference: Bool { keys.map(\.name) == ["secret"] }
}
