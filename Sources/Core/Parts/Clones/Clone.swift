/// The manifest's `clone` block: the cluster is a disposable copy, and this is what it must not get from its origin.
/// Only `restore --as MANIFEST` reads it.
package struct Clone: DeclaredPart {
    package static let service: ServiceName = "clone"
    package static let title = "Clone"
    package static let summary =
        "Marks the cluster as a copy of another one, and says what `matriarch restore --as` removes from the data."

    /// The tables to empty, as `table`, `schema.table` or `database.schema.table`.
    var emptiedTables: [String] = []
    /// The path of the masking script, relative to the manifest.
    package var mask: String?

    package static let keys = [
        Key(
            "empty", .list(of: .text(.qualifiedTable), atLeast: 0),
            "The tables that lose their rows, as table, schema.table or database.schema.table."),
        Key(
            "mask", .text(.localPath),
            "An SQL script, relative to the manifest, that runs in the main database before anybody can log in."
        ),
    ]

    package init(_ view: View) { (emptiedTables, mask) = (view["empty"].texts, view["mask"].text) }

    package func nodes(in _: Desired) -> [NodeName] { [] }

    /// The psql script that empties the tables. One statement for each database lets them refer to each other.
    func truncation(mainDatabase: String) -> String {
        let names = emptiedTables.map { $0.split(separator: ".").map(String.init) }
        return Dictionary(grouping: names) { $0.count == 3 ? $0[0] : mainDatabase }
            .sorted { $0.key < $1.key }.map { database, names in
                let tables = names.map {
                    (["public"] + $0).suffix(2).map(DatabaseText.identifier).joined(separator: ".")
                }
                return DatabaseText.connectLine(to: database)
                    + "TRUNCATE \(tables.joined(separator: ", "));\n"
            }.joined()
    }
}

extension Desired {
    package var clone: Clone? { components[Clone.self] }
}

extension TextRule {
    fileprivate static let qualifiedTable = TextRule(
        expectation:
            "a table, written as table, schema.table or database.schema.table, without quotes",
        pattern: #"^[^."]+(\.[^."]+){0,2}$"#, maximumLength: 200,
        accepts: { text in
            let parts = text.split(separator: ".", omittingEmptySubsequences: false)
            return parts.count <= 3 && parts.allSatisfy { !$0.isEmpty && !$0.contains("\"") }
        })
}
