@testable package import Core
import LibCrypto

/// An authority as a company has one, with its key.
package struct OwnAuthority {
    /// Its own certificate, then those above it.
    package var pem: String
    package var key: String { privateKey.pem }
    private let privateKey: PrivateKey
    private let certificate: X509Certificate

    /// - Parameter above: `nil`: it signs itself.
    package init(
        _ name: String, below above: OwnAuthority? = nil, until end: Int64 = 4_000_000_000,
        maySign: Bool = true, usage: String = "keyCertSign"
    ) {
        let content = X509Certificate.Content(
            name: name, life: 0...end,
            extensions: [
                "basicConstraints": "critical,CA:\(maySign)", "subjectKeyIdentifier": "hash",
                "authorityKeyIdentifier": "keyid",
                usage == "keyCertSign" ? "keyUsage" : "extendedKeyUsage": usage,
            ])
        guard let key = PrivateKey(seed: Digest.sha256(name.utf8)),
            let made = X509Certificate(
                content, for: key, issuer: above?.certificate, signer: above?.privateKey ?? key)
        else { preconditionFailure("libcrypto made no certificate of \(name)") }
        (privateKey, certificate, pem) = (key, made, made.pem + (above?.pem ?? ""))
    }
}

extension Secrets {
    /// With a real key and certificate, where the manifest names an authority of its own.
    package func withAuthority(
        _ authority: @autoclosure () -> OwnAuthority = OwnAuthority("of a test"),
        for desired: Desired
    ) -> Secrets {
        guard case .own(_, let key)? = desired.tls?.source else { return self }
        let (own, values) = (authority(), values)
        return Secrets(
            values.merging([key: Secret(own.key), TLS.certificateSecret: Secret(own.pem)]) { $1 })
    }
}
