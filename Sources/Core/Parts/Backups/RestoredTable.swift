/// One table of a restored copy, brought back beside the present one. These are programs for containers.
///
/// It gets its columns, its rows and its owner. Nobody else may read it: the policies of its rows are not there.
package struct RestoredTable: Sendable {
    private let words: [String]

    /// - Parameter table: as SQL names it.
    package init(_ table: String, of database: String, into schema: String) {
        words = [
            database, schema, table,
            SuperuserSQL.requireTrusted(schema: schema, withContents: false),
        ]
    }

    /// On the leader. Exit status 3: its place is taken.
    package var check: [String] { Self.program + ["check"] + words }
    /// In the copy, to standard output. Exit status 3: there was no such table.
    package var write: [String] { Self.program + ["write"] + words }
    /// On the leader, from standard input: all or nothing. It says how many rows there are.
    package var read: [String] { Self.program + ["read"] + words }

    private static let program = [
        "sh", "-c", Spilo.script(PackageResources.restored_table_sh), "sh",
    ]
}
