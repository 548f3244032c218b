/// A statement from `pg_stat_statements`, without anything that could be a value.
struct ExpensiveQuery: Equatable, Sendable {
    var member: String
    var database: String
    /// The column `queryid`, with which the full text can be looked up.
    var id: String
    var calls: Int64
    /// The total execution time.
    var milliseconds: Int64
    var text: String

    /// A psql script that prints a member's five most expensive statements. It needs the variable `member`.
    /// It reads the view only if that belongs to the extension and to a superuser (S17).
    static let script = #"""
        SELECT format($$SELECT 'query ' || json_build_object('member', %L, 'database', datname, 'calls', calls, 'id', queryid::text,
          'time', total_exec_time::bigint, 'text', left(query, 2000))
          FROM %s JOIN pg_database ON oid = dbid WHERE pg_get_userbyid(userid) !~ '^matriarch_'
          AND NOT (userid = 10 AND datname = 'postgres' AND query ~ 'pg_(catalog|stat|database|class)|current_setting')
          ORDER BY total_exec_time DESC LIMIT 5$$, :'member', c.oid::regclass)
        FROM pg_class c JOIN pg_roles r ON r.oid = relowner JOIN pg_depend ON objid = c.oid AND deptype = 'e'
        WHERE relname = 'pg_stat_statements' AND rolsuper \gexec
        """#

    init?(_ json: JSONValue) {
        guard let calls = json["calls"]?.integer, calls > 0, let time = json["time"]?.integer,
            time >= 0
        else { return nil }
        func name(_ key: String) -> String { json[key]?.string?.cut(toBytes: 64).printable ?? "" }
        (member, database, self.calls, milliseconds) = (
            name("member"), name("database"), calls, time
        )
        id = name("id")
        text = Self.withoutValues(json["text"]?.string ?? "").printable
    }

    /// PostgreSQL replaces most constants with parameters, but not those of utility statements, and not always.
    /// Where a string ends depends on the session's settings, so the text is cut at the first one.
    static func withoutValues(_ query: String) -> String {
        var (rest, shown) = (Array(query.utf8)[...], [UInt8]())
        func take(while isIncluded: (UInt8) -> Bool) -> ArraySlice<UInt8> {
            let end = rest.dropFirst().prefix(while: isIncluded).endIndex
            defer { rest = rest[end...] }
            return rest[..<end]
        }
        while let byte = rest.first {
            if byte <= 0x20 || rest.starts(with: "--".utf8) || rest.starts(with: "/*".utf8) {
                rest = afterSpaceOrComment(rest)
                if shown.last ?? 0x20 != 0x20 { shown.append(0x20) }
            } else if byte == UInt8(ascii: "'")
                || byte == UInt8(ascii: "$") && rest.dropFirst().first?.isDigit != true
            {
                shown += "…".utf8
                break
            } else if byte.isDigit {
                _ = take { $0.isOfName || $0 == UInt8(ascii: ".") }
                shown += "?".utf8
            } else if byte == UInt8(ascii: "\"") {
                shown += take { $0 != byte }
                if let end = rest.popFirst() { shown.append(end) }
            } else {
                shown += take { (byte.isOfName || byte == UInt8(ascii: "$")) && $0.isOfName }
            }
        }
        let text = String(decoding: shown, as: UTF8.self)
        let command = text.drop { !$0.isLetter }.prefix(while: \.isLetter)
        return shownCommands.contains(command.uppercased()) || text == command
            ? text : "\(command) …"
    }

    /// Other statements, such as `SET`, can have values without quotes.
    private static let shownCommands: Set = [
        "SELECT", "INSERT", "UPDATE", "DELETE", "MERGE", "WITH", "TABLE", "VALUES", "CALL", "COPY",
        "REFRESH", "VACUUM",
        "ANALYZE", "REINDEX", "TRUNCATE", "EXPLAIN", "PREPARE", "FETCH", "BEGIN", "COMMIT",
    ]

    private static func afterSpaceOrComment(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        if text.starts(with: "--".utf8) { return text.drop { $0 != 0x0A && $0 != 0x0D } }
        var (rest, depth) = (text, 0)
        repeat {
            let step = rest.starts(with: "/*".utf8) ? 1 : rest.starts(with: "*/".utf8) ? -1 : 0
            (rest, depth) = (rest.dropFirst(step == 0 ? 1 : 2), depth + step)
        } while depth > 0 && !rest.isEmpty
        return rest
    }

    /// The five most expensive of all members' queries.
    static func table(_ queries: [ExpensiveQuery], _ style: Style) -> String {
        guard !queries.isEmpty else {
            return "\nqueries     none reported by pg_stat_statements in the database postgres\n"
        }
        let rows = queries.sorted { ($1.milliseconds, $0.member) < ($0.milliseconds, $1.member) }
            .prefix(5).map { query in
                [
                    query.milliseconds < 10_000
                        ? "\(query.milliseconds) ms"
                        : "\(Duration.rounded(seconds: query.milliseconds / 1000))",
                    "\(query.calls)",
                    "\((Double(query.milliseconds) / Double(query.calls) * 100).rounded() / 100) ms",
                    query.member, query.database, query.text.cut(toBytes: 120),
                ].map(\.safeForTerminal)
            }
        return "\n"
            + style.table(
                ["total", "calls", "mean", "member", "database", "most expensive queries"], rows
            ).map { "\($0)\n" }.joined()
    }

    var json: JSONValue {
        .object([
            "member": .string(member), "database": .string(database), "calls": .int(calls),
            "total_milliseconds": .int(milliseconds), "query": .string(text),
            "query_id": .string(id),
        ])
    }
}
