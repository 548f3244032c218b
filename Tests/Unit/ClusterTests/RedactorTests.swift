import Foundation
import Testing

@testable import Core

@Suite("Secrets in texts of others")
struct RedactorTests {
    /// Signs that each way of writing treats in its own way.
    private static let signs = Array("ab7XZ'\"\\%$&<>/?#@:;=+ ,|`!~^*()[]{}-_.öß€😀").map(
        String.init)

    /// The same for the same number.
    private static func secret(_ seed: UInt64) -> String {
        var state = seed &* 0x9e37_79b9_7f4a_7c15 | 1
        return (0..<(8 + Int(seed % 20))).map { _ in
            state ^= state << 13
            state ^= state >> 7
            state ^= state << 17
            return signs[Int(state % UInt64(signs.count))]
        }.joined().trimmingCharacters(in: .whitespaces) + "q9"
    }

    /// As programs write a value that they were given.
    private static func writings(of value: String) throws -> [String: String] {
        func json(_ text: String, _ options: JSONEncoder.OutputFormatting = []) throws -> String {
            let encoder = JSONEncoder()
            encoder.outputFormatting = options
            return String(
                decoding: try encoder.encode([text]).dropFirst().dropLast(), as: UTF8.self)
        }
        func percent(_ kept: CharacterSet) -> String {
            value.addingPercentEncoding(withAllowedCharacters: kept) ?? value
        }
        let ascii = value.unicodeScalars.map { scalar in
            scalar.isASCII
                ? "\(scalar)"
                : String(scalar).utf16.map { "\\u" + String(format: "%04x", $0) }.joined()
        }.joined()
        let address = "postgres://app:\(percent(.alphanumerics))@db/shop"
        return [
            "as it is": value,
            "JSON": try json(value),
            "JSON without escaped slashes": try json(value, .withoutEscapingSlashes),
            "JSON within JSON": try json(json(value)),
            "JSON in ASCII": ascii.replacing("\\u", with: "\u{0}").replacing("\\", with: "\\\\")
                .replacing("\"", with: "\\\"").replacing("\u{0}", with: "\\u"),
            "an address": address,
            "an address in small letters": percent(.alphanumerics).lowercasedEscapes,
            "a user's part": percent(.urlPasswordAllowed),
            "a query": percent(.urlQueryAllowed),
            "an address in JSON": try json(address),
            "SQL": value.replacing("'", with: "''"),
            "SQL in JSON": try json(
                "alter role app password '\(value.replacing("'", with: "''"))'"),
            "CSV": value.replacing("\"", with: "\"\""),
            "a compose file": value.replacing("$", with: "$$"),
            "a shell": value.replacing("'", with: "'\\''"),
            "HTML": value.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
                .replacing(">", with: "&gt;").replacing("\"", with: "&quot;")
                .replacing("'", with: "&#39;"),
            "base64": Data(value.utf8).base64EncodedString(),
            "a login": Data("app:\(value)".utf8).base64EncodedString(),
            "a longer login": Data("admin:\(value):x".utf8).base64EncodedString(),
        ]
    }

    @Test("no known secret is shown, however a program writes it")
    func everyWriting() throws {
        for seed in 1...400 as ClosedRange<UInt64> {
            let secret = Self.secret(seed)
            let redactor = Redactor(Secrets(["a": Secret(secret), "b": Secret("an0ther-one")]))
            for (way, written) in try Self.writings(of: secret) {
                let shown = redactor.redact("could not use <\(written)> today")
                #expect(!shown.contains(written), "\(way) of secret \(seed)")
                #expect(shown.hasPrefix("could not use <") && shown.hasSuffix("> today"), "\(way)")
                #expect(shown.contains("(sensitive)"), "\(way) of secret \(seed): \(shown)")
                // What may be left is the frame that the way puts around it.
                let left = shown.replacing("(sensitive)", with: "")
                #expect(left.utf8.count < 80, "\(way) of secret \(seed): \(shown)")
            }
        }
    }

    @Test("the password of an address that is a secret is one by itself, also without its escapes")
    func parts() {
        for (secret, password) in [
            ("postgres://app:Sunny%20Harbor%2742@db:5432/shop", "Sunny Harbor'42"),
            ("host=db user=app password='Sunny \\'Harbor' dbname=shop", "Sunny 'Harbor"),
            (
                #"{"postgresql":{"authentication":{"superuser":{"password":"Sunny\"42"}}}}"#,
                "Sunny\"42"
            ),
            ("tokens:\n  first: [Sunny-Harbor-42]\n", "Sunny-Harbor-42"),
            ("tokens:\n  first: |\n    Sunny-Harbor-42\n", "Sunny-Harbor-42"),
        ] {
            let redactor = Redactor(Secrets(["a": Secret(secret)]))
            #expect(
                redactor.redact("tried \(password) twice") == "tried (sensitive) twice", "\(secret)"
            )
        }
    }

    /// Nobody told the redactor of these.
    @Test(
        "a password is known by its place",
        arguments: [
            ("postgres://app:tiger@db:5432/shop", "postgres://app:(sensitive)@db:5432/shop"),
            (
                #"{"dsn":"postgres:\/\/app:tiger@db\/shop"}"#,
                #"{"dsn":"postgres:\/\/app:(sensitive)@db\/shop"}"#
            ),
            ("redis://:tig/er?@cache/0 failed", "redis://:(sensitive)@cache/0 failed"),
            ("host=db password=tiger user=app", "host=db password=(sensitive) user=app"),
            ("host=db password='ti ger' user=app", "host=db password='(sensitive)' user=app"),
            ("GET /x?apikey=tiger&select=* 200", "GET /x?apikey=(sensitive)&select=* 200"),
            (#"{"password":"ti\"ger","user":"app"}"#, #"{"password":"(sensitive)","user":"app"}"#),
            (#"msg="{\"password\":\"tiger\"}" x"#, #"msg="{\"password\":\"(sensitive)\"}" x"#),
            ("{'db_pass': 'tiger', 'user': 'app'}", "{'db_pass': '(sensitive)', 'user': 'app'}"),
            (
                "ALTER ROLE app PASSWORD 'ti''ger' LOGIN",
                "ALTER ROLE app PASSWORD '(sensitive)' LOGIN"
            ),
            ("alter role app password $x$tiger$x$;", "alter role app password $x$(sensitive)$x$;"),
            (
                "redis-server --requirepass tiger --port 1",
                "redis-server --requirepass (sensitive) --port 1"
            ),
            ("Authorization: Bearer abc.DEF-123456", "Authorization: Bearer (sensitive)"),
            ("sent eyJhbGciOiJIUzI1NiJ9.eyJyb2xlIjoiYSJ9.c2ln to", "sent (sensitive) to"),
            (
                "insert into a values (crypt('tiger', gen_salt('bf')), extensions.digest('ti', 'x'))",
                "insert into a values (crypt('(sensitive)', gen_salt('bf')),"
                    + " extensions.digest('(sensitive)', 'x'))"
            ),
            (
                "execute x: insert into a (password, id) values ($1, $2); DETAIL: parameters: $1 = 'ti''ger',"
                    + " $2 = '7'",
                "execute x: insert into a (password, id) values ($1, $2); DETAIL: parameters:"
                    + " $1 = '(sensitive)', $2 = '(sensitive)'"
            ),
            ("PGPASSWORD=tiger psql", "PGPASSWORD=(sensitive) psql"),
            ("  password: tiger\n  user: app", "  password: (sensitive)\n  user: app"),
        ])
    func places(text: String, shown: String) {
        let redactor = Redactor(Secrets())
        #expect(redactor.redact(text) == shown)
        #expect(redactor.redact(shown) == shown, "it is not masked twice")
    }

    @Test(
        "a text without a secret stays as it is",
        arguments: [
            "FATAL: password authentication failed for user \"app\"",
            "no action. I am (postgres-1), the leader with the lock",
            "invalid token: signature is invalid",
            "token \"x\" is invalid; see http://db:8080/@scope/x",
            "connection authorized: user=app database=shop application_name=psql",
            "ERROR: duplicate key value violates unique constraint \"users_email_key\"",
            #"{"level":"info","method":"POST","path":"/token","password":null,"duration":1200}"#,
            "PASSWORD_FILE=/run/secrets/db TOKEN_LIFETIME=360000",
            "basic authentication is required",
            "https://github.com/org/repo#readme 100 % of it's \\ \"\" '' $$ && …",
            "ssh://git@host/x",
            "the password is wrong",
            "select title from film where id = $1; DETAIL: parameters: $1 = '7'",
            "id_rsa needs its passphrase: put it in the agent (ssh-add id_rsa)",
            "plan --without-secrets Shop2.yaml", "tokens: 7", "",
        ])
    func harmless(text: String) {
        for secrets in [Secrets(), Secrets(["a": Secret("Sunny-Harbor-42")])] {
            #expect(Redactor(secrets).redact(text) == text)
        }
    }

    @Test("a text of twice the length takes twice the time, whatever is in it")
    func time() {
        let secrets = (1...50).map { (SecretName("\($0)"), Secret(Self.secret($0))) }
        let redactor = Redactor(Secrets(Dictionary(uniqueKeysWithValues: secrets)))
        for piece in [
            "an ordinary line of a log\n", "://u:x", "http://a:1/", "@", "'", "\"", "\\", "\\\"",
            "%", "%2",
            "…", "…ab", "token:", "password:", "password:x ", "password='", "password=", "bearer ",
            "eyJ", "$", "password $",
            "&a",
            "''", "{\"password\":", "a.b-", "crypt(", "$1 = '", "password $1 = ",
        ] {
            func seconds(_ count: Int) -> Double {
                let text = String(repeating: piece, count: count / piece.utf8.count)
                return (0..<2).map { _ in
                    let start = Self.processorSeconds
                    _ = redactor.redact(text)
                    return Self.processorSeconds - start
                }.min() ?? 0
            }
            let (short, long) = (seconds(500), seconds(8_000))
            // 16 times as long; what grows by the square takes 256 times.
            #expect(long < max(short, 0.0005) * 80, "\(piece): \(short) s, then \(long) s")
        }
    }

    /// Of this thread: others may keep the machine busy.
    private static var processorSeconds: Double {
        var time = timespec()
        unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    }
}

extension String {
    /// `%2F` as `%2f`.
    fileprivate var lowercasedEscapes: String {
        split(separator: "%", omittingEmptySubsequences: false).enumerated().map { index, part in
            index == 0 ? String(part) : "%" + part.prefix(2).lowercased() + part.dropFirst(2)
        }.joined()
    }
}
