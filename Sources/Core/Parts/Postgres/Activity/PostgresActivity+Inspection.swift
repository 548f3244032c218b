extension PostgresActivity {
    /// What `activity.sh` reads in addition to the readings that are cheap.
    struct Scope: Sendable {
        /// What a plan has to know before the member goes down: its size, and a leader's unlogged tables.
        var withSize = true
        /// The outdated extensions in each of a leader's databases.
        var withExtensions = false
        /// The parameters whose values are reported; `nil` for all of them.
        var parameters: [String]? = []
        /// The roles whose logins are checked.
        var roles: [String] = []
        /// The database that has to exist.
        var database = ""
        /// The other declared databases.
        var otherDatabases: [String] = []
        /// The role that has to be allowed to replicate.
        var replicationRole = ""
        /// Whether standbys try the logins too, because the leader is one.
        var hasStandbyLeader = false
        /// Whether the reading has a deadline, which slow logins must not make it miss.
        var isUrgent = false

        /// The databases in which a leader tries a login. The activity itself is read in `postgres`.
        fileprivate var logins: [String] {
            ([database] + otherDatabases.filter { $0 != database })
                .filter { !["", "postgres"].contains($0) }
        }

        /// The seconds for each attempt at the logins. A login that waits for a lock uses up the first attempt, so
        /// only the second one, which detects that, has enough time for a slow server.
        var loginLimits: [Int] {
            let count = logins.count
            return isUrgent ? [2 + min(count / 25, 5), 1] : [2 + count / 25, 5 + count / 4]
        }
    }

    static func inspection(_ scope: Scope = Scope()) -> Inspection<PostgresActivity> {
        let entersDatabases = scope.withSize || scope.withExtensions
        let text = program.text(with: [
            "programs": Spilo.paths.programs, "fence_program": Fence.mount.target,
            "activity_sql": queries.text(with: [
                "with_size": scope.withSize, "database": scope.database,
                "own_roles": Components.everyKind.flatMap { $0.roles.keys }.joined(separator: ","),
                "parameters": scope.parameters?.joined(separator: ",") ?? "*",
                "roles": JSONValue.strings(scope.roles).canonicalText,
                "replication_role": scope.replicationRole,
            ]),
            "login_sql": scope.logins.enumerated().map { number, name in
                login.text(with: [
                    "number": number, "name": name, "uri": DatabaseText.address(name),
                ])
            }.joined(),
            "login_limits": scope.loginLimits.map(String.init).joined(separator: " "),
            "on_standby": scope.hasStandbyLeader,
            "in_all_databases": scope.withExtensions,
            "database_sql": entersDatabases
                ? queriesInEachDatabase.text(with: [
                    "with_tables": scope.withSize, "with_extensions": scope.withExtensions,
                    "updated": Spilo.updatedExtensions.joined(separator: ","),
                ]) : "",
        ])
        return Inspection(
            "postgres", at: .member,
            within: .seconds((entersDatabases ? 22 : 12) + scope.loginLimits.reduce(0, +)), text
        ) { output, _ in try PostgresActivity(output, logins: scope.logins) }
    }

    private static let program = ServerProgram.readingPostgres(
        PackageResources.activity_log_sh + PackageResources.activity_sh)
    private static let queries = SQLProgram(
        PackageResources.activity_sql + PackageResources.activity_details_sql)
    private static let login = SQLProgram(PackageResources.activity_login_sql)
    private static let queriesInEachDatabase = SQLProgram(PackageResources.activity_database_sql)
}
