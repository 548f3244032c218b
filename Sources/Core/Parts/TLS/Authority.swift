import LibCrypto

/// Who signs a cluster's certificates, with its key.
package struct Authority: Sendable {
    private let key: PrivateKey
    private let name: String
    /// Of an authority of one's own: its certificate, then those above it.
    private let chain: [X509Certificate]
    /// Whether the CA's key is derived from a secret that is obviously not random.
    private(set) var hasWeakSecret = false

    static let weakSecret =
        "the secret \(TLS.secret) is easy to guess: it is repetitive, is an ascending"
        + " sequence or has too few distinct characters"

    /// Of its key: its certificate may be made anew, and all that it has signed stays valid.
    var identifier: String { key.identifier }

    /// Why it can't sign, as a sentence for people.
    package struct Problem: Error, Equatable, CustomStringConvertible {
        package var description: String
    }

    /// `nil`: the cluster has no TLS, or a secret is not at hand.
    package init?(of desired: Desired, _ secrets: Secrets?) throws(Problem) {
        name = "Matriarch authority of \(desired.identity)"
        switch desired.tls?.source {
        case nil: return nil
        case .managed:
            guard let secret = secrets?[TLS.secret] else { return nil }
            key = try Self.key(from: secret, of: desired, beside: secrets)
            chain = []
            hasWeakSecret = Self.isPatterned(Array(secret.reveal().utf8))
        case .own(let path, let name):
            guard let secret = secrets?[name], let text = secrets?[TLS.certificateSecret]
            else { return nil }
            guard let key = PrivateKey(pem: secret.reveal()), key.isOfUsualKind else {
                throw Problem(
                    description:
                        "the secret \(name) is not a usable CA key; expected an RSA or ECDSA private"
                        + " key in PEM format, without a passphrase")
            }
            let copies = secrets?.values.filter {
                $0.key != name && $0.value.reveal().holds("PRIVATE KEY")
                    && PrivateKey(pem: $0.value.reveal())?.identifier == key.identifier
            }
            if let copy = copies?.keys.min() {
                throw Problem(
                    description:
                        "the secret \(copy) contains the CA's private key \(name), which must never"
                        + " reach a server; expected an unrelated value")
            }
            self.key = key
            chain = X509Certificate.all(in: text.reveal())
            if let fault = Self.fault(of: chain, key, name) ?? refusal {
                throw Problem(description: "\(path) \(fault)")
            }
        }
    }

    /// Everybody who gets a certificate can try guesses of the secret, so it has to be long.
    private static func key(
        from secret: Secret, of desired: Desired, beside secrets: Secrets?
    ) throws(Problem) -> PrivateKey {
        let advice = "expected a long, unique secret, such as from openssl rand -hex 24"
        if let same = secrets?.values.filter({ $0.key != TLS.secret && $0.value == secret }).keys
            .min()
        {
            throw Problem(
                description:
                    "the secret \(TLS.secret) has the same value as \(same), which is sent to the"
                    + " servers; \(advice)")
        }
        let copies = secrets?.values.filter {
            $0.key != TLS.secret && $0.value.reveal().holds(secret.reveal())
        }
        if secret.reveal().utf8.count >= 32, let copy = copies?.keys.min() {
            throw Problem(
                description:
                    "the secret \(copy) contains the secret \(TLS.secret), which must never reach a"
                    + " server; expected an unrelated value")
        }
        let seed = Digest.scrypt(
            secret.reveal().utf8, salt: "authority of \(desired.identity)".utf8, cost: 2048)
        guard secret.reveal().utf8.count >= 32, let key = PrivateKey(seed: seed) else {
            throw Problem(
                description: "the secret \(TLS.secret) is shorter than 32 bytes; \(advice)")
        }
        return key
    }

    /// Whether a secret has an obvious pattern, since randomness itself cannot be measured. Fewer than one in a
    /// million random secrets of 32 to 64 hexadecimal digits is a false positive.
    static func isPatterned(_ bytes: [UInt8]) -> Bool {
        let windows = bytes.indices.dropLast(7).map { bytes[$0..<$0 + 8] }
        let ascending = zip(bytes, bytes.dropFirst()).count { $0 &+ 1 == $1 }
        return Set(bytes).count < 8 || Set(windows).count < windows.count
            || ascending * 3 > bytes.count * 2
    }

    private static func fault(
        of chain: [X509Certificate], _ key: PrivateKey, _ secret: SecretName
    ) -> String? {
        guard let own = chain.first, let root = chain.last else {
            return "contains no certificate; expected the CA's certificate in PEM format"
        }
        if own.keyIdentifier != key.identifier {
            return
                "does not start with a certificate that matches the private key \(secret); expected a"
                + " certificate and a key that belong to the same CA"
        }
        if !own.isAuthority {
            return "is not a CA certificate; expected a certificate with basicConstraints CA:TRUE"
        }
        let isWhole = zip(chain, chain.dropFirst() + [root]).allSatisfy { $0.isSigned(by: $1) }
        return isWhole
            ? nil
            : "has an incomplete certificate chain; expected every issuer certificate up to"
                + " the root"
    }

    /// By a trial of both kinds. Patroni checks strictly since Python 3.13, and would not find etcd any more.
    private var refusal: String? {
        [[], ["localhost", "127.0.0.1"]].lazy.compactMap { names -> String? in
            let text = try? issue(to: "trial", names: names, life: Self.managedLife, chain: chain)
            guard let made = X509Certificate.all(in: text?.reveal() ?? "").first else {
                return "it has no subjectKeyIdentifier, so it cannot sign certificates"
            }
            return made.refusal(below: chain, asServer: !names.isEmpty)
        }.first.map {
            "would be rejected by the members (\($0)); expected a CA that can sign server"
                + " and client certificates for any name, with critical basicConstraints and"
                + " keyUsage keyCertSign"
        }
    }

    /// From 2020 to 2099.
    static let managedLife: ClosedRange<Int64> = 1_577_836_800...4_102_444_799

    /// Until when it can sign; `nil`: for good.
    var ends: Int64? { chain.compactMap(\.ends).min() }

    /// Its certificate and those above it.
    /// - Parameter known: a managed one's certificate stays as a server has it.
    func certificates(among known: [X509Certificate] = []) throws(Problem) -> [X509Certificate] {
        guard chain.isEmpty else { return chain }
        if let kept = known.first(where: { $0.keyIdentifier == identifier && $0.isSigned(by: $0) })
        {
            return [kept]
        }
        let content = X509Certificate.Content(
            name: name, life: Self.managedLife,
            extensions: [
                "basicConstraints": "critical,CA:TRUE,pathlen:0",
                "keyUsage": "critical,keyCertSign,cRLSign", "subjectKeyIdentifier": "hash",
            ])
        return [try sign(content, for: key, by: nil)]
    }

    /// A certificate, those between it and the root, and its new key.
    /// - Parameter names: of a server. Without any it is a client's.
    func issue(
        to holder: String, names: [String], life: ClosedRange<Int64>, chain: [X509Certificate]
    ) throws(Problem) -> Secret {
        guard let key = (try? randomBytes(32)).flatMap(PrivateKey.init(seed:)) else {
            throw Problem(
                description: "could not read random bytes on this machine to generate a key")
        }
        var listed = names.map { ($0.isAddressLiteral ? "IP:" : "DNS:") + $0 }
        // libpq before 15 compares only DNS names. The name constraints of a user's CA would reject these entries.
        if self.chain.isEmpty {
            listed += names.filter { $0.isAddressLiteral && !$0.holds(":") }.map { "DNS:" + $0 }
        }
        let content = X509Certificate.Content(
            name: holder, life: life,
            extensions: names.isEmpty
                ? [
                    "keyUsage": "critical,digitalSignature", "extendedKeyUsage": "clientAuth",
                    "authorityKeyIdentifier": "keyid",
                ]
                : [
                    "keyUsage": "critical,digitalSignature", "extendedKeyUsage": "serverAuth",
                    "authorityKeyIdentifier": "keyid",
                    "subjectAltName": listed.joined(separator: ","),
                ])
        let all = [try sign(content, for: key, by: chain.first)] + chain.dropLast()
        return Secret(all.map(\.pem).joined() + key.pem)
    }

    private func sign(
        _ content: X509Certificate.Content, for other: PrivateKey, by issuer: X509Certificate?
    ) throws(Problem) -> X509Certificate {
        guard let made = X509Certificate(content, for: other, issuer: issuer, signer: key) else {
            throw Problem(
                description: "libcrypto could not create the certificate for \(content.name)")
        }
        return made
    }
}

extension [X509Certificate] {
    /// The first certificate of each key.
    func pem(and others: [X509Certificate]) -> String {
        var keys: Set<String> = []
        return (self + others).filter { keys.insert($0.keyIdentifier).inserted }.map(\.pem).joined()
    }
}
