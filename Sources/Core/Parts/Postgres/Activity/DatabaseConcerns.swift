extension PostgresActivity {
    /// Why PostgreSQL refuses ordinary logins to a database.
    enum Closure: String, Sendable, Codable {
        case missing, invalid, disallowed, limit, privilege

        func text(of database: String) -> String {
            let state =
                switch self {
                case .missing: "does not exist"
                case .invalid: "is invalid after an interrupted DROP DATABASE"
                case .disallowed: "does not allow connections"
                case .limit: "has a connection limit of 0"
                case .privilege: "does not grant CONNECT to its owner"
                }
            return "the database \(database) \(state)"
        }

        func remedy(for database: String) -> String {
            let name = DatabaseText.identifier(database)
            let statement: String
            switch self {
            case .missing, .invalid:
                return
                    "restore the database from a backup (docs/repair/restore.md), or correct postgres.database"
            case .privilege: return "grant CONNECT on the database \(database) to its owner again"
            case .disallowed: statement = "ALTER DATABASE \(name) ALLOW_CONNECTIONS true"
            case .limit: statement = "ALTER DATABASE \(name) CONNECTION LIMIT -1"
            }
            return "open the database again: matriarch psql --database postgres -- -c "
                + ShellWord.quoted(statement)
        }
    }

    /// Databases whose indexes were built with another version of the collation library than the one in use.
    struct CollationMismatch: Equatable, Sendable, Codable {
        var databases: [String]
        var recorded: String
        var actual: String
    }
}

/// The concerns about single databases of the leader.
extension Concerns {
    /// Why the application's database is closed. Before an apply has prepared that database, it may be missing.
    func closureOfMainDatabase(_ activity: PostgresActivity) -> PostgresActivity.Closure? {
        let name = situation.desired.postgres.database
        let wasPrepared = situation.desired.nodes.contains {
            situation.node($0.name)?.settings(in: PreparedDatabase.note.path)?["database"] == name
        }
        let isCreated = draft.steps.contains {
            $0.action.task is PrepareDatabase || ($0.action.task as? GiveDatabase)?.name == name
        }
        let closure = activity.closedDatabases?[name]
        return closure == .missing && (isCreated || !wasPrepared) ? nil : closure
    }

    func databases(_ activity: PostgresActivity, on leader: MemberName) {
        let postgres = situation.desired.postgres
        for (name, closure) in (activity.closedDatabases ?? [:]).sorted(by: { $0.key < $1.key })
        where name != postgres.database && postgres.catalog.databases[name] != nil
            && closure != .missing
        {
            tell(
                code: .databaseClosed, .login, .critical, of: .other(name), closure.text(of: name),
                remedy: closure.remedy(for: name), comesBeforePlan: true)
        }
        if let login = activity.failedLogin {
            let text = "logins to the database \(login.database) fail"
            let quote = login.reason.map { ": \($0)" } ?? ""
            let remedy = "check the log: matriarch logs \(leader) --errors"
            if login.database == postgres.database {
                tellOutage(code: .databaseClosed, text, quote: quote, remedy: remedy)
            } else {
                tell(
                    code: .databaseClosed, .login, .critical, of: .other(login.database), text,
                    quote: quote, remedy: remedy, comesBeforePlan: true)
            }
        }
        if let name = activity.uncheckedDatabase {
            let cause =
                name == "postgres"
                ? "a query failed or timed out"
                : "the superuser's session in \(name) was refused, ended or too slow"
            tell(
                code: .statisticsUnavailable, .unasked, .warning, of: .member(leader.service),
                "not all databases of \(leader) could be checked: \(cause)",
                remedy: "check the server's load, and the log: matriarch logs \(leader) --errors")
        }
        guard let mismatch = activity.collationMismatches?.first else { return }
        let names = (activity.collationMismatches ?? []).flatMap(\.databases).sorted()
        tell(
            code: .collationMismatch, .damage, .warning, of: .member(leader.service),
            "the collation version of \(names.count == 1 ? "the database" : "the databases")"
                + " \(names.abridged) is \(mismatch.recorded), but the image has \(mismatch.actual),"
                + " so indexes on text may miss rows",
            remedy: "rebuild the indexes: matriarch explain \(ProblemCode.collationMismatch)")
    }
}
