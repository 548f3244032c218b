import FoundationEssentials

/// The roles and databases that Postgres has. It holds no password, no verifier and no secret setting.
package struct ObservedCatalog: Equatable, Sendable, Codable {
    var roles: [String: Role] = [:]
    var databases: [String: Database] = [:]
    /// Extensions that the image has; `nil`: there is no cluster yet.
    var available: [String]?
    /// The parameter `cron.database_name`, which may be set outside the manifest.
    var cronDatabase: String?
    /// What `locale -a` lists in the leader's container; `nil`: unknown.
    var locales: [String]?

    struct Role: Equatable, Sendable, Codable {
        var login = false
        var inherits = true
        var connections: Int?
        var groups: [String]?
        /// What keeps it from being dropped, by databases. The empty name is the cluster itself.
        var ties: [String: Tie]?
        /// The groups that the manifest had when an apply last changed it; `nil`: none did.
        var given: [String]?
        /// Of its password, if that is still the one that an apply gave it. See `PasswordMarks`.
        var mark: String?
        /// Whether an apply created the role, or allowed it to log in.
        var hasGivenLogin: Bool?
        /// Whether an apply has set a password, even if the role has another one by now.
        var hasGivenPassword: Bool?
        /// The `lastingKeys` that the role had when an apply last changed it.
        var givenKeys: [String]?
        /// The names of `Catalog.Attribute`, and `superuser`; `nil` in observations of earlier versions.
        var attributes: [String]?
        /// What `ALTER ROLE` has set for all databases. See `SessionSettings.hidden`.
        var settings: [String: String]?
        /// The names of the settings that the manifest had when an apply last changed them.
        var givenSettings: [String]?
    }

    /// The strongest one that a role has there.
    enum Tie: String, Sendable, Codable { case defaults, rights, objects }

    struct Database: Equatable, Sendable, Codable {
        var owner: String
        /// The extensions that the manifest had when an apply last changed it; `nil`: none did.
        var given: [String]?
        /// `nil`: nobody looked into it.
        var extensions: [String]?
        /// How many statements its readers and writers lack.
        var lacking: Int?
        /// The names in the manifest's `schemas` and `except` lists that it does not have.
        var absentNames: [String]?
        /// Whether its owner, readers or writers may not use the schema `extensions`.
        var lacksExtensionUsage: Bool?
        /// Whether Supabase's public roles get privileges on new tables; `nil`: nobody looked into it.
        var exposesNewTables: Bool?
        /// What `anon` can use today. It is read only while new tables are exposed.
        var openTables: OpenTables?
        /// Its LC_COLLATE; `nil` in observations of earlier versions.
        var locale: String?
        /// As for a role.
        var givenKeys: [String]?
        var settings: [String: String]?
        var givenSettings: [String]?
    }

    /// The databases that have group roles for `reads` or `writes`.
    var sharedDatabases: Set<String> { Set(roles.keys.compactMap(Catalog.database)) }

    /// With this on some server, the leader is asked though the manifest declares nothing any more.
    static let note = ServerNote<Bool>("state/catalog.json")

    /// A query: what the plan counts is what the step runs.
    static let lackingRights = String(decoding: PackageResources.rights_sql, as: UTF8.self)
}

extension ObservedCatalog {
    private struct Inside: Decodable {
        var name: String
        var extensions: [String]
        var lacking: Int
        var absentNames: [String]?
        var lacksExtensionUsage: Bool?
        var openTables: OpenTables?
    }

    /// - Parameter databases: those whose extensions and privileges are read, if they exist.
    /// - Parameter named: the schemas and tables whose existence is checked, by database.
    static func inspection(
        entering databases: [String], andAllOthers: Bool = false, named: [String: Set<String>] = [:]
    )
        -> Inspection<ObservedCatalog>
    {
        let seconds = 55 + databases.count / 10
        let names = JSONValue.object(named.mapValues { JSONValue.strings($0.sorted()) })
        let sql = contents.text(with: [
            "wanted": JSONValue.strings(databases).canonicalText, "all_others": andAllOthers,
            "extension_usage": DatabaseText.missingExtensionUsage,
            "named": names.canonicalText,
            "absent_names": SQLProgram(PackageResources.absent_names_sql).text(),
            "api_defaults": APIDefaults.revocations,
            "open_tables": SQLProgram(PackageResources.open_tables_sql).text(),
            "rights": SQLProgram(PackageResources.rights_sql).text(),
        ])
        let text = program.text(with: [
            "programs": Spilo.paths.programs, "cluster_sql": cluster, "contents_sql": sql,
            "seconds": seconds,
            // Each database needs its own login, and a new backend is slow to plan its first queries. More
            // sessions would compete with the other readings for the connections that are reserved for superusers.
            "sessions": databases.count < 20 ? 1 : 2,
        ])
        return Inspection("catalog", at: .leader, within: .seconds(seconds + 5), text) {
            output, _ in try read(output)
        }
    }

    private static let program = ServerProgram.readingPostgres(PackageResources.catalog_sh)
    private static let cluster = SQLProgram(PackageResources.catalog_sql).text()
    private static let contents = SQLProgram(PackageResources.catalog_contents_sql)

    static func read(_ output: [UInt8]) throws(AnswerProblem) -> ObservedCatalog {
        let lines = output.split(separator: UInt8(ascii: "\n")).map { Data($0) }
        do {
            var catalog = try JSONDecoder().decode(Self.self, from: lines.first ?? Data())
            for line in lines.dropFirst() {
                let inside = try JSONDecoder().decode(Inside.self, from: line)
                catalog.databases[inside.name]?.extensions = inside.extensions
                catalog.databases[inside.name]?.lacking = inside.lacking
                catalog.databases[inside.name]?.absentNames = inside.absentNames
                catalog.databases[inside.name]?.lacksExtensionUsage = inside.lacksExtensionUsage
                catalog.databases[inside.name]?.exposesNewTables = inside.openTables != nil
                catalog.databases[inside.name]?.openTables = inside.openTables
            }
            return catalog
        } catch {
            throw AnswerProblem(
                asked: "PostgreSQL", saw: output, expected: "a list of roles and databases")
        }
    }
}

extension Observed {
    /// Whether a plan has to know the roles and databases.
    func needsCatalog(for desired: Desired) -> Bool {
        guard !desired.isStandbySite else { return false }
        return !desired.postgres.catalog.isEmpty || desired.hasSupabase
            || nodes.values.contains { $0.value?.files[ObservedCatalog.note.path] != nil }
    }
}

extension Desired {
    /// The databases whose extensions or privileges a plan compares.
    var databasesWithDeclaredContents: [String] {
        let catalog = postgres.catalog
        let declared = catalog.databases.filter { !$1.extensions.isEmpty }.keys
        return catalog.sharedDatabases.union(declared).union(hasSupabase ? [postgres.database] : [])
            .sorted()
    }
}
