import LibYAML

/// What only one may have of all clusters that are read together: a name, and on each server the ports
/// and the project.
package struct Claims: Hashable, Sendable {
    enum Subject: Hashable, Sendable {
        case cluster(ClusterName)
        /// By its name or by its directory.
        case project(String, Server)
        case port(UInt16, Server)
    }

    /// A server as SSH finds it: behind another jump host an address is another server's.
    struct Server: Hashable, Sendable {
        var address: String
        var port: UInt16?
        var jump: String?
    }

    struct Claim: Hashable, Sendable {
        var cluster: ClusterName
        /// Empty: it is about the whole cluster.
        var node: NodeName = ""
        /// What the manifest calls it.
        var owner: String
        var file: String
        var mark: YAMLMark
        /// Two may have one port at two addresses.
        var mapping: PortMapping?

        /// Where it is, for a message about `file`.
        func place(from file: String) -> String {
            let own = mark.file ?? self.file
            return own == file ? "\(mark)" : "\(own):\(mark)"
        }
    }

    private var held: [Subject: [Claim]] = [:]

    package init() {}

    /// - Returns: who has it already.
    mutating func take(_ subject: Subject, for claim: Claim) -> Claim? {
        let other = held[subject]?.first { $0.excludes(claim) }
        held[subject, default: []].append(claim)
        return other
    }
}

extension Claims.Claim {
    fileprivate func excludes(_ other: Self) -> Bool {
        // Two nodes of a cluster that are one server are a mistake of their own.
        if cluster == other.cluster, node != other.node { return false }
        guard let mapping, let wanted = other.mapping else { return true }
        guard mapping.transport == wanted.transport else { return false }
        guard let one = mapping.hostAddress, let two = wanted.hostAddress else { return true }
        return (one.canonicalAddress ?? one) == (two.canonicalAddress ?? two)
            || [one, two].contains(where: \.isUnspecifiedAddress)
    }
}
