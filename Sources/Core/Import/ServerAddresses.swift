/// The addresses at which the servers of a new cluster connect to each other.
struct ServerAddresses {
    /// The `privateAddress` of each server that needs one.
    private(set) var toDeclare: [NodeName: String] = [:]
    /// Whether the servers have no private network in common.
    private(set) var arePublic = false

    /// - Parameter hasRoot: whether TLS and the firewall can be set up, which public addresses require.
    init(of nodes: [Node], _ facts: [NodeName: ServerFacts], hasRoot: Bool)
        throws(NewManifest.NotEmpty)
    {
        let logins = nodes.reduce(into: [NodeName: String]()) { $0[$1.name] = $1.address }
        guard nodes.contains(where: { NetworkAddress($0.address) != .privateNetwork }) else {
            // Without a private address, the database would also listen on the public one.
            let addresses = facts.values.flatMap(\.addresses)
            if addresses.contains(where: { NetworkAddress($0.text) == .everyones }) {
                toDeclare = logins
            }
            return
        }
        var found = facts.privateAddresses(of: nodes)
        if found.isEmpty, nodes.count > 1 {
            for node in nodes { found[node.name] = Self.publicAddress(of: node, facts[node.name]) }
            guard found.count == nodes.count else {
                throw Self.refusal(
                    "not all of them have a public IPv4 address. Use your provider's private network, or a VPN such as WireGuard"
                )
            }
            guard hasRoot else {
                throw Self.refusal(
                    "public addresses require TLS and a firewall. Log in as root, or add --sudo")
            }
            arePublic = true
        }
        toDeclare = found.filter { logins[$0.key] != $0.value }
    }

    /// Docker can publish ports only on an address that the server itself has.
    private static func publicAddress(of node: Node, _ facts: ServerFacts?) -> String? {
        // A server without the program ip reports no addresses.
        let reported = (facts?.addresses ?? []).map(\.text)
        let own = (reported.isEmpty ? [node.address] : reported)
            .filter { NetworkAddress($0) == .everyones && !$0.holds(":") }
        return own.first { $0 == node.address } ?? own.first
    }

    private static func refusal(_ reason: String) -> NewManifest.NotEmpty {
        .init(problems: ["the servers have no private network in common, and \(reason)"])
    }
}
