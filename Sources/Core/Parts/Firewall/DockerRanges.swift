extension Draft {
    /// A server routes Docker's range into its bridge, so it never answers a machine elsewhere that has such an address.
    func reportAddressesInDockerRanges() {
        let desired = situation.desired
        let firewall = desired.components[Firewall.self]
        let declared =
            (firewall?.clients ?? []) + (firewall?.monitoring ?? []) + (firewall?.servers ?? [])
        var servers: [String: [String]] = [:]
        for node in desired.nodes.map(\.name) {
            for subnet in Set(situation.node(node)?.containers.compactMap(\.subnet) ?? []) {
                servers[subnet, default: []].append(node.rawValue)
            }
        }
        guard !servers.isEmpty else { return }
        let ranges = (declared + desired.nodes.map(\.advertisedAddress)).compactMap { text in
            AddressRange(text).map { (text: text, range: $0) }
        }
        for (subnet, names) in servers.sorted(by: { $0.key < $1.key }) {
            guard let docker = AddressRange(subnet) else { continue }
            let lost = ranges.filter { docker.includes($0.range) }.map(\.text)
            guard !lost.isEmpty else { continue }
            advise(
                code: .addressInDockerRange,
                "Docker uses \(subnet) on \(names.abridged), so replies to \(lost.abridged) never"
                    + " leave the server")
        }
    }
}
