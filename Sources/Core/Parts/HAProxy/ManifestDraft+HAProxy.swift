extension HAProxy {
    package static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field? {
        draft.haproxyBlock()
    }
}

extension ManifestDraft {
    /// The block `haproxy`.
    fileprivate mutating func haproxyBlock() -> ManifestTree.Field? {
        let places = inUse(others[HAProxy.service] ?? [])
        guard !places.isEmpty else { return nil }
        let files = places.map { proxyPorts(of: $0) }
        tellUnseen(Set(files.flatMap(\.hosts)))
        if let reason = unsaid(by: places, files) {
            note(
                "haproxy \(reason). It is therefore left out of the manifest and stays"
                    + " unchanged. Add any future members to its configuration manually", at: [])
            return nil
        }
        let standard = HAProxy.standard
        let seen = files[0]
        if places.contains(where: { $0.container.managedBy == nil }) {
            note(
                "Matriarch generates haproxy.cfg, so the first apply recreates HAProxy's"
                    + " container on the same ports, and clients must reconnect", at: ["haproxy"])
            let new = [("replicas", seen.read), ("statistics", seen.stats)].filter {
                $0.1 == nil
            }
            if !new.isEmpty {
                note(
                    "haproxy has no port for \(new.map(\.0).joined(separator: " and ")) yet. The new"
                        + " container will add the missing ports",
                    at: ["haproxy"])
            }
        }
        let (write, read, stats) = (
            seen.write ?? standard.writePort, seen.read ?? standard.readPort,
            seen.stats ?? standard.statsPort
        )
        var fields: [ManifestTree.Field] = [
            .init("image", image(of: places)),
            .init(key: "nodes", value: .words(places.map(\.address.node.rawValue))),
        ]
        if (write, read, stats) != (standard.writePort, standard.readPort, standard.statsPort)
            || seen.gateway != nil
        {
            fields.append(
                .init(
                    "ports",
                    line: [.init("write", write), .init("read", read), .init("stats", stats)]
                        + (seen.gateway.map { [.init("gateway", $0)] } ?? [])))
        }
        let hasPrivate = places.contains {
            known.node($0.address.node).flatMap(known.clientAddress) != nil
        }
        // Where the members answer on the loopback alone, an open HAProxy is the clients' only way in.
        let isOnlyWayIn = places.contains { place in
            known.node(place.address.node)?.privateAddress?.isLoopback == true
                && place.container.ports.contains { $0.host == write && $0.isOnEveryAddress }
        }
        if isOnlyWayIn || hasPrivate && isOpen(places, at: write) {
            fields.append(.init(key: "exposeClients", value: .literal("true")))
        }
        if isOpen(places, at: stats) {
            fields.append(.init(key: "exposeStats", value: .literal("true")))
        }
        if let most = seen.maxConnections, most != standard.maxConnections {
            fields.append(.init("maxConnections", most))
        }
        if let lag = seen.maxLag, lag != standard.maxReadLag.bytes {
            fields.append(.init("maxReadLag", ByteCount(lag).description))
        }
        let (environment, _) = environment(of: places)
        fields += [
            ManifestTree.Field("environment", optional: environment),
            resources(same(places.map { limits(of: $0) })),
        ].compactMap(\.self)
        return .init("haproxy", fields)
    }

    /// Why it stays with the person who made it: a new one would lack ways in, or guards.
    private func unsaid(by places: [Place], _ files: [ProxyPorts]) -> String? {
        if places.contains(where: { $0.container.networks?.contains("host") == true }) {
            return "uses the host network (network_mode: host), which a manifest cannot express"
        }
        guard places.contains(where: { $0.container.managedBy == nil }) else { return nil }
        if files.contains(where: { $0.write == nil }) {
            return "has no haproxy.cfg next to its compose file that routes to the leader"
        }
        if let lack = places.lazy.compactMap(lack).first {
            return "has \(lack), which a manifest cannot express"
        }
        if places.contains(where: { $0.container.ports.contains { $0.host != $0.container } }) {
            return "publishes a container port on a different host port"
        }
        let others = Set(files.flatMap(\.others)).sorted().joined(separator: ", ")
        if !others.isEmpty { return "has settings that a manifest cannot express (\(others))" }
        let isOne = places.allSatisfy { $0.container.image == places[0].container.image }
        return isOne && files.allSatisfy { $0 == files[0] } ? nil : "differs between servers"
    }

    /// Patroni forgets a member that is down, and HAProxy's file does not.
    private mutating func tellUnseen(_ hosts: Set<String>) {
        var seen: Set<String> = []
        for node in known.nodes {
            seen.formUnion([node.name.rawValue, node.address, node.privateAddress ?? node.address])
            for container in observed.nodes[node.name]?.value?.containers ?? [] {
                seen.formUnion([container.composeService.rawValue, container.patroniName.rawValue])
                seen.formUnion([container.address].compactMap(\.self))
            }
        }
        let unseen = hosts.subtracting(seen).sorted()
        guard !unseen.isEmpty else { return }
        note(
            "haproxy also lists members at \(unseen.joined(separator: ", ")), but no member was"
                + " found there. If a member is down, start it and import again; otherwise it"
                + " will be missing from the manifest",
            at: ["postgres", "members"])
    }

    /// The server's ports, by the file that it has.
    private func proxyPorts(of place: Place) -> ProxyPorts {
        ProxyPorts(proxyText(of: place))
    }

    private func proxyText(of place: Place) -> String {
        let files = observed.nodes[place.address.node]?.value?.files ?? [:]
        return HAProxy.paths.lazy.compactMap { path -> String? in
            if case .plain(let text)? = files[path]?.content { text.reveal() } else { nil }
        }.first ?? ""
    }

    /// The imported servers, with their zones if HAProxy's configuration names one for each.
    var nodesWithZones: [Node] {
        let lines = (others[HAProxy.service] ?? []).flatMap {
            proxyText(of: $0).split(separator: "\n")
        }
        let pairs = lines.first { $0.hasPrefix(ProxyText.zonesPrefix) }?.split(separator: " ") ?? []
        let nodes = known.nodes.map { node in
            var node = node
            let prefix = node.advertisedAddress + "="
            node.zone = pairs.first { $0.hasPrefix(prefix) }.map {
                String($0.dropFirst(prefix.count))
            }
            return node
        }
        return nodes.allSatisfy { $0.zone.map(TextRule.name.isMet) == true } ? nodes : known.nodes
    }

    /// The one whose checks HAProxy has, unless they are the usual ones.
    var recovery: Recovery? {
        let texts = (others[HAProxy.service] ?? []).map(proxyText)
        let usual = ProxyText.leaderChecks(Rollout().recoveryTimes)
        return Recovery.allCases.first { recovery in
            let checks = ProxyText.leaderChecks(recovery.times)
            let encrypted = ProxyText.leaderChecks(recovery.times.overTLS)
            return checks != usual
                && texts.contains { $0.contains(checks) || $0.contains(encrypted) }
        }
    }

    /// The block `rollout`. Patroni's times stand in its configuration.
    func rolloutBlock() -> ManifestTree.Field? {
        recovery.map { .init("rollout", line: [.init("failover", $0.rawValue)]) }
    }
}
