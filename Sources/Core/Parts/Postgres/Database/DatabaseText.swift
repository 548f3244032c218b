/// The SQL that creates what is missing of the manifest's database.
///
/// Spilo never runs the init scripts of supabase/postgres, so the roles and schemas
/// that Supabase's services expect are made here. Nothing that exists is dropped, and only what
/// is named here is granted.
struct DatabaseText {
    let topology: Topology
    /// The passwords of roles for which the manifest has a secret of that name.
    var passwords: [String: Secret] = [:]
    /// Roles whose passwords the plan is made without.
    var withheld: Set<String> = []
    /// Of roles that parts log in as.
    var passwordsOfParts: [String: DeclaredText] = [:]
    /// Roles that get a password.
    var rolesWithPassword: [String] { withheld.union(passwords.keys).sorted() }

    var database: String { topology.desired.postgres.database }
    var hasSupabase: Bool { topology.desired.hasSupabase }
    var hasRealtime: Bool { topology.desired.services.contains { $0.kind == .realtime } }
    var rest: Service? { topology.desired.services.first { $0.kind == .rest } }
    var image: ImageReference { topology.desired.postgres.image }
    /// A DELETE or UPDATE without a filter, where the image of Postgres has what it takes.
    var refusesUnfiltered: Bool { rest?.allowsUnfilteredWrites == false && !image.isPlainSpilo }

    /// Another image of Postgres needs the script once more: it asks for what the image has, and newer minor
    /// versions want to be told what Realtime may load.
    var dependsOnImage: Bool { refusesUnfiltered || hasRealtime }

    struct Role {
        let name: String
        let attributes: String
        /// What it begins with; whoever changes it later keeps that.
        var settings: [String: String] = [:]
    }
    static let loginRoles = [
        Role(
            name: "supabase_admin",
            attributes: "LOGIN SUPERUSER CREATEDB CREATEROLE REPLICATION BYPASSRLS"),
        Role(
            name: "authenticator", attributes: "LOGIN NOINHERIT",
            settings: ["statement_timeout": "8s", "lock_timeout": "8s"]),
        Role(
            name: "supabase_auth_admin", attributes: "LOGIN NOINHERIT CREATEROLE",
            settings: ["idle_in_transaction_session_timeout": "60s"]),
        Role(name: "supabase_storage_admin", attributes: "LOGIN NOINHERIT CREATEROLE"),
    ]
    /// Whom services log in as; a secret of that name is the password.
    static let loginRoleNames = loginRoles.map(\.name)
    static let groupRoles = [
        Role(
            name: "anon", attributes: "NOLOGIN NOINHERIT", settings: ["statement_timeout": "3s"]),
        Role(
            name: "authenticated", attributes: "NOLOGIN NOINHERIT",
            settings: ["statement_timeout": "8s"]),
        Role(name: "service_role", attributes: "NOLOGIN NOINHERIT BYPASSRLS"),
    ]
    /// Named by Realtime's migrations, and by dumps of databases that Supabase's own image made: as owners, and
    /// as those who may do something.
    private static let namedRoles =
        [Role(name: "dashboard_user", attributes: "NOLOGIN CREATEDB CREATEROLE REPLICATION")]
        + [
            "pgbouncer", "supabase_etl_admin", "supabase_functions_admin", "supabase_monitor_admin",
            "supabase_privileged_role", "supabase_read_only_user", "supabase_realtime_admin",
            "supabase_replication_admin",
        ].map { Role(name: $0, attributes: "NOLOGIN NOINHERIT") }
    static let roleNames = Set((loginRoles + groupRoles + namedRoles).map(\.name))
    /// With their owners.
    static let schemas: KeyValuePairs = [
        "auth": "supabase_auth_admin", "storage": "supabase_storage_admin",
        "_realtime": "supabase_admin", "extensions": "postgres",
    ]
    static let extensions = ["pgcrypto", "uuid-ossp"]

    /// Idempotent: for `psql` as superuser on the leader, connected to the database `postgres`.
    var script: DeclaredText {
        guard withheld.isEmpty, let logins = loginsOfParts else { return .withheld }
        let text =
            Self.settings + Self.create(database: database, in: topology.desired)
            + (hasSupabase ? supabase : "")
            + statements + logins
        return passwords.isEmpty && logins.isEmpty
            ? DeclaredText(text) : DeclaredText(sensitive: Secret(text))
    }

    /// Passwords must not be written into the server's log, its audit or its statistics,
    /// whatever the cluster's settings. Those of extensions that are not loaded mean nothing. And
    /// nothing waits behind somebody's open transaction until nobody knows what became of it; a
    /// COMMIT's wait for a synchronous standby is bounded where psql is run. Names mean the
    /// catalog's, whatever the database's own search_path.
    static var settings: String {
        """
        \(SuperuserSQL.session)
        SET client_min_messages = warning;
        SET standard_conforming_strings = on;
        SET log_statement = 'none';
        SET log_min_duration_statement = -1;
        SET log_min_error_statement = 'panic';
        SET pg_stat_statements.track_utility = off;
        SET pgaudit.log = 'none';
        SET lock_timeout = '10s';
        SET statement_timeout = '60s';

        """
    }

    static func connect(to database: String) -> String {
        connectLine(to: database) + settings
    }

    /// What parts make in the database.
    var statements: String {
        let all = topology.desired.components.all.map { $0.statements(topology) }.joined()
        return all.isEmpty ? "" : Self.connect(to: database) + all
    }

    /// Not among the statements, which servers note; `nil`: one is withheld.
    private var loginsOfParts: String? {
        var sql = ""
        for (role, password) in passwordsOfParts.sorted(by: { $0.key < $1.key }) {
            guard case .known(let text) = password else { return nil }
            sql += Verifier.statement(
                Secret(text.reveal()), for: role, in: topology.desired.identity)
        }
        return sql
    }

    /// Beside what was prepared, so that statements which change run once more.
    static let noteOfStatements = ServerNote<String>("state/statements.json")

    static func create(database: String, in desired: Desired) -> String {
        let options = desired.postgres.catalog.databases[database]?.locale.map(literal).map {
            " TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE \($0) LC_CTYPE \($0)"
        }
        return run(
            "CREATE DATABASE \(identifier(database))\(options ?? "")",
            where: "NOT EXISTS (SELECT FROM pg_database WHERE datname = \(literal(database)))")
    }

    static func run(_ statement: String, where condition: String) -> String {
        "SELECT \(literal(statement))\nWHERE \(condition)\n\\gexec\n"
    }

    private var supabase: String {
        var sql = ""
        for role in Self.groupRoles + Self.loginRoles + Self.namedRoles { sql += create(role) }
        sql += "GRANT anon, authenticated, service_role TO authenticator;\n"
        sql += "GRANT authenticator TO supabase_storage_admin;\n"
        sql += Self.connect(to: database) + schemas
        sql += """
            GRANT CREATE ON DATABASE \(Self.identifier(database)) TO supabase_auth_admin, \
            supabase_storage_admin;
            ALTER ROLE supabase_auth_admin SET search_path = auth;
            ALTER ROLE supabase_storage_admin SET search_path = storage;

            """
        sql +=
            Self.spilosExtensions + Self.closeFunctions
            + Self.closeDefiners(isWanted: !topology.desired.exposesNewTables)
        for name in Self.extensions { sql += create(extension: name) }
        return sql + Self.searchPath(of: database)
            + Self.safeUpdate(in: database, isWanted: refusesUnfiltered) + Self.realtime
            + Self.tellRest + Self.missingExtensionUsage + "\n\\gexec\n"
    }

    /// What the API's roles may do is granted once: with a schema that is made, and in `public` where nothing
    /// names them yet. Who took it from them keeps that. Each text is one transaction.
    private var schemas: String {
        let api = "anon, authenticated, service_role"
        let made = Self.schemas.map { name, owner in
            "CREATE SCHEMA IF NOT EXISTS \(Self.identifier(name)) AUTHORIZATION \(owner);"
                + (name == "_realtime" ? "" : " GRANT USAGE ON SCHEMA \(name) TO \(api);")
        }
        let standard = APIDefaults.creators.map {
            APIDefaults.grants(for: $0, in: topology.desired)
        }
        let all = made + ["GRANT USAGE ON SCHEMA public TO \(api);"] + standard
        let isUnknown = """
            (to_regnamespace('auth') IS NULL OR to_regnamespace('storage') IS NULL)
            AND NOT EXISTS (SELECT FROM pg_shdepend s JOIN pg_database d ON d.oid = s.dbid
            WHERE d.datname = current_database() AND s.refclassid = 'pg_authid'::regclass
            AND s.refobjid = 'anon'::regrole)
            """
        return Self.run(all.joined(separator: "\n"), where: isUnknown)
            + zip(Self.schemas, made).map { schema, statements in
                Self.run(
                    statements, where: "to_regnamespace(\(Self.literal(schema.key))) IS NULL")
            }.joined()
    }

    private func create(_ role: Role) -> String {
        let settings = role.settings.sorted { $0.key < $1.key }.map {
            "; ALTER ROLE \(role.name) SET \($0.key) = '\($0.value)'"
        }
        var sql = Self.run(
            "CREATE ROLE \(role.name) \(role.attributes)" + settings.joined(),
            where: "NOT EXISTS (SELECT FROM pg_roles WHERE rolname = \(Self.literal(role.name)))")
        if let password = passwords[role.name] {
            sql += Verifier.statement(password, for: role.name, in: topology.desired.identity)
        }
        return sql
    }

    /// Some extensions of supabase/postgres are missing from Spilo: made where the image has them.
    private func create(extension name: String) -> String {
        Self.run(
            "CREATE EXTENSION IF NOT EXISTS \(Self.identifier(name)) WITH SCHEMA extensions",
            where: "EXISTS (SELECT FROM pg_available_extensions WHERE name = \(Self.literal(name)))"
        )
    }

    /// A quoted identifier.
    static func identifier(_ name: String) -> String {
        "\"" + name.with("\"\"", inPlaceOf: "\"") + "\""
    }

    /// A string constant that means the same under every setting of the session; backslashes too,
    /// as `E''` escapes them.
    static func literal(_ text: String) -> String {
        var quoted = text.utf8.contains(UInt8(ascii: "\\")) ? " E'" : "'"
        for scalar in text.unicodeScalars {
            if scalar == "'" || scalar == "\\" { quoted.unicodeScalars.append(scalar) }
            quoted.unicodeScalars.append(scalar)
        }
        return quoted + "'"
    }

    /// Names a database for psql. The percent-encoding leaves nothing that psql or libpq could read as a quote, a
    /// variable, an option or the end of a line.
    static func address(_ database: String) -> String {
        "postgresql:///" + database.percentEncoded
    }

    /// The line of a psql script that changes to another database.
    static func connectLine(to database: String) -> String {
        "\\connect -reuse-previous=on '\(address(database))'\n"
    }
}
