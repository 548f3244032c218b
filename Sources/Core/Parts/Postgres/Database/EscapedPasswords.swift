/// Spilo writes the passwords of its users HTML-escaped into Patroni's configuration, and so into a
/// new database: nobody can log in with the password that its owner knows.
struct EscapedPasswords: Stage {
    let draft: Draft

    /// Before the database has them, others cost nothing.
    func refuse(_ users: [ChangePasswords.User] = ChangePasswords.User.allCases) {
        for secret in secrets(of: users) {
            draft.block(
                code: .passwordUnsupportedCharacters,
                "secret \(secret)", seen: "the password contains one of the characters & < > \" '",
                expected: "a password without these characters",
                remedy:
                    "Choose another password. Spilo would HTML-escape this password before storing"
                    + " it in the database, so logins with it would fail.")
        }
    }

    /// A running cluster works with them: its members escape them alike.
    func tell() {
        for secret in secrets(of: ChangePasswords.User.allCases) {
            draft.advise(
                code: .passwordHtmlEscaped,
                "Spilo HTML-escaped the password in the secret \(secret) before storing it in"
                    + " the database. To log in, type &amp; for &, &lt; for <, &gt; for >, &quot; for"
                    + " \" and &#x27; for '")
        }
    }

    static func asStoredBySpilo(_ password: String) -> String {
        let entities: [Character: String] = [
            "&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;", "'": "&#x27;",
        ]
        return password.map { entities[$0] ?? String($0) }.joined()
    }

    private func secrets(of users: [ChangePasswords.User]) -> [SecretName] {
        let spec = situation.topology.members.first.flatMap {
            situation.blueprint.spec($0.address)
        }
        let escaped = users.filter {
            guard case .known(let password) = spec?.environment[$0.variable] else { return false }
            return password.reveal().contains { "&<>\"'".contains($0) }
        }
        return Set(escaped.map { $0.secret(of: situation.desired.postgres) }).sorted()
    }
}
