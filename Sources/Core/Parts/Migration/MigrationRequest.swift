/// What the migration's program needs to know: the `migration` block, with the values of its secrets.
package struct MigrationRequest: Hashable, Sendable {
    /// The JSON fields without secrets.
    private var settings: [String: JSONValue]
    private var connections: [String: Secret]
    /// The declared roles' passwords, because the pooler has to log these roles in at the source.
    private var passwords: [String: Secret]
    /// `finish` leaves the source alone, because it can no longer be reached.
    package var skipsSource = false
    /// Whether the manifest has an address at which the source can follow the cluster.
    let hasClusterAddress: Bool

    /// The secrets whose values `init` needs.
    package static func secrets(of migration: Migration, in desired: Desired) -> [SecretName:
        SecretSource]
    {
        let names = Set([migration.source, migration.sourceAdmin].compactMap(\.self))
            .union(logins(in: desired).values)
        return desired.secrets.filter { names.contains($0.key) }
    }

    private static func logins(in desired: Desired) -> [String: SecretName] {
        guard desired.pooler != nil else { return [:] }
        return desired.postgres.catalog.roles.filter { $0.value.mayLogIn != false }
            .compactMapValues(\.password)
    }

    package init(_ migration: Migration, in desired: Desired, secrets: Secrets) {
        connections = ["source": migration.source, "sourceAdmin": migration.sourceAdmin]
            .compactMapValues { $0.flatMap { secrets[$0] } }
        passwords = Self.logins(in: desired).compactMapValues { secrets[$0] }
        let proxy = try? ClientConnection(to: desired, role: "postgres", route: .haproxy)
        hasClusterAddress = proxy != nil
        settings = [
            "database": .string(migration.database(in: desired)),
            "programs": .string(Spilo.paths.programs),
            "hasPooler": .bool(desired.pooler != nil),
            "roles": .object(
                migration.roles.mapValues { $0 == Catalog.drop ? .null : .string($0) }),
            "excludeSchemas": .strings(migration.excludeSchemas),
            "excludeTableData": .strings(migration.excludeTableData),
            "acceptDifferences": .strings(migration.acceptDifferences),
            "excludeExtensions": .strings(migration.excludeExtensions),
        ]
        settings["cluster"] = proxy.map {
            .object([
                "host": .string($0.hosts.joined(separator: ",")), "port": .string("\($0.port)"),
                "sslmode": .string("require"), "channel_binding": .string("require"),
            ])
        }
    }

    private static let program = PythonProgram([
        "dump_roles": PackageResources.dump_roles_py,
        "database_comparison": PackageResources.database_comparison_py,
        "migration_address": PackageResources.migration_address_py,
        "migration_sides": PackageResources.migration_sides_py,
        "migration_fence": PackageResources.migration_fence_py,
        "migration_unprivileged": PackageResources.migration_unprivileged_py,
        "migration_roles": PackageResources.migration_roles_py,
        "migration_schema": PackageResources.migration_schema_py,
        "migration_load": PackageResources.migration_load_py,
        "migration_rows": PackageResources.migration_rows_py,
        "migration_extensions": PackageResources.migration_extensions_py,
        "migration_obstacles": PackageResources.migration_obstacles_py,
        "migration_expressions": PackageResources.migration_expressions_py,
        "migration_survey": PackageResources.migration_survey_py,
        "migration_copy": PackageResources.migration_copy_py,
        "migration_sequences": PackageResources.migration_sequences_py,
        "migration_switch": PackageResources.migration_switch_py,
        "migration_rollback": PackageResources.migration_rollback_py,
        "migration_main": PackageResources.migration_main_py,
    ])

    /// Runs one action of migration_main.py in a member's container.
    func script(
        _ action: String, keepsRollback: Bool = false, in container: String, limit: Duration
    ) throws(UnquotableText) -> Script {
        var request = settings.merging(connections.mapValues { .string($0.reveal()) }) { $1 }
        request["passwords"] = .object(passwords.mapValues { .string($0.reveal()) })
        request["action"] = .string(action)
        request["skipsSource"] = .bool(skipsSource)
        request["keepsRollback"] = .bool(keepsRollback)
        return Script(
            preluded: "exec docker exec -i -u postgres \(try ShellWord.quote(container))"
                + " \(PythonProgram.command)\n",
            input: .sensitive(Secret(Self.program.input(request: .object(request)))), limit: limit)
    }

    /// A read-only action, for the leader's container.
    func question<Answer>(
        _ action: String, in container: String, on node: NodeName,
        read: @escaping @Sendable ([UInt8]) throws -> Answer
    ) -> Question<Answer> {
        Question(on: node, read: read) {
            try script(action, in: container, limit: .seconds(300))
        }
    }
}

/// What `matriarch migrate` asks the planner for.
package struct MigrationGoal: Hashable, Sendable {
    package enum Aim: Hashable, Sendable {
        /// The cluster has the source's schema, and subscribes to all of its tables.
        case following
        /// The copied tables have statistics, and the materialized views are filled.
        case analyzed
        /// There is a proof other than the one with this id.
        case verified(since: String?)
        /// The cluster accepts writes, and the source does not.
        case cutOver
        /// The source accepts writes, and the cluster does not.
        case rolledBack
        /// No slot, publication or subscription is left.
        case finished
    }

    package var aim: Aim
    var request: MigrationRequest

    package init(_ aim: Aim, _ request: MigrationRequest) {
        (self.aim, self.request) = (aim, request)
    }
}
