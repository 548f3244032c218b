/// Certificates for all that the parts say to each other, and for clients (`docs/decisions/0023`).
///
/// The authority's key stays on the machine that applies. Each server gets what its containers need.
package struct TLS: DeclaredPart {
    package static let service: ServiceName = "tls"
    package static let title = "TLS"
    package static let summary =
        "TLS certificates for all components. apply and renew replace them before they expire."
    package static let paths = CertificateFile.all.map(\.path) + [CertificateFile.enclosure]
    /// What a managed authority is made from.
    static let secret = SecretName("authority")
    static let defaultLife = Duration.days(90)
    static let longestLife = Duration.days(3650)
    /// The names that are included in every server certificate.
    static let builtInNames = [
        "localhost", "127.0.0.1", HAProxy.service.rawValue, Pooler.service.rawValue,
    ]

    var source = Source.managed
    /// Nobody connects to the database without TLS.
    var isRequired = false
    /// By which clients call the database, besides the servers' addresses.
    var names: [String] = []
    var lifetime = defaultLife

    enum Source: Hashable, Sendable {
        case managed
        /// The path of its certificate, relative to the manifest.
        case own(certificate: String, key: SecretName)
    }

    /// The certificate is no secret, but is read as one: a manifest that nobody has reviewed reads no file.
    static let certificateSecret = SecretName("tls.authority.certificate")

    package static let keys = [
        Key(
            "ca", .choice([.words(["managed"]), .object(ownAuthority)]), isRequired: true,
            "The certificate authority (CA). With managed, Matriarch derives a CA from the"
                + " secret named authority."),
        Key(
            "clients", .words(["allow", "require"]), default: "allow",
            "Whether TLS is optional (allow) or mandatory (require) for database clients. It is"
                + " always mandatory if the servers connect over public addresses."),
        Key(
            "names", .list(of: .text(.host), atLeast: 0),
            "Host names and addresses that clients use to connect to the database, in"
                + " addition to the servers' own."
        ),
        Key(
            "lifetime", .text(.lifetime), default: defaultLife.inWords,
            "How long a certificate is valid, at most 10 years. It is due for renewal after two"
                + " thirds of its lifetime."),
    ]

    private static let ownAuthority = ObjectShape(keys: [
        Key(
            "certificate",
            .object(
                ObjectShape(keys: [
                    Key(
                        "file", .text(.localPath), isRequired: true,
                        "The path of the file, relative to the manifest.")
                ])), isRequired: true,
            "The CA's certificate in PEM format, followed by its chain up to the root."),
        Key(
            "key",
            .object(
                ObjectShape(keys: [
                    Key(
                        "secret", .text(.secretName), isRequired: true,
                        "The secret that holds the value.")
                ])), isRequired: true, "The CA's private key in PEM format, without a passphrase."),
    ])

    package init(_ view: View) {
        let own = view["ca"]
        if let file = own["certificate"]["file"].text, let key = own["key"]["secret"].text {
            source = .own(certificate: file, key: SecretName(key))
        }
        isRequired = view["clients"].text == "require"
        names = view["names"].texts
        lifetime = view["lifetime"].text.flatMap(Self.lifetime(written:)) ?? lifetime
    }

    /// Parses `tls.lifetime`. A year has 365 days.
    fileprivate static func lifetime(written text: String) -> Duration? {
        if let years = text.wholeMatch(of: /([0-9]{1,2})(?:y| years?)/).flatMap({ Int64($0.1) }) {
            return .days(365 * years)
        }
        return Duration(written: text) ?? Duration(days: text)
    }

    package var secretNames: Set<SecretName> {
        if case .own(_, let key) = source { [key, Self.certificateSecret] } else { [Self.secret] }
    }

    /// The secret that is the CA's private key, or that the key is derived from.
    var keySecret: SecretName {
        if case .own(_, let key) = source { key } else { Self.secret }
    }

    package var publicFiles: [SecretName: String] {
        if case .own(let path, _) = source { [Self.certificateSecret: path] } else { [:] }
    }

    package func keeps(
        _ path: String, on node: NodeName, beside kept: Set<ServiceName>, _ topology: Topology
    ) -> Bool {
        let file = CertificateFile.all.first { $0.path == path }
        let holders = kept.compactMap { topology.encryption.users[node]?[$0] }
        guard let file, file.holder != .everybody else {
            return topology.nodesWithContainers.contains(node) || !holders.isEmpty
        }
        return topology.certificateFiles(on: node).contains(file) || holders.contains(file.holder)
    }
}

extension Desired {
    package var tls: TLS? { components[TLS.self] }

    /// The secrets that a renewal of certificates needs; empty without `tls`.
    package var secretsOfAuthority: [SecretName: SecretSource] {
        secrets.filter { tls?.secretNames.contains($0.key) == true }
    }
}

extension TextRule {
    fileprivate static let host = {
        var rule = address
        rule.hint = {
            $0.hasPortOrBrackets ? "write it without a port and without brackets" : $0.addressFault
        }
        return rule
    }()

    fileprivate static let lifetime = TextRule(
        expectation:
            "a duration such as 5 years, 90 days, 30d or 12h (at most 10 years, 999h or 999m)",
        pattern:
            "^(([1-9][0-9]{0,2}|[12][0-9]{3}|3[0-5][0-9]{2}|36[0-4][0-9]|3650)(d| days?)"
            + "|([1-9]|10)(y| years?)|[1-9][0-9]{0,2}[hm])$",
        accepts: { text in
            text.wholeMatch(of: /[1-9][0-9]{0,3}(d| days?|y| years?)|[1-9][0-9]{0,2}[hm]/) != nil
                && TLS.lifetime(written: text).map { $0 <= TLS.longestLife } == true
        })
}
