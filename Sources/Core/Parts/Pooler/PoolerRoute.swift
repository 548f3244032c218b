/// How a pooler sends the clients of one database to the source of a migration (pooler_route.sh).
struct PoolerRoute {
    static let path = "pooler/route"
    /// The program, as the container sees it.
    static let program = "\(PoolerText.folder)/route"
    /// The route in use. A pause for a cutover ends when this file changes.
    static let current = "\(PoolerText.scratch)/route"
    /// Another name for the cluster's database, because passwords are always looked up in the cluster.
    static let authDatabase = "matriarch_auth"
    private static let mark = "# Named database: "

    let database: String

    /// The comment from which later plans learn that the configuration names this database.
    static func comment(naming database: String) -> String { mark + database }

    /// PgBouncer disconnects all clients of a database whose entry is removed, so an entry stays once it exists.
    static func namedDatabases(on node: ObservedNode) -> Set<String> {
        guard case .plain(let text)? = node.files["pooler/write.ini"]?.content else { return [] }
        return Set(
            text.reveal().split(separator: "\n").filter { $0.hasPrefix(mark) }
                .map { String($0.dropFirst(mark.count)) }.filter(TextRule.databaseName.isMet))
    }

    /// A database's name as a key of the section `[databases]`.
    static func key(_ database: String) -> String {
        database.holds("-") ? "\"\(database)\"" : database
    }

    func script(for pooler: Pooler, reaching proxy: DatabaseEndpoint, verifiesTLS: Bool) -> String {
        let variables = [
            ("database", database), ("key", Self.key(database)), ("host", proxy.host),
            ("write_port", "\(proxy.port)"), ("read_port", "\(proxy.readPort)"),
            ("pooler_ports", "\(pooler.writePort) \(pooler.readPort)"), ("role", Pooler.role),
            ("authority", verifiesTLS ? CertificateFile.authorities(of: .pooler).inside : ""),
            ("state", PoolerText.scratch),
        ]
        return variables.map { "\($0)=\(ShellWord.quoted($1))\n" }.joined()
            + String(decoding: PackageResources.pooler_route_sh, as: UTF8.self)
    }
}
