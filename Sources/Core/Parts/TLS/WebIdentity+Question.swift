extension WebIdentity {
    /// The same trust without a client certificate, for HAProxy.
    var anonymous: WebIdentity { WebIdentity(authorities: authorities) }

    /// Reads a server's identity ahead of its probe. The question fails on a server without certificates.
    static func question(on node: NodeName, _ project: Project) -> Question<WebIdentity> {
        Question(on: node, within: .seconds(5)) { output in
            let texts = output.prefix(1 << 17).split(separator: 0, omittingEmptySubsequences: false)
                .map {
                    String(decoding: $0, as: UTF8.self)
                }
            guard !texts[0].isEmpty else { throw MissingFact("\(node) has no CA certificate") }
            return WebIdentity(
                authorities: texts[0],
                client: texts.dropFirst().first { !$0.isEmpty }.map(Secret.init))
        } script: {
            """
            cd \(try ShellWord.quote(project.directory))
            cat \(CertificateFile.authorities.path)
            printf '\\0'
            [ ! -r \(CertificateFile.client.path) ] || exec cat \(CertificateFile.client.path)

            """
        }
    }
}
