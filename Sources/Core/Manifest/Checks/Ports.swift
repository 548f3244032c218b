import LibYAML

extension Checks {
    /// No two things hold one port of a server, of this cluster or of another. Ports of members without a
    /// pin are chosen later, around these.
    mutating func ports() {
        var foreign: [(port: UInt16, own: Claims.Claim, other: Claims.Claim)] = []
        for (port, own) in portClaims() {
            guard let other = claims.take(.port(port, server(own.node)), for: own) else { continue }
            guard other.cluster == desired.name else {
                foreign.append((port, own, other))
                continue
            }
            error(
                own.mark,
                "\(own.owner) is \(port), but \(other.owner) uses that port on \(own.node)",
                hint: "the conflicting port is declared at \(other.place(from: file))")
        }
        // One mistake, however many ports it is about.
        for (cluster, found) in Dictionary(grouping: foreign, by: \.other.cluster)
            .sorted(by: { $0.key < $1.key })
        {
            let ports = Set(found.map(\.port)).sorted().map { "\($0)" }
            let nodes = Set(found.map(\.own.node)).sorted().map(\.rawValue)
            error(
                found[0].own.mark,
                "\(cluster) already uses \(ports.count == 1 ? "port" : "ports")"
                    + " \(ports.joined(separator: ", ")) on \(nodes.joined(separator: ", "))",
                hint:
                    "move one of the clusters to other ports or servers; the first conflict is with"
                    + " \(found[0].other.owner) at \(found[0].other.place(from: file))")
        }
    }

    /// Two clusters with one project on a server would each take away what the other has there.
    mutating func project() {
        guard !desired.name.rawValue.isEmpty else { return }
        let view = root["project"]
        for (key, value) in [
            ("name", desired.project.name), ("directory", desired.project.directory),
        ] {
            let mark = view[key].isPresent ? view[key].mark : root["name"].mark
            let others = desired.nodes.compactMap { node in
                claims.take(
                    .project(value, server(node.name)),
                    for: Claims.Claim(
                        cluster: desired.name, node: node.name, owner: "project.\(key)",
                        file: file, mark: mark)
                ).map { (node: node.name, claim: $0) }
            }
            guard let other = others.first(where: { $0.claim.cluster != desired.name }) else {
                continue
            }
            error(
                mark,
                "project.\(key) is \(value), but the cluster \(other.claim.cluster) uses the same value on node \(other.node)",
                hint: "the conflicting value is declared at \(other.claim.place(from: file))")
        }
    }

    private func server(_ name: NodeName) -> Claims.Server {
        guard let node = desired.nodes.first(where: { $0.name == name }) else {
            // It leads nowhere, which is told.
            return Claims.Server(address: " \(name)")
        }
        return Claims.Server(address: node.address, port: node.ssh.port, jump: node.ssh.jump)
    }

    private func portClaims() -> [(port: UInt16, claim: Claims.Claim)] {
        // A node that is named twice is another mistake.
        var seen: Set<ContainerAddress> = []
        var lists: [ServiceName: [View]] = [:]
        var claims: [(port: UInt16, claim: Claims.Claim)] = []
        for container in desired.containers() where seen.insert(container.address).inserted {
            let service = container.address.service
            // Of a list each port has an item of its own.
            let items =
                lists[service]
                ?? (container.ports.first?.path.reduce(root) { $0[$1] }.items ?? [])
                .filter { $0.text.flatMap(PortMapping.init(written:)) != nil }
            lists[service] = items
            for (index, port) in container.ports.enumerated() {
                guard let mapping = port.published else { continue }
                let view = items.isEmpty ? port.path.reduce(root) { $0[$1] } : items[index]
                let claim = Claims.Claim(
                    cluster: desired.name, node: container.address.node,
                    owner: port.path.joined(separator: "."), file: file, mark: view.mark,
                    mapping: mapping)
                claims.append((mapping.host, claim))
            }
        }
        return claims
    }
}
