/// The connection strings, in the syntax of each driver.
extension ClientConnection {
    /// A syntax that a driver or a configuration file expects.
    package enum Form: String, CaseIterable, Sendable { case uri, libpq, jdbc, asyncpg, env }

    /// The seconds that a driver waits for a server before it tries the next. The pooler holds logins during a
    /// switchover, so its clients have to wait longer. So do clients whose login may cross regions.
    private var connectTimeout: String { "\((route == .pooler ? 10 : 3) * (spansRegions ? 2 : 1))" }

    private var tls: [(String, String)] {
        usesTLS ? [("sslmode", "verify-full")] + (caFile.map { [("sslrootcert", $0)] } ?? []) : []
    }

    /// The text in one form, without a final line break. It contains the password if `password` is set.
    package func text(_ form: Form) -> String {
        let secret = password.map { [("password", $0.reveal())] } ?? []
        let (list, timeout) = (hosts.joined(separator: ","), connectTimeout)
        switch form {
        case .uri: return uri([("connect_timeout", timeout)] + tls)
        // asyncpg sends unknown parameters, including connect_timeout, to the server as settings.
        case .asyncpg: return uri(tls)
        case .libpq:
            let pairs = [("host", list), ("port", "\(port)"), ("dbname", database), ("user", role)]
            return (pairs + secret + [("connect_timeout", timeout)] + tls)
                .map { "\($0)=\(Self.quotedForLibpq($1))" }.joined(separator: " ")
        case .jdbc:
            let parameters = [("user", role)] + secret + [("connectTimeout", timeout)] + tls
            // The JDBC driver tries only the first address of a name, so it always gets the list.
            return "jdbc:postgresql://\(location(addresses))\(Self.query(parameters))"
        case .env:
            let variables = [
                ("DATABASE_URL", text(.uri)), ("PGHOST", list), ("PGPORT", "\(port)"),
                ("PGDATABASE", database), ("PGUSER", role), ("PGCONNECT_TIMEOUT", timeout),
            ]
            let lines = (variables + (tls + secret).map { ("PG" + $0.uppercased(), $1) }).map {
                SecretsFile.line(assigning: Secret($1), to: $0).reveal()
            }
            return String(lines.joined().dropLast())
        }
    }

    /// All forms, with explanations, for a person.
    package func summary(of desired: Desired) -> String {
        let forms: [(String, Form)] = [
            ("URI (psql, psycopg, pgx, node-postgres)", .uri), ("libpq", .libpq), ("JDBC", .jdbc),
            ("asyncpg", .asyncpg), (".env file", .env),
        ]
        var sections = [
            "Connect to the database \(database) as \(role), through"
                + " \(route == .pooler ? "the pooler" : "HAProxy") to"
                + " \(isForReplicas ? "the replicas" : "the leader")."
        ]
        sections += forms.map { Self.section($0, text($1)) }
        if desired.dnsName != nil {
            sections.append(Self.section("DNS records", desired.dnsRecords))
        }
        return (sections + [remarks(desired).joined(separator: "\n")]).filter { !$0.isEmpty }
            .joined(separator: "\n\n")
    }

    /// The same for a program.
    package var json: JSONValue {
        var fields: [String: JSONValue?] = [
            "format_version": .int(1), "via": .string(route.rawValue), "role": .string(role),
            "database": .string(database), "hosts": .array(hosts.map { .string($0) }),
            "port": .int(Int64(port)), "ca_file": caFile.map { .string($0) },
            "password": password.map { .string($0.reveal()) },
        ]
        for form in Form.allCases { fields[form.rawValue] = .string(text(form)) }
        return .fields(fields)
    }

    private func remarks(_ desired: Desired) -> [String] {
        var remarks: [String] = []
        if password == nil {
            remarks.append(
                passwordSecret.map {
                    "The password is the secret \($0). To include it, add --show-password."
                } ?? "The manifest does not manage the password of \(role).")
        }
        if let caFile {
            remarks.append(
                "The CA certificate is in \(caFile). Copy that file to the application's hosts.")
        } else if !usesTLS {
            remarks.append("The server is not verified, because the manifest has no tls block.")
        }
        if hosts.count > 1, desired.dnsName == nil {
            remarks.append(
                "node-postgres and Prisma accept only one host. For these drivers, set dnsName in"
                    + " the manifest (docs/connect.md).")
        }
        return remarks
    }

    private static func section(_ title: String, _ text: String) -> String {
        ([title] + text.split(separator: "\n").map { "  \($0)" }).joined(separator: "\n")
    }

    private func location(_ hosts: [String]) -> String {
        hosts.map { "\($0.bracketed):\(port)" }.joined(separator: ",") + "/"
            + Self.encoded(database)
    }

    private func uri(_ parameters: [(String, String)]) -> String {
        let login = Self.encoded(role) + (password.map { ":" + Self.encoded($0.reveal()) } ?? "")
        return "postgresql://\(login)@\(location(hosts))\(Self.query(parameters))"
    }

    private static func query(_ parameters: [(String, String)]) -> String {
        let pairs = parameters.map { "\($0)=\($1.percentEncoded(keeping: "-._~/"))" }
        return pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
    }

    private static func encoded(_ text: String) -> String { text.percentEncoded(keeping: "-._~") }

    private static func quotedForLibpq(_ text: String) -> String {
        if !text.isEmpty, text.utf8.areLettersDigits(or: "-_./:,") { return text }
        let escaped = text.utf8.flatMap {
            "'\\".utf8.contains($0) ? [UInt8(ascii: "\\"), $0] : [$0]
        }
        return "'\(String(decoding: escaped, as: UTF8.self))'"
    }
}
