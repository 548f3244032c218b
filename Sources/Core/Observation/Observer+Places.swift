/// Where members of the cluster answer, from what is declared and from what the nodes show.
extension Observer {
    /// A port that `node` publishes for the cluster.
    func place(_ node: NodeName, _ port: UInt16) -> WebAddress {
        WebAddress(node: node, host: desired.host(of: node), port: port)
    }

    /// The same, where no container tells what is spoken there.
    func place(
        _ node: NodeName, _ port: UInt16, among nodes: [NodeName: Reading<ObservedNode>]
    ) -> WebAddress {
        var place = place(node, port)
        if desired.tls != nil { place.identity = nodes[node]?.value?.webIdentity ?? WebIdentity() }
        return place
    }

    /// Patroni members of the project, where the manifest lets the server hold them.
    func members(on node: NodeName, _ shown: ObservedNode) -> [ObservedContainer] {
        guard desired.mayHoldMembers(node) else { return [] }
        return shown.containers.filter { container in
            let name = MemberName(container.service.rawValue)
            guard homes[name] == nil || homes[name] == node else { return false }
            return desired.isMember(container, isKnown: placed[name] != nil)
        }
    }

    /// A declared member of etcd speaks from its own server.
    func etcdMembers(on node: NodeName, _ shown: ObservedNode) -> [ObservedContainer] {
        guard !desired.etcd.isOfOthers else { return [] }
        return shown.containers.filter { container in
            let home = desired.etcd.members.first { $0.name.service == container.service }?.node
            return desired.isEtcd(container) && (home == nil || home == node)
        }
    }

    func place(of container: ObservedContainer, on node: NodeName, port: UInt16) -> WebAddress? {
        desired.place(port, among: container.ports, inside: container.address, on: node)
    }

    /// Where a view says that a member answers, seen from the node that has its address; from
    /// `witness`, the viewing member's node, when no node has it. One that has a container is asked
    /// on that container's server alone.
    func patroni(
        _ name: MemberName, apiURL: String, nodes: [NodeName: Reading<ObservedNode>],
        witness: NodeName
    ) -> WebAddress? {
        guard var place = patroni(apiURL: apiURL, nodes: nodes, witness: witness),
            desired.mayHoldMembers(place.node)
        else { return nil }
        if apiURL.hasPrefix("https:") {
            place.identity = self.place(place.node, place.port, among: nodes).identity
        }
        let homes = nodes.filter { $0.value.value?.container(name.service) != nil }.keys
        return homes.allSatisfy { $0 == place.node } ? place : nil
    }

    func patroni(apiURL: String, nodes: [NodeName: Reading<ObservedNode>], witness: NodeName)
        -> WebAddress?
    {
        guard let authority = Self.authority(of: apiURL) else { return nil }
        for node in desired.nodes
        where [node.address, node.privateAddress].contains(authority.host) {
            return place(node.name, authority.port)
        }
        for (name, reading) in nodes
        where reading.value?.containers.contains(where: { $0.address == authority.host }) == true {
            return WebAddress(node: name, host: authority.host, port: authority.port)
        }
        return WebAddress(node: witness, host: authority.host, port: authority.port)
    }

    /// Of `http://172.30.0.11:8008/patroni` and `http://[fd00::1]:8008/patroni`.
    private static func authority(of url: String) -> Endpoint? {
        guard url.utf8.count <= 300, url.holds("://"), let place = Endpoint(written: url),
            !place.host.isEmpty, place.host.utf8.areLettersDigits(or: "-.:_")
        else { return nil }
        return place
    }
}

extension Desired {
    /// The address of a port that a server publishes for the cluster.
    fileprivate func host(of name: NodeName) -> String {
        node(name).map(internalAddress) ?? "127.0.0.1"
    }

    /// Where a container's port answers: as it is published, else at the container's own address; `nil` where it
    /// has none.
    func place(
        _ port: UInt16, among ports: [PortMapping], inside address: String?, on node: NodeName
    ) -> WebAddress? {
        let published = ports.first {
            $0.container == port && $0.transport == .tcp && $0.host != 0
        }
        guard let published else {
            return address.map { WebAddress(node: node, host: $0, port: port) }
        }
        let host =
            switch published.hostAddress {
            // Also where it answers once it is bound to the declared address alone.
            case nil: host(of: node)
            case "::": "::1"
            case .some(let address): address
            }
        return WebAddress(node: node, host: host, port: published.host)
    }
}

extension ObservedContainer {
    /// Where its Patroni answers inside of it.
    var patroniPort: UInt16 {
        guard case .plain(let text)? = environment["APIPORT"], !isOnServersNetwork else {
            return ContainerPort.patroni
        }
        return UInt16(text.reveal()) ?? ContainerPort.patroni
    }
}
