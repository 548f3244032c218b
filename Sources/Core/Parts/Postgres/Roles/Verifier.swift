import FoundationEssentials
import LibCrypto

/// What Postgres keeps in place of a password (SCRAM-SHA-256, RFC 7677). It is made here, as `\password` does
/// it: whoever watches statements on the server never sees the text.
enum Verifier {
    /// The same password gives the same one, so that sessions of a pooler go on when it is set again.
    /// - Returns: `nil` where clients may write its characters in another way first (SASLprep).
    static func of(_ password: Secret, for role: String, in cluster: ClusterName) -> Secret? {
        guard canBeMade(of: password) else { return nil }
        let salt = Array(Digest.sha256("\(role) of \(cluster)".utf8).prefix(16))
        return of(password, salt: salt)
    }

    static func of(_ password: Secret, salt: [UInt8], rounds: Int = 4096) -> Secret {
        let key = Digest.pbkdf2(password.reveal().utf8, salt: salt, rounds: numericCast(rounds))
        let stored = Digest.sha256(Digest.hmacSHA256(key: key, message: "Client Key".utf8))
        let server = Digest.hmacSHA256(key: key, message: "Server Key".utf8)
        let texts = [salt, stored, server].map { Data($0).base64EncodedString() }
        return Secret("SCRAM-SHA-256$\(rounds):\(texts[0])$\(texts[1]):\(texts[2])")
    }

    static func canBeMade(of password: Secret) -> Bool {
        password.reveal().unicodeScalars.allSatisfy { scalar in
            unchanged.contains { $0.contains(scalar.value) }
        }
    }

    /// ASCII, £ to §, the letters of Latin-1, Cyrillic ones, and €.
    private static let unchanged: [ClosedRange<UInt32>] = [
        0x01...0x7F, 0xA3...0xA7, 0xC0...0xFF, 0x410...0x44F, 0x20AC...0x20AC,
    ]

    /// Gives a role its password. The server itself sees to one that has no verifier.
    static func statement(_ password: Secret, for role: String, in cluster: ClusterName) -> String {
        let sent = of(password, for: role, in: cluster) ?? password
        return "ALTER ROLE \(DatabaseText.identifier(role)) PASSWORD"
            + " \(DatabaseText.literal(sent.reveal()));\n"
    }
}

/// Tells whether a role still has its secret as its password, in a thousandth of a verifier's time. Without the
/// superuser's secret nobody can try passwords against a mark.
struct PasswordMarks {
    private let key: [UInt8]
    private let secrets: Secrets

    /// `nil`: the plan is made without secrets.
    init?(_ blueprint: Blueprint) { self.init(blueprint.topology.desired, blueprint.secrets) }

    init?(_ desired: Desired, _ secrets: Secrets?) {
        guard let secrets,
            let superuser = secrets[desired.postgres.superuserSecret]
        else { return nil }
        self.secrets = secrets
        key = Digest.scrypt(
            superuser.reveal().utf8, salt: "the roles of \(desired.identity)".utf8, cost: 2048)
    }

    func mark(of name: String, _ role: Catalog.Role) -> String? {
        role.password.flatMap { secrets[$0] }.map {
            Digest.hmacSHA256(key: key, message: "\(name):\($0.reveal())".utf8).prefix(16)
                .hexadecimal
        }
    }
}
