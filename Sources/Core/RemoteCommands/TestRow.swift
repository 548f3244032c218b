/// A row that is written as a client writes, and looked for on every member: `verify --write`.
package enum TestRow {
    /// In a schema of its own, which no API shows.
    private static let table = "matriarch.verify"

    /// Ends with an error unless superusers alone decide what happens in the table. Whoever may make schemas in
    /// this database can make it first, and a trigger of theirs would work with a superuser's rights.
    private static let check = """
        DO $$ BEGIN
        IF \(SuperuserSQL.isUntrusted(schema: "matriarch"))
        OR EXISTS (SELECT FROM pg_namespace s LEFT JOIN pg_class t
        ON t.relnamespace = s.oid AND t.relname = 'verify'
        WHERE s.nspname = 'matriarch' AND (t.relkind <> 'r'
        OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid)
        OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid)
        OR EXISTS (SELECT FROM pg_inherits WHERE t.oid IN (inhrelid, inhparent))))
        THEN RAISE '\(complaint)'; END IF;
        END $$;
        """
    private static let complaint = "another user created or changed \(table), so no row was written"

    /// Nobody adds a trigger between the check and the end of the transaction, whose time is measured.
    static func statements(_ id: String) -> String {
        """
        \\set SHOW_CONTEXT never
        SET client_min_messages = warning;
        SET statement_timeout = '10s';
        \(SuperuserSQL.session)
        CREATE SCHEMA IF NOT EXISTS matriarch;
        \(check)
        CREATE TABLE IF NOT EXISTS \(table) (id text, at timestamptz DEFAULT now());
        BEGIN;
        LOCK TABLE \(table) IN ROW EXCLUSIVE MODE;
        \(check)
        DELETE FROM \(table) WHERE at < now() - interval '1 hour';
        INSERT INTO \(table) (id) VALUES ('\(plain(id))');
        \\timing on
        COMMIT;

        """
    }

    static func counting(_ id: String) -> String {
        "\(check) SELECT count(*) FROM \(table) WHERE id = '\(plain(id))'"
    }

    private static func plain(_ id: String) -> String { id.filter { $0.isLetter || $0.isNumber } }

    /// What to do where a row was not written, by what psql said.
    package static func remedy(_ said: String, at node: NodeName) -> String {
        [
            (
                complaint,
                "inspect the table; to have it recreated, drop its schema: matriarch psql"
                    + " --database postgres -- -c 'DROP SCHEMA matriarch CASCADE'"
            ),
            ("password authentication failed", passwordAgain(for: "postgres")),
            ("no pg_hba.conf entry", "add the rule: host all all samenet scram-sha-256"),
        ].first { said.holds($0.0) }?.1
            ?? "the port may be closed; see matriarch logs haproxy@\(node)"
    }

    static func passwordAgain(for user: String) -> String {
        "reset the password of \(user) to the value of the manifest's secret: run"
            + " matriarch psql, then \\password \(user)"
    }

    /// Through a way in, by a member's own client and password. Answers with how long the commit took.
    package static func write(
        _ id: String, through host: String, port: UInt16, from container: String
    ) throws(UnquotableText) -> Command {
        let word = try ShellWord.quote(container)
        let trusted = CertificateFile.ofMembers.inside
        let client = """
            [ ! -s \(trusted) ] || export PGSSLMODE=verify-ca PGSSLROOTCERT=\(trusted)
            PGPASSWORD=$PGPASSWORD_SUPERUSER PGCONNECT_TIMEOUT=5 PGAPPNAME=matriarch \
            PGOPTIONS=\(Command.ownNames) exec psql -X -q -w \
            -v ON_ERROR_STOP=1 -h "$1" -p "$2" -U postgres -d postgres
            """
        return Command(
            "write a row through \(host)",
            preluded: """
                docker exec -i \(word) sh -c \(ShellWord.quoted(client)) sh \
                \(try ShellWord.quote(host)) \(port)

                """,
            input: .plain(statements(id)), limit: .seconds(20))
    }

    /// `Time: 1.234 ms (…)`
    package static func milliseconds(in output: [UInt8]) -> Double? {
        let words = String(decoding: output, as: UTF8.self).split { " \n".contains($0) }
        guard let place = words.lastIndex(of: "Time:"), words.count > place + 1 else { return nil }
        return Double(words[place + 1])
    }

    /// How many of the rows a member has, once it has all of them, or after five seconds.
    package static func count(
        _ id: String, of expected: Int, in container: String, on node: NodeName
    ) -> Question<Int> {
        let client = """
            for turn in 1 2 3 4 5 6 7 8 9 10; do
                count=$(psql -X -q -w -A -t -v ON_ERROR_STOP=1 -v SHOW_CONTEXT=never \
                    -U postgres -d postgres -c "$1")
                [ "$count" != "$2" ] || break
                sleep 0.5
            done
            [ -n "$count" ] && echo "$count"
            """
        return Question(on: node, within: .seconds(20), read: { try number($0) }) {
            """
            docker exec -e PGAPPNAME=matriarch -e PGOPTIONS=\(Command.ownNames) \
            \(try ShellWord.quote(container)) sh -c \(ShellWord.quoted(client)) sh \
            \(ShellWord.quoted(counting(id))) \(expected)

            """
        }
    }

    private static func number(_ output: [UInt8]) throws(AnswerProblem) -> Int {
        guard let number = Int(String(decoding: output, as: UTF8.self).filter(\.isNumber)) else {
            throw AnswerProblem(asked: "psql", saw: output, expected: "a number")
        }
        return number
    }
}
