/// The manifest's `migration` block: a database elsewhere that `matriarch migrate` moves into this cluster. `apply`
/// only prepares Patroni and the pooler for it (docs/decisions/0033).
package struct Migration: DeclaredPart {
    package static let service: ServiceName = "migration"
    package static let title = "Migration"
    package static let summary =
        "An existing database that `matriarch migrate` moves into this cluster."
    /// The slot from which the source follows the cluster after a cutover. migration_sides.py creates it.
    static let rollbackSlot = JSONValue.object([
        "name": .string("matriarch_rollback"), "type": .string("logical"),
    ])

    var source: SecretName
    var sourceAdmin: SecretName?
    private var declaredDatabase: String?
    /// The cluster's role for each role of the source, or the word `drop`.
    var roles: [String: String] = [:]
    var excludeSchemas: [String] = []
    var excludeTableData: [String] = []
    var excludeExtensions: [String] = []
    var acceptDifferences: [String] = []

    init(source: SecretName) { self.source = source }

    private static let secret = Shape.object(
        ObjectShape(
            keys: [Key("secret", .text(.secretName), isRequired: true, "The name of the secret.")],
            insteadOfText: "refer to a secret that holds the connection string: { secret: NAME }"))

    package static let keys = [
        Key(
            "source", secret, isRequired: true,
            "The secret that holds the source's connection string, such as"
                + " postgresql://user:password@host/database. The cluster's servers connect to it."),
        Key(
            "sourceAdmin", secret,
            "A connection string for a role that can create a subscription in the source, which a"
                + " rollback needs. Default: the same as source."),
        Key(
            "database", .text(.databaseName),
            "The cluster's database that receives the data. Default: postgres.database."),
        Key(
            "roles", .map(keys: .line, values: .text(.roleName), atLeast: 0),
            "Maps roles of the source to roles of the cluster. The value drop discards a role's"
                + " privileges, and gives its objects to the database's owner. Default: the role with"
                + " the same name."),
        Key(
            "excludeSchemas", .list(of: .text(.line), atLeast: 0),
            "Schemas that are not migrated."),
        Key(
            "excludeTableData", .list(of: .text(.line), atLeast: 0),
            "Tables, written as schema.table, that are created without their rows."),
        Key(
            "excludeExtensions", .list(of: .text(.line), atLeast: 0),
            "Extensions that are not created in the cluster."),
        Key(
            "acceptDifferences", .list(of: .text(.line), atLeast: 0),
            "Differences that do not stop the cutover, as messages name them, such as INDEX public.film_title."
        ),
    ]

    package init(_ view: View) {
        source = SecretName(view["source"]["secret"].text ?? "")
        sourceAdmin = view["sourceAdmin"]["secret"].text.map { SecretName($0) }
        declaredDatabase = view["database"].text
        roles = view["roles"].entries.reduce(into: [:]) { $0[$1.key] = $1.view.text }
        excludeSchemas = view["excludeSchemas"].texts
        excludeTableData = view["excludeTableData"].texts
        excludeExtensions = view["excludeExtensions"].texts
        acceptDifferences = view["acceptDifferences"].texts
    }

    func database(in desired: Desired) -> String { declaredDatabase ?? desired.postgres.database }

    package func nodes(in _: Desired) -> [NodeName] { [] }

    /// A rollback needs logical decoding, and Patroni drops replication slots that it does not know.
    package func add(to postgres: inout Postgres) {
        let ignored = (postgres.configuration["ignore_slots"]?.array ?? []) + [Self.rollbackSlot]
        let defaults = JSONValue.object([
            "postgresql": .object(["parameters": .object(["wal_level": .string("logical")])])
        ])
        postgres.configuration = defaults.merged(with: postgres.configuration)
            .merged(with: .object(["ignore_slots": .array(ignored)]))
    }

    /// Without the block, the poolers would send clients to a copy that refuses writes, and nothing would remove the
    /// replication slots.
    package static func plan(_ draft: Draft, at moment: PlanMoment) {
        guard moment == .last else { return }
        let desired = draft.situation.desired
        for record in draft.situation.observed.migrationRecords.values
        where record.database != desired.migratedDatabase {
            draft.block(
                code: .migrationUnfinished, "database \(record.database)",
                seen: "its migration is not finished, but the manifest no longer declares it",
                expected: "the migration block to stay until the migration is finished",
                remedy: "Restore the block, run matriarch migrate finish, and then remove it.")
        }
    }
}

extension Desired {
    package var migration: Migration? { components[Migration.self] }
    /// The database that the `migration` block fills; `nil` without that block.
    var migratedDatabase: String? { migration?.database(in: self) }
}

extension Checks {
    mutating func migration() {
        guard let name = desired.migratedDatabase, name != desired.postgres.database,
            desired.postgres.catalog.databases[name] == nil
        else { return }
        error(
            root["migration"]["database"].mark,
            "migration.database names \(name.shown), which is not declared",
            expected: "postgres.database, or an entry under postgres.databases")
    }
}

/// Says on a server that a migration has begun and is not finished, so that `plan` need not ask the database.
struct MigrationRecord: Codable, Hashable, Sendable {
    static let note = ServerNote<MigrationRecord>("state/migration.json")

    var database: String
}

extension Observed {
    var migrationRecords: [NodeName: MigrationRecord] {
        nodes.compactMapValues { MigrationRecord.note.content(on: $0.value) }
    }
}
