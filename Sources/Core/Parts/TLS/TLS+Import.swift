/// Reconstructs the `tls` block for `import` from the servers' containers and certificates.
extension TLS {
    package static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field? {
        guard draft.hasCertificates else {
            return .init(
                declining: .tls,
                "The cluster has no certificates from Matriarch. See docs/operate/tls.md.")
        }
        draft.note(
            "the CA's secret is not stored on the servers. Set \(secret.variable) to its"
                + " value, or configure your own CA under tls.ca again", at: [service.rawValue])
        let isRequired = draft.members.values.allSatisfy {
            $0.container.variable(PlainConnections.variable)?.matches("") == true
        }
        var line: [ManifestTree.Field] = [.init("ca", "managed")]
        if isRequired { line.append(.init("clients", "require")) }
        let names = draft.certificateNames
        if !names.isEmpty { line.append(.init(key: "names", value: .words(names))) }
        if let lifetime = draft.certificateLifetime { line.append(.init("lifetime", lifetime)) }
        return .init(service.rawValue, line: line)
    }
}

extension ManifestDraft {
    fileprivate var hasCertificates: Bool {
        members.values.contains { $0.container.hasCertificates }
    }

    /// The secrets that the manifest needs but that cannot be read from any server.
    var unknownSecrets: [SecretName] {
        (hasCertificates ? [TLS.secret] : []) + unknownMonitoringSecrets
    }

    /// One trusted server certificate from each server that has one.
    private var serverCertificates: [HeldCertificates.Own] {
        observed.nodes.values.compactMap { node in
            node.value?.certificates?.own.sorted { $0.key < $1.key }.map(\.value)
                .first { $0.signer != nil && !$0.names.isEmpty }
        }
    }

    /// The names that appear in the certificates of a majority of the servers (S14), excluding the names that are
    /// added automatically.
    fileprivate var certificateNames: [String] {
        var implied = TLS.builtInNames + known.nodes.flatMap { [$0.address, $0.advertisedAddress] }
        if known.isSingleNode {
            implied += (Array(members.values) + etcd.values).map(\.container.service.rawValue)
        }
        let skipped = Set(implied.map(\.asCertificateName))
        let held = serverCertificates.map { Set($0.names.map { $0.lowercased() }) }
        return Set(held.joined()).filter { name in
            !skipped.contains(name.asCertificateName)
                && held.count { $0.contains(name) } * 2 > held.count
        }.sorted()
    }

    /// The median lifetime, in manifest syntax, or `nil` if the default applies.
    fileprivate var certificateLifetime: String? {
        let lives = serverCertificates.map(\.life).sorted()
        guard !lives.isEmpty else { return nil }
        let life = lives[lives.count / 2]
        guard (60...TLS.longestLife.wholeSeconds).contains(life),
            life != TLS.defaultLife.wholeSeconds
        else { return nil }
        if life.isMultiple(of: 365 * 86_400) { return plural(Int(life / (365 * 86_400)), "year") }
        if life.isMultiple(of: 86_400) { return plural(Int(life / 86_400), "day") }
        return life.isMultiple(of: 3600) ? "\(life / 3600)h" : "\(life / 60)m"
    }
}
