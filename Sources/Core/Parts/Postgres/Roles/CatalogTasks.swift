/// SQL for the leader that may run twice. It notes what it gave in the table `matriarch.declared` of the database
/// `postgres`, which replicas and backups have along with the roles.
protocol CatalogTask: Action.Task {
    var words: Words { get }
    /// For psql in the database `postgres`.
    func statements(_ blueprint: Blueprint) throws(MissingFact) -> String
}

private typealias SQL = DatabaseText

extension CatalogTask {
    func traits(in topology: Topology) -> Traits {
        Traits(reads: topology.everywhere.union([.patroni]), words: words)
    }

    func script(_ blueprint: Blueprint) throws(MissingFact) -> String {
        SQL.settings + """
            CREATE SCHEMA IF NOT EXISTS matriarch;
            CREATE TABLE IF NOT EXISTS matriarch.declared (kind text, name text, items text[] NOT NULL,
              mark text, verifier text, PRIMARY KEY (kind, name));
            \(SuperuserSQL.requireTrusted(schema: "matriarch"))

            """ + (try statements(blueprint))
    }

    func effects(_ facts: Facts) throws -> [Effect] { try effectsOnLeader(facts) }

    func effectsOnLeader(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(try facts.leader())
        let sql = ResolvedText(sensitive: Secret(try script(facts.blueprint)))
        let note = ObservedCatalog.note.file(true)
        return [
            .command(try .writeFiles([note], in: facts.project), on: place.node),
            .command(
                try .psql(
                    sql, summary: words.phrase, in: place.container.id, limit: .seconds(540)),
                on: place.node),
        ]
    }

    fileprivate func forget(_ kind: String, _ name: String) -> String {
        "DELETE FROM matriarch.declared WHERE kind IN ('\(kind)', '\(kind)-settings', '\(kind)-keys', '\(kind)-login')"
            + " AND name = \(SQL.literal(name));\n"
    }
}

extension DatabaseText {
    /// Records in `matriarch.declared` what the manifest gives to a role or a database.
    static func record(_ kind: String, _ name: String, _ items: Set<String>) -> String {
        let items = items.sorted().map(literal).joined(separator: ", ")
        return "INSERT INTO matriarch.declared VALUES ('\(kind)', \(literal(name)),"
            + " ARRAY[\(items)]::text[]) ON CONFLICT (kind, name) DO UPDATE SET items = excluded.items;\n"
    }
}

/// All of them in one transaction.
struct GiveRoles: CatalogTask {
    var changes: [RoleChange]

    var json: JSONValue {
        .term("database", verb: "give_roles", ["roles": .array(changes.map { .string($0.name) })])
    }

    var words: Words {
        let areNew = changes.allSatisfy(\.isNew)
        return Words(
            areNew ? .add : .change,
            changes.count == 1 ? "role \(changes[0].name)" : "\(changes.count) roles",
            areNew ? "create" : "change")
    }

    func statements(_ blueprint: Blueprint) throws(MissingFact) -> String {
        let desired = blueprint.topology.desired
        let marks = PasswordMarks(blueprint)
        let groups = Set(changes.flatMap(\.joins))
            .filter { Catalog.database(of: $0) != nil }
        var sql = SupabaseDeveloper.statements(for: changes, in: desired) + "BEGIN;\n"
        for name in groups.sorted().map(Catalog.roleName) + changes.map(\.name) {
            sql += SQL.run(
                "CREATE ROLE \(SQL.identifier(name))",
                where: "NOT EXISTS (SELECT FROM pg_roles WHERE rolname = \(SQL.literal(name)))")
        }
        for group in groups.sorted() where Catalog.isLimited(group) {
            let name = SQL.identifier(Catalog.roleName(of: group))
            sql += "COMMENT ON ROLE \(name) IS \(SQL.literal(group));\n"
        }
        for change in changes {
            let role = change.role
            let (name, text) = (SQL.identifier(change.name), SQL.literal(change.name))
            let login = role.mayLogIn.map { $0 ? " LOGIN" : " NOLOGIN" } ?? ""
            let attributes = role.attributes.map { " \($1 ? "" : "NO")\($0.rawValue.uppercased())" }
            sql += "ALTER ROLE \(name)\(login)\(attributes.sorted().joined())"
            sql += " CONNECTION LIMIT \(role.connections ?? -1);\n"
            // Since PostgreSQL 16 each grantor's membership counts by itself.
            for group in change.leaves.map(Catalog.roleName) {
                sql += """
                    SELECT format('REVOKE %s FROM %s', roleid::regrole, member::regrole)
                      || CASE WHEN current_setting('server_version_num')::int < 160000 THEN ''
                        ELSE ' GRANTED BY ' || grantor::regrole END
                    FROM pg_auth_members
                    WHERE (pg_get_userbyid(roleid), pg_get_userbyid(member)) = (\(SQL.literal(group)), \(text))
                    \\gexec

                    """
            }
            sql += change.joins.map(Catalog.roleName).map {
                "GRANT \(SQL.identifier($0)) TO \(name);\n"
            }.joined()
            sql += SQL.record("role", change.name, role.groups)
            sql += role.settings.statements(for: change.settings, of: "role", change.name)
            sql += SQL.record("role-keys", change.name, role.lastingKeys)
            if change.givesLogin { sql += SQL.record("role-login", change.name, []) }
            if change.losesPassword {
                sql += """
                    ALTER ROLE \(name) PASSWORD NULL;
                    UPDATE matriarch.declared SET mark = NULL, verifier = NULL WHERE (kind, name) = ('role', \(text));

                    """
            }
            guard change.getsPassword else { continue }
            guard let password = role.password.flatMap({ blueprint.secrets?[$0] }),
                let mark = marks?.mark(of: change.name, role)
            else {
                throw MissingFact("the password of \(change.name) is not available without secrets")
            }
            sql += Verifier.statement(password, for: change.name, in: desired.identity)
            sql += """
                UPDATE matriarch.declared SET mark = '\(mark)',
                  verifier = encode(sha256(convert_to(rolpassword, 'UTF8')), 'hex')
                FROM pg_authid WHERE (kind, name, rolname) = ('role', \(text), \(text));

                """
        }
        return sql + "COMMIT;\n" + termination + removalOfUnusedGroups
    }

    private var removalOfUnusedGroups: String {
        Set(changes.flatMap(\.leaves)).sorted().compactMap { Catalog.Access(group: $0) }
            .filter(\.isLimited).map { access in
                SQLProgram(PackageResources.drop_unused_group_sql).text(with: [
                    "group_name": Catalog.roleName(of: access.group), "database": access.database,
                    "session": SQL.settings,
                ])
            }.joined()
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        try effectsOnMembers(facts) + CopyLogins.refresh(facts)
    }

    /// A session on a replica could otherwise keep reading, with the privileges of a role that it has switched to.
    private func effectsOnMembers(_ facts: Facts) throws -> [Effect] {
        guard !termination.isEmpty else { return try effectsOnLeader(facts) }
        let replicas = ClusterHealth(facts.observed).members.values.filter(\.serves).map(\.name)
            .filter { $0 != facts.observed.leader }.sorted()
        return try effectsOnLeader(facts)
            + replicas.map { name in
                let place = try facts.seen(name)
                let sql = ResolvedText(SQL.settings + termination)
                return .command(
                    try .psql(sql, summary: "end sessions on \(name)", in: place.container.id),
                    on: place.node)
            }
    }

    private var termination: String {
        changes.filter(\.endsSessions).map {
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = \(SQL.literal($0.name));\n"
        }.joined()
    }
}

/// Its owner, its settings, its extensions, and the rights of those who read and write it.
struct GiveDatabase: CatalogTask {
    var name: String
    var isNew: Bool
    var settings: [SettingChange] = []
    /// The owner that replaces the present one.
    var owner: String?

    var json: JSONValue { .term("database", verb: "give", ["name": .string(name)]) }

    var words: Words {
        Words(isNew ? .add : .change, "database \(name)", isNew ? "create" : "change")
    }

    func statements(_ blueprint: Blueprint) -> String {
        let desired = blueprint.topology.desired
        let declared = desired.postgres.catalog.databases[name]
        var sql = SQL.create(database: name, in: desired)
        if let declared { sql += SQL.record("database", name, declared.extensions) }
        if let owner {
            sql += "ALTER DATABASE \(SQL.identifier(name)) OWNER TO \(SQL.identifier(owner));\n"
        }
        if let declared {
            sql += SQL.record("database-keys", name, declared.owner == nil ? [] : ["owner"])
        }
        if !settings.isEmpty {
            let wanted = declared?.settings ?? SessionSettings()
            sql += "BEGIN;\n\(wanted.statements(for: settings, of: "database", name))COMMIT;\n"
        }
        sql += SQL.connect(to: name)
        // An extension that names its own schema gets that.
        let isSupabases = desired.hasSupabase && name == desired.postgres.database
        for name in (declared?.extensions ?? []).sorted() {
            sql += """
                SET search_path = \(isSupabases ? "extensions" : "public");
                CREATE EXTENSION IF NOT EXISTS \(SQL.identifier(name)) CASCADE;
                \(SuperuserSQL.session)

                """
        }
        if isSupabases { sql += SQL.missingExtensionUsage + "\n\\gexec\n" }
        if isSupabases, settings.contains(where: { $0.key == "search_path" }) {
            sql += SQL.searchPath(of: name)
        }
        guard desired.postgres.catalog.sharedDatabases.contains(name) else { return sql }
        // The query runs once more, for tables that were made meanwhile, before the defaults counted. Each table has
        // its own transaction, so only the last statement waits for the disk and the standby. It changes nothing.
        return sql + """
            SET jit = off;
            SET synchronous_commit = off;
            \(ObservedCatalog.lackingRights)\\gexec
            \\gexec
            RESET synchronous_commit;
            ALTER DATABASE \(SQL.identifier(name)) ALLOW_CONNECTIONS true;

            """
    }
}

/// With its rows, and with the groups that had its rights.
struct DropDatabase: CatalogTask {
    var name: String

    var json: JSONValue { .term("database", verb: "drop", ["name": .string(name)]) }
    var words: Words { Words(.remove, "database \(name)", "drop") }

    /// A pooler keeps connections that nobody uses.
    func statements(_: Blueprint) -> String {
        """
        DROP DATABASE IF EXISTS \(SQL.identifier(name)) WITH (FORCE);
        SELECT format('DROP ROLE %I', rolname) FROM pg_roles
        WHERE rolname ~ '^(reads|writes):' AND split_part(rolname, ':', 2) = \(SQL.literal(name))
        \\gexec

        """ + forget("database", name)
    }
}

/// Postgres refuses if something has come to belong to it since the plan. No statement here deletes an object.
struct DropRole: CatalogTask {
    var name: String
    /// Databases whose readers and writers would get rights on its next tables.
    var defaultsIn: [String]

    var json: JSONValue {
        .term(
            "database", verb: "drop_role",
            ["name": .string(name), "defaults_in": .strings(defaultsIn)])
    }
    var words: Words { Words(.remove, "role \(name)", "drop") }

    func effects(_ facts: Facts) throws -> [Effect] {
        try effectsOnLeader(facts) + CopyLogins.refresh(facts)
    }

    func statements(_: Blueprint) -> String {
        let (role, text) = (SQL.identifier(name), SQL.literal(name))
        // Its rules of access are gone by now.
        var sql = SQL.run(
            "ALTER ROLE \(role) NOLOGIN", where: "\(text) IN (SELECT rolname FROM pg_roles)")
        for database in defaultsIn {
            sql += SQL.connect(to: database)
            sql += """
                SELECT DISTINCT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %s REVOKE ALL ON %s FROM %s',
                  defaclrole::regrole, 'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace,
                  '{"n": "SCHEMAS", "r": "TABLES", "S": "SEQUENCES"}'::json ->> defaclobjtype::text, grantee::regrole)
                FROM pg_default_acl, aclexplode(defaclacl)
                WHERE pg_get_userbyid(defaclrole) = \(text) AND pg_get_userbyid(grantee) ~ '^(reads|writes):'
                \\gexec

                """
        }
        return sql + SQL.connect(to: "postgres") + """
            SELECT coalesce(min(oid), 0) AS dropped FROM pg_roles WHERE rolname = \(text) \\gset
            DROP ROLE IF EXISTS \(role);
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usesysid = :dropped;

            """ + forget("role", name)
    }
}

/// Stops managing what has left the manifest, once its access has ended. Later plans do not mention it.
struct LetGo: CatalogTask {
    var roles: [String]
    var databases: [String]

    var json: JSONValue {
        .term(
            "database", verb: "let_go",
            [
                "roles": .array(roles.map { .string($0) }),
                "databases": .array(databases.map { .string($0) }),
            ])
    }

    var words: Words {
        let names = roles.map { "role \($0)" } + databases.map { "database \($0)" }
        return Words(
            .change, names.count == 1 ? names[0] : "\(names.count) roles and databases",
            "stop managing")
    }

    func statements(_: Blueprint) -> String {
        (roles.map { forget("role", $0) } + databases.map { forget("database", $0) }).joined()
    }
}
