import LibCrypto

/// A file with certificates in the project's directory. A key lies in one file with its certificate, so that one
/// rename replaces both.
struct CertificateFile: Hashable, Sendable {
    enum Content {
        /// What a server's certificate is checked against.
        case authorities
        /// The same without those above them: etcd lets in whoever has a certificate of one of these.
        case signers
        case server
        case client
    }

    /// Whose folder it is in.
    enum Holder: String, CaseIterable {
        /// All containers, and people.
        case everybody = "trust"
        /// Of Postgres and etcd.
        case members = "tls"
        case haproxy, pooler, monitoring
    }

    var holder: Holder
    var name: String
    var content: Content

    var path: String { "\(holder.rawValue)/\(name)" }
    var hasKey: Bool { content == .server || content == .client }

    /// Where containers see it.
    var inside: String { "\(holder.folder)/\(name)" }

    static let authorities = Self(holder: .everybody, name: "authority.crt", content: .authorities)
    static let signers = Self(holder: .everybody, name: "signers.crt", content: .signers)
    /// There once every member has its certificate. libpq checks the leader's from then on.
    static let ofMembers = Self(holder: .everybody, name: "members.crt", content: .authorities)
    static let server = Self(holder: .members, name: "server.pem", content: .server)
    static let client = Self(holder: .members, name: "client.pem", content: .client)

    static func server(of holder: Holder) -> Self {
        Self(holder: holder, name: server.name, content: .server)
    }
    static func authorities(of holder: Holder) -> Self {
        Self(holder: holder, name: authorities.name, content: .authorities)
    }

    static let all =
        [authorities, signers, ofMembers, server, client]
        + [Holder.haproxy, .pooler, .monitoring].flatMap { [server(of: $0), authorities(of: $0)] }

    /// In the folder that only root enters, where those with keys are moved to.
    static let enclosure = "root-only/certificates.txt"
}

extension CertificateFile.Holder {
    /// In its containers.
    var folder: String {
        switch self {
        case .everybody, .members: "/etc/\(rawValue)"
        case .haproxy: HAProxy.folder
        case .pooler: PoolerText.folder
        case .monitoring: Monitoring.folder
        }
    }

    var mount: VolumeMount {
        VolumeMount(source: .path(rawValue), target: folder, isReadOnly: true)
    }
}

extension Topology {
    /// What a server needs.
    func certificateFiles(on node: NodeName) -> [CertificateFile] {
        let hasMembers =
            members.contains { $0.node == node }
            || desired.etcd.members.contains { $0.node == node }
        return CertificateFile.all.filter { file in
            switch file.holder {
            case .everybody: true
            case .members: hasMembers
            case .haproxy: desired.haproxy?.nodes.contains(node) == true
            case .pooler: desired.pooler?.nodes.contains(node) == true
            case .monitoring: desired.monitoring?.nodes(in: desired).contains(node) == true
            }
        }
    }

    /// Whether a container that exists on a server reads this certificate file.
    func uses(_ path: String, on node: NodeName) -> Bool {
        CertificateFile.all.contains {
            $0.path == path && encryption.users[node]?.values.contains($0.holder) == true
        }
    }

    /// What its certificate has to be for. Clients come to a member through any way in.
    func certificateNames(on node: NodeName) -> [String] {
        let own = desired.node(node).map { [$0.address, $0.advertisedAddress] } ?? []
        let ways = desired.namesOfWaysIn + (desired.otherSite?.namesOfWaysIn ?? [])
        return Set(TLS.builtInNames + own + ways + memberHostNames).sorted()
    }

    /// The part of a server's `names` that belongs in one of its files. HAProxy and PgBouncer are the most exposed
    /// programs, so their certificates do not contain another server's address.
    func certificateNames(
        in file: CertificateFile, on node: NodeName, among names: [String]
    ) -> [String] {
        guard file.content == .server else { return [] }
        guard file.holder != .members else { return names }
        func addresses(_ nodes: [Node]) -> [String] {
            nodes.flatMap { [$0.address, $0.advertisedAddress] }
        }
        let own =
            addresses(desired.nodes.filter { $0.name == node }) + TLS.builtInNames
            + (desired.tls?.names ?? []) + [desired.dnsName].compactMap(\.self)
        let others = Set(
            (addresses(desired.nodesOfAllSites) + memberHostNames).map(\.asCertificateName)
        )
        .subtracting(own.map(\.asCertificateName))
        return names.filter { !others.contains($0.asCertificateName) }
    }

    /// On a single server, the members of PostgreSQL and etcd reach each other by their services' names.
    private var memberHostNames: [String] {
        guard desired.usesServiceNames else { return [] }
        return (members.map(\.composeService) + desired.etcd.members.map(\.composeService))
            .map(\.rawValue)
    }

    var nodesWithContainers: Set<NodeName> {
        Set(desired.containers(of: members).map(\.address.node))
    }
}

/// What the certificates on a server say. None of it is secret, so a saved observation has it.
package struct HeldCertificates: Equatable, Sendable, Codable {
    struct Own: Equatable, Sendable, Codable {
        /// In seconds since the epoch.
        var begins: Int64
        var ends: Int64
        var names: [String]
        /// The key of the authority that has signed it; `nil`: none that the server trusts.
        var signer: String?
    }

    /// By their paths. One that is damaged, or whose key is another, is missing here.
    var own: [String: Own] = [:]
    /// The keys of the authorities in each file.
    var trusted: [String: [String]] = [:]

    /// When the certificate of the newest authority ends, or one above it; `nil`: it is a managed one.
    var authorityEnds: Int64?

    /// Those that may sign for the cluster.
    var signers: [String] { trusted[CertificateFile.signers.path] ?? [] }
    /// Of the one that ends first.
    var ends: Int64? { own.values.map(\.ends).min() }
}

extension HeldCertificates {
    /// `nil`: it has no such file.
    init?(on node: ObservedNode) {
        let files = CertificateFile.all.filter { node.files[$0.path] != nil }
        guard files.contains(where: { node.files[$0.path]?.isSigned == true }) else { return nil }
        let authorities = node.certificates(in: .signers) + node.certificates(in: .authorities)
        let chain = node.certificates(in: .authorities)
        let root = chain.firstIndex { $0.isSigned(by: $0) } ?? chain.count
        authorityEnds = chain.prefix(root + 1).compactMap(\.ends).min().flatMap {
            $0 == Authority.managedLife.upperBound ? nil : $0
        }
        for file in files {
            let all = node.certificates(in: file)
            guard file.hasKey else {
                trusted[file.path] = all.map(\.keyIdentifier)
                continue
            }
            guard let first = all.first, let begins = first.begins, let ends = first.ends,
                node.text(of: file).flatMap(PrivateKey.init(pem:))?.identifier
                    == first.keyIdentifier
            else { continue }
            own[file.path] = Own(
                begins: begins, ends: ends, names: first.names,
                signer: authorities.first(where: first.isSigned)?.keyIdentifier)
        }
    }
}

extension ObservedNode {
    func text(of file: CertificateFile) -> String? { files[file.path]?.content.reveal() }

    func certificates(in file: CertificateFile) -> [X509Certificate] {
        X509Certificate.all(in: text(of: file) ?? "")
    }

    /// Whether an apply was interrupted after writing new certificates but before all containers loaded them.
    var hasUnloadedCertificates: Bool { files[LoadMark.note.of(TLS.service).path] != nil }

    /// How its parts are asked over TLS. No secret of the manifest is needed for that.
    var webIdentity: WebIdentity {
        WebIdentity(authorities: text(of: .authorities), client: text(of: .client).map(Secret.init))
    }

    /// `nil`: it speaks plain HTTP.
    func webIdentity(for container: ObservedContainer) -> WebIdentity? {
        guard container.service == HAProxy.service else {
            return container.hasCertificates ? webIdentity : nil
        }
        let text = files[HAProxy.configurationPath]?.content.reveal() ?? ""
        return text.holds(CertificateFile.server(of: .haproxy).inside)
            ? webIdentity.anonymous : nil
    }
}

extension ObservedContainer {
    /// Of every container that was made with them.
    static let certificatesLabel = "matriarch.tls"
    var hasCertificates: Bool { labels[Self.certificatesLabel] != nil }
}

extension Desired {
    /// The addresses and host names by which clients reach the database at this site.
    fileprivate var namesOfWaysIn: [String] {
        let ways = components.withContainers.filter { type(of: $0).isWayIn }
        let servers = nodes.filter { server in ways.contains { $0.nodes.contains(server.name) } }
        return servers.flatMap { [$0.address, $0.advertisedAddress] } + (tls?.names ?? [])
            + [dnsName].compactMap(\.self)
    }
}
