/// The cluster whose backups another one begins with. The clone reads them by its own key to the store.
package struct CloneOrigin: Hashable, Sendable {
    package let cluster: ClusterName
    private let databases: [String]

    /// - Throws: why the clone could not read them, or not run on them.
    package init(_ origin: Desired, for clone: Desired) throws(UnknownName) {
        guard let theirs = origin.components[Backups.self] else {
            throw UnknownName(text: "\(origin.name) has no backups configured")
        }
        let own = clone.components[Backups.self]
        let versions = [origin, clone].compactMap { Spilo.image($0.postgres.image).newestVersion }
        let isApart =
            Set(origin.nodes.map(\.address)).isDisjoint(with: clone.nodes.map(\.address))
            || origin.project.name != clone.project.name
                && origin.project.directory != clone.project.directory
        let needs: [(Bool, String)] = [
            (origin.name != clone.name, "a name other than \(origin.name)"),
            (
                isApart,
                "servers that \(origin.name) does not use, or its own project.name and"
                    + " project.directory"
            ),
            (
                own.map { own in theirs.stores.contains(where: own.store.isBeside) } == true,
                "backups with the same bucket and prefix as \(origin.name). The clone gets its"
                    + " own directory under that prefix"
            ),
            (
                (own?.encryption == nil) == (theirs.encryption == nil),
                "the same backups.encryption as \(origin.name)"
            ),
            // That one cannot be renamed.
            (
                origin.postgres.database != "postgres" || clone.postgres.database == "postgres",
                "database: postgres, like \(origin.name)"
            ),
            (Set(versions).count < 2, "the same major version of PostgreSQL as \(origin.name)"),
        ]
        if let (_, lack) = needs.first(where: { !$0.0 }) {
            throw UnknownName(text: "a clone needs \(lack)")
        }
        cluster = origin.name
        databases = [origin, clone].map(\.postgres.database)
    }

    /// For docker: what tells the archive program.
    var options: String {
        ["BACKUP_ORIGIN=\(cluster)", "BACKUP_DATABASES=\(databases.joined(separator: " "))"]
            .map { "--env \(ShellWord.quoted($0)) " }.joined()
    }
}

extension Backups.Store {
    fileprivate func isBeside(_ other: Self) -> Bool {
        (endpoint, bucket, path) == (other.endpoint, other.bucket, other.path)
    }
}
