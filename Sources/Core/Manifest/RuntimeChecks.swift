/// What can be judged of secrets only once their values are there. Names are told, never values.
package enum RuntimeChecks {
    /// Spilo's own passwords, which everyone knows.
    private static let publicDefaults = ["zalando", "standby", "cola", "admin", "postgres"]

    /// One sentence a secret that is missing, empty or of no use as a password; in order of names.
    package static func problems(of secrets: Secrets, for desired: Desired) -> [String] {
        let postgres = desired.postgres
        let users: [(SecretName, String)] = [
            (postgres.superuserSecret, "superuser"), (postgres.replicationSecret, "replication"),
        ]
        let restUser = [(Postgres.patroniSecret, "patroni")]
        return Set(desired.neededSecrets.keys).union(users.map(\.0)).sorted().compactMap { name in
            let role = (users + restUser).first { $0.0 == name }?.1
            return problem(of: secrets[name], for: role).map { "the secret \(name) \($0)" }
        }
    }

    /// - Parameter role: the user of Spilo whose password it is.
    private static func problem(of secret: Secret?, for role: String?) -> String? {
        guard let text = secret?.reveal() else {
            return "is not set; expected its source to provide a value"
        }
        if text.isEmpty { return "is empty; expected its source to provide a value" }
        let controls = text.unicodeScalars.filter(isControl)
        guard let role else {
            return controls.first { !["\n", "\r", "\t"].contains($0) }.map {
                "has the control character U+\(String($0.value, radix: 16, uppercase: true));"
                    + " expected plain text, which may span several lines"
            }
        }
        if !controls.isEmpty {
            return "has a line break or another control character; expected a password on one line"
        }
        if !text.utf8.allSatisfy({ $0 < 0x80 }) {
            return "contains a non-ASCII character, which prevents Patroni from starting a cluster;"
                + " expected an ASCII password for the \(role) user"
        }
        return publicDefaults.contains(text)
            ? "is one of Spilo's publicly known default passwords; expected a password of your own for the \(role) user"
            : nil
    }

    /// One sentence a secret that a service of Supabase does not work with. Their lengths are not told.
    package static func warnings(about secrets: Secrets, for desired: Desired) -> [String] {
        desired.services.flatMap { service in
            (service.kind?.keyLengths ?? [:]).compactMap { variable, lengths in
                guard case .secret(let name)? = service.environment[variable]?.segments.first,
                    service.environment[variable]?.segments.count == 1,
                    let value = secrets[name], !lengths.contains(value.reveal().utf8.count)
                else { return nil }
                let expected =
                    lengths.count == 1
                    ? "exactly \(lengths.lowerBound)" : "at least \(lengths.lowerBound)"
                return
                    "the secret \(name) has the wrong length for \(service.name): \(variable) must be"
                    + " \(expected) bytes"
            } + [unwritable(secrets, in: service)].compactMap { $0 }
        }.sorted()
    }

    /// Studio writes its password into an address as it is.
    private static func unwritable(_ secrets: Secrets, in service: Service) -> String? {
        let name: SecretName = "supabase_admin"
        guard service.kind == .studio, let value = secrets[name]?.reveal(),
            value.contains(where: { "/@#?%".contains($0) })
        else { return nil }
        return
            "\(service.name) may fail to connect to the database: the secret \(name) contains one of the characters / @"
            + " # ? %, which have a special meaning in a connection URI"
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 0x20 || scalar.value == 0x7f
    }
}
