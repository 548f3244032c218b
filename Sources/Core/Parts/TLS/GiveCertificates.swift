import LibCrypto

/// Writes certificates on a server, and has them read by all that runs there. Nothing restarts.
///
/// Keys are made when it acts, so no plan has one.
struct GiveCertificates: Action.Task {
    enum Verb: String {
        /// New ones of its own, and the authorities.
        case issue = "issue-certificates"
        /// The authorities alone.
        case trust = "trust-authority"
        /// The same, for replicas as well.
        case checkMembers = "check-members"
    }

    /// Patroni reads its files between two turns of its loop, and a server may have several.
    static let limit = Duration.seconds(300)

    var verb: Verb
    var node: NodeName
    /// Its key, for a review; `nil`: the plan is made without secrets.
    var authority: String?
    /// The names and lifetime of the new certificates, or `nil` if this step issues none.
    var terms: CertificateTerms?
    /// The server has none yet.
    var isFirst = false
    /// Those whose Patroni closes its port for a moment by this.
    var members: [MemberName] = []
    /// Servers with an HAProxy that would take this for a failure.
    var proxies: [NodeName] = []
    /// Whether the CA, names and lifetime stay the same, so that no manifest change is applied to the server.
    package var isRenewal = false

    var json: JSONValue {
        .term(
            "tls", verb: verb.rawValue.replacing("-", with: "_"), node: node,
            [
                "authority": authority.map { .string($0) },
                "names": terms.map { .array($0.names.map { .string($0) }) },
                "lifetime_seconds": terms.map { .int($0.lifetime.wholeSeconds) },
                "is_renewal": isRenewal ? .bool(true) : nil,
            ])
    }

    func traits(in topology: Topology) -> Traits {
        let words =
            switch verb {
            case .issue: isRenewal ? "renew" : "issue"
            case .trust: "trust the CA"
            case .checkMembers: "verify the leader's certificate from now on"
            }
        let detail = terms.map {
            "valid for \($0.lifetime.inWords), names: \($0.names.joined(separator: ", "))"
        }
        return Traits(
            reads: [.node(node)],
            words: Words(isFirst ? .add : .change, "certificates", on: node, words, detail: detail))
    }

    /// Keys belong to the users of containers.
    private static let needsRoot = """
        [ "$(id -u)" = 0 ] || { echo "tls requires root privileges: set sudo: true in the node's ssh block" >&2; exit 77; }

        """

    func effects(_ facts: Facts) throws -> [Effect] {
        let containers = facts.observed.nodes[node]?.value?.containers ?? []
        let running = containers.filter { $0.state == .running }.map { ($0.service, $0.id) }
        var command = try Command.load(
            try files(facts), of: TLS.service,
            containers: Dictionary(running) { first, _ in first },
            in: facts.project)
        (command.summary, command.script.limit) = ("load the certificates", Self.limit)
        command.script.text = Self.needsRoot + command.script.text
        return [.command(command, on: node)]
    }

    func files(_ facts: Facts) throws -> [FileSpec] {
        let server = facts.observed.server(node)
        guard let shown = server.value else { throw MissingFact(server.reason ?? "") }
        guard
            let authority = try Authority(
                of: facts.topology.desired, facts.blueprint.authoritySecrets)
        else { throw MissingFact("the CA's secret was not provided") }
        let running = shown.containers.filter { $0.state == .running }
        let readers = CertificateReaders(running, facts.topology.desired)
        let wanted =
            isRenewal
            ? try renewable(by: authority, shown)
            : facts.topology.certificateFiles(on: node).filter {
                $0 != .ofMembers || verb == .checkMembers
                    || !facts.topology.encryption.lenient.contains(node)
            }
        let texts = try texts(of: wanted, by: authority, shown, facts)
        return [Self.enclosure(of: wanted)]
            + wanted.compactMap { file in texts[file].map { readers.spec(file, $0) } }
    }

    /// The files in which the server holds a certificate from this CA. A server cannot obtain a client
    /// certificate by copying its server certificate to that path (S14).
    private func renewable(
        by authority: Authority, _ shown: ObservedNode
    ) throws -> [CertificateFile] {
        let issuer = try authority.certificates(among: shown.certificates(in: .authorities)).prefix(
            1)
        let files = CertificateFile.all.filter { file in
            guard file.hasKey, shown.certificates?.own[file.path] != nil,
                let own = shown.certificates(in: file).first
            else { return false }
            return issuer.contains(where: own.isSigned)
                && own.names.isEmpty == (file.content == .client)
        }
        guard !files.isEmpty else {
            throw MissingFact(
                "there is nothing to renew, because \(node) has no certificate from the manifest's CA: run matriarch apply"
            )
        }
        return files
    }

    /// Each certificate gets a key of its own.
    private func texts(
        of files: [CertificateFile], by authority: Authority, _ shown: ObservedNode, _ facts: Facts
    ) throws -> [CertificateFile: Secret] {
        let known = shown.certificates(in: .authorities)
        let chain = try authority.certificates(among: known)
        let keepsFormer = !facts.topology.encryption.endsFormer
        let signers = keepsFormer ? shown.certificates(in: .signers) : []
        var texts: [CertificateFile: Secret] = [:]
        for file in files where !file.hasKey {
            texts[file] = Secret(
                file.content == .signers
                    ? Array(chain.prefix(1)).pem(and: signers)
                    : chain.pem(and: keepsFormer ? signers + known : []))
        }
        guard let terms else { return texts }
        let life = try life(of: terms.lifetime, by: shown.clock, facts)
        if let end = authority.ends, end < life.upperBound {
            throw MissingFact(
                "the CA certificate expires at \(Moments.text(of: end)), so a new"
                    + " server certificate would outlive it: renew the CA certificate, or shorten tls.lifetime"
            )
        }
        for file in files where file.hasKey {
            let names = facts.topology.certificateNames(in: file, on: node, among: terms.names)
            // A certificate without names would be a client certificate, which etcd admits.
            guard file.content == .client || !names.isEmpty else {
                throw MissingFact(
                    "the certificate in \(file.path) would be valid for none of \(node)'s addresses: run matriarch apply"
                )
            }
            texts[file] = try authority.issue(to: "\(node)", names: names, life: life, chain: chain)
        }
        return texts
    }

    /// The validity period of a new certificate, backdated to the slowest clock so that every server accepts it
    /// immediately. A server that reports a false time can neither obtain a certificate for the future nor backdate
    /// the other servers' certificates by more than a tenth of their lifetime (S14).
    private func life(
        of lifetime: Duration, by clock: Int64?, _ facts: Facts
    ) throws(MissingFact) -> ClosedRange<Int64> {
        let clocks = facts.observed.nodes.values.compactMap { $0.value?.clock }.sorted()
        guard let clock, (0..<1 << 37).contains(clock),
            abs(clock.distance(since: clocks[(clocks.count - 1) / 2])) < 86_400
        else {
            throw MissingFact(
                "the clock of \(node) differs from the other servers' clocks by a day or more:"
                    + " correct it, then try again"
            )
        }
        let length = lifetime.wholeSeconds
        let slowest = max(clocks[0], clock - lifetime.toleratedClockSkew)
        let begins = slowest - min(3600, length / 10)
        return begins...begins + length
    }

    private static func enclosure(of files: [CertificateFile]) -> FileSpec {
        FileSpec(
            path: CertificateFile.enclosure,
            content: ResolvedText(
                "# \(FileSpec.signature). Folders with keys are here, where only root enters.\n"),
            mode: 0o600, encloses: Set(files.filter(\.hasKey).map(\.holder.rawValue)).sorted())
    }
}
