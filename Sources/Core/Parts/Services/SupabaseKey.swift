import LibCrypto

/// Supabase's two API keys. Each is a JSON Web Token (JWT) for a database role, signed with the secret `jwt`.
package enum SupabaseKey: String, CaseIterable, Sendable {
    case anon
    case serviceRole = "service_role"

    /// The secret that signs both keys.
    package static let signingSecret: SecretName = "jwt"
    private static let lifetime = Duration.days(3650)
    /// How long before its expiry a key is reported.
    private static let notice = Duration.days(90)

    /// The secret that holds this key.
    package var secret: SecretName { self == .anon ? "anon-key" : "service-role-key" }

    /// Issues the key.
    /// - Parameter now: seconds since 1970.
    package func signed(with secret: Secret, at now: Int64) -> Secret {
        let header = JSONValue.object(["alg": .string("HS256"), "typ": .string("JWT")])
        let claims = JSONValue.object([
            "role": .string(rawValue), "iss": .string("supabase"), "iat": .int(now),
            "exp": .int(now + Self.lifetime.wholeSeconds),
        ])
        let text = [header, claims].map { Self.encode($0.canonicalText.utf8) }
            .joined(separator: ".")
        return Secret("\(text).\(Self.signature(of: text, by: secret))")
    }

    /// One sentence for each key that the services reject or will soon reject. Keys without a value are skipped.
    package static func warnings(about secrets: Secrets, at now: Int64) -> [SecretName: String] {
        allCases.reduce(into: [:]) { warnings, key in
            guard let value = secrets[key.secret],
                let fault = key.fault(of: value, signedBy: secrets[signingSecret], at: now)
            else { return }
            warnings[key.secret] =
                "the secret \(key.secret) \(fault); to issue a new key, remove the old value and run"
                + " matriarch secrets"
        }
    }

    private func fault(of value: Secret, signedBy secret: Secret?, at now: Int64) -> String? {
        let parts = value.reveal().split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, let header = Self.decode(parts[0]),
            let claims = Self.decode(parts[1])
        else { return "is not a JSON Web Token" }
        // Keys with another algorithm are signed by a private key that Matriarch does not know.
        if let secret, header["alg"]?.string == "HS256",
            parts[2] != Self.signature(of: "\(parts[0]).\(parts[1])", by: secret)
        {
            return "was not signed with the secret \(Self.signingSecret)"
        }
        guard claims["role"]?.string == rawValue else {
            return "is not a key for the role \(rawValue)"
        }
        guard case .int(let end)? = claims["exp"], end < now + Self.notice.wholeSeconds else {
            return nil
        }
        return "\(end > now ? "expires" : "expired") at \(Moments.text(of: max(0, end)))"
    }

    private static func signature(of text: String, by secret: Secret) -> String {
        encode(Digest.hmacSHA256(key: secret.reveal().utf8, message: text.utf8))
    }

    /// The URL-safe base64 of RFC 7515.
    private static func encode(_ bytes: some Sequence<UInt8>) -> String {
        Base64.encode(bytes, padded: false).replacing("+", with: "-").replacing("/", with: "_")
    }

    private static func decode(_ part: Substring) -> JSONValue? {
        let padding = String(repeating: "=", count: (4 - part.utf8.count % 4) % 4)
        let text = String(part).replacing("-", with: "+").replacing("_", with: "/") + padding
        return Base64.decode(text.utf8).flatMap { try? JSONText.value(of: $0) }
    }
}
