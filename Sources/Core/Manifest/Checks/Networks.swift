import LibYAML

extension Checks {
    /// Without `tls` etcd asks for no password: whoever reaches it owns the cluster, and a
    /// port that docker publishes passes ufw. So the nodes meet on a private network, or have `tls` and
    /// `firewall` (S13).
    mutating func networks() {
        guard desired.nodes.count > 1 else { return publicPorts() }
        let meeting = desired.connectedNodes
        let missing = desired.blocksMissingForPublicAddresses
        var addresses: [String: String] = [:]
        for (name, view) in root["nodes"].entries where meeting.contains(NodeName(name)) {
            let isDeclared = view["privateAddress"].isPresent
            let key = isDeclared ? "privateAddress" : "address"
            guard let address = view[key].text, TextRule.address.isMet(by: address) else {
                continue
            }
            let expected = "a privateAddress with the server's private IP address"
            let kind = NetworkAddress(address)
            if isDeclared,
                let other = addresses.updateValue(name, forKey: address.canonicalAddress ?? address)
            {
                error(
                    view[key].mark,
                    "nodes.\(name) has the same privateAddress as nodes.\(other)",
                    hint: "each node needs its own address, because the other nodes connect to it")
            }
            if kind == .name {
                error(
                    view[key].mark,
                    "nodes.\(name).\(key) is a host name, but Docker can publish ports only on IP addresses",
                    expected: expected, hint: "otherwise etcd and Patroni would be open to everyone"
                )
            } else if address.isLoopback {
                error(
                    view[key].mark,
                    "nodes.\(name).\(key) is a loopback address, which other nodes cannot reach",
                    expected: expected)
            } else if kind == .everyones, missing.count == 1 {
                error(
                    view[key].mark,
                    "nodes.\(name).\(key) is a public address, but the manifest has no \(missing[0]) block",
                    expected:
                        "both tls and firewall, which protect etcd and Patroni (docs/setup/regions.md)",
                    hint: "if the servers have a private network, declare a privateAddress instead")
            } else if kind == .everyones, !missing.isEmpty {
                error(
                    view[key].mark,
                    "nodes.\(name).\(key) is a public address, so etcd would be exposed to the internet",
                    expected: expected,
                    hint: "without a private network, declare \(missing.joined(separator: " and "))"
                        + " (docs/setup/regions.md), or use a VPN such as WireGuard")
            } else if address.isIPv6Address, !root["project"]["network"].isPresent {
                warn(
                    view[key].mark,
                    "nodes.\(name).\(key) is an IPv6 address, which containers on Docker's default networks cannot reach",
                    hint:
                        "use an IPv4 address, or set project.network to a Docker network with IPv6")
            }
        }
    }

    /// What has no private address to be published at is published at all of them, and passes ufw.
    private mutating func publicPorts() {
        guard let node = desired.nodes.first, !root["firewall"].isPresent else {
            return
        }
        let address = desired.clientAddress(of: node) ?? node.address
        // Where a name leads to is for DNS to say, and a check asks nobody.
        guard NetworkAddress(address) == .everyones else { return }
        let isProxyMeant = desired.haproxy?.exposesClients != false
        warn(
            root["nodes"][node.name.rawValue].keyMark,
            "\(isProxyMeant ? "PostgreSQL listens" : "PostgreSQL and HAProxy listen") on the public"
                + " address \(address)",
            hint:
                "set nodes.\(node.name).privateAddress to the server's address in a private network,"
                + " or to 127.0.0.1 to allow only local connections")
    }
}

/// Who can reach an address.
enum NetworkAddress {
    /// Not an address in digits.
    case name
    case privateNetwork
    case everyones

    private static let privateNetworks = [
        "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8", "169.254.0.0/16",
        "fc00::/7", "fe80::/10", "::1",
        // Carriers and VPNs use this range.
        "100.64.0.0/10",
        // These documentation ranges stand for private networks, and 203.0.113.0/24 for public ones.
        "192.0.2.0/24", "198.51.100.0/24", "2001:db8::/32",
    ].compactMap(AddressRange.init)

    init(_ text: String) {
        if let address = AddressRange(text), !text.holds("/") {
            self =
                Self.privateNetworks.contains { $0.includes(address) }
                ? .privateNetwork : .everyones
        } else {
            self = text.holds(":") ? .everyones : .name
        }
    }
}
