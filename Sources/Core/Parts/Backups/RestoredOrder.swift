/// What was restored may have indexes from before another order of text: they miss rows, and nothing else says
/// so. The archive program compares the orders when it restores.
package enum RestoredOrder {
    /// The databases that need a REINDEX.
    /// - Parameter container: of the member that was restored, or of a copy.
    package static func question(in container: String, on node: NodeName) -> Question<[String]> {
        question(in: container, on: node, read: { try read($0) })
    }

    /// Reads the report that the archive program left of the last restore.
    static func question(
        in container: String, on node: NodeName,
        read: @escaping @Sendable ([UInt8]) throws -> [String]
    ) -> Question<[String]> {
        Question(on: node, within: .seconds(30), read: read) {
            """
            exec docker exec \(try ShellWord.quote(container)) sh -c \(ShellWord.quoted(file))

            """
        }
    }

    private static let file = """
        data=${PGDATA:-\(Spilo.paths.data)}
        exec cat "${data%/*}/backup-restored.json"
        """

    static func read(_ output: [UInt8]) throws -> [String] {
        (try JSONText.value(of: output)["reindex"]?.array ?? []).compactMap(\.words)
    }

    /// For people; `nil`: all is as it was.
    package static func advice(_ answer: Reading<[String]>) -> String? {
        switch answer {
        case .known([]): nil
        case .known(let databases):
            "the restored indexes were built with a different collation version than this"
                + " image provides, so queries may miss rows. Run REINDEX DATABASE in"
                + " \(databases.joined(separator: ", ")); see the section on collations in"
                + " docs/change/image-updates.md"
        case .unreachable(let reason), .notObserved(let reason):
            "could not check whether the restored indexes on text columns need a REINDEX:"
                + " \(reason)"
        }
    }
}
