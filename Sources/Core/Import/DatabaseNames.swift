extension Desired {
    /// Asks a member that runs which databases it has, the largest first; `nil`: none runs.
    package func databaseNames(_ observed: Observed) -> Question<[String]>? {
        runningMember(observed).map { node, id in
            SuperuserSQL.question(
                Self.databaseQuery, database: "postgres", in: id, on: node, read: Self.databases)
        }
    }

    /// Asks the same one for its roles, and for what these databases have.
    package func catalog(of databases: [String], _ observed: Observed) -> Question<ObservedCatalog>?
    {
        runningMember(observed).map {
            ObservedCatalog.inspection(entering: databases).question(in: [$1], on: $0)
        }
    }

    /// The leader, where it runs.
    private func runningMember(_ observed: Observed) -> (node: NodeName, id: String)? {
        let names = MemberNames(self, observed)
        for member in postgres.members.puttingLast({ $0.name != observed.leader }) {
            let container = observed.nodes[member.node]?.value?.containers.first {
                names.name(of: $0, on: member.node) == member.name.rawValue && $0.state == .running
            }
            if let container { return (member.node, container.id) }
        }
        return nil
    }

    private static let databaseQuery = """
        SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate \
        ORDER BY pg_database_size(oid) DESC, datname
        """

    private static func databases(_ output: [UInt8]) -> [String] {
        String(decoding: output.prefix(1 << 16), as: UTF8.self).split(separator: "\n")
            .map(String.init).filter(TextRule.databaseName.isMet)
    }
}
