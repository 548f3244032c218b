import LibYAML

extension Desired {
    /// The servers that connect to each other, because they run a member, etcd or a component.
    var connectedNodes: Set<NodeName> {
        let own = components.withContainers.filter { !type(of: $0).followsOthers }
        return Set(memberNodes + etcd.members.map(\.node) + own.flatMap { $0.nodes })
    }

    /// Whether the servers connect to each other over the internet, which requires `tls` and `firewall` (S13).
    package var usesPublicAddresses: Bool {
        guard !usesServiceNames else { return false }
        let exposed = nodes.filter { NetworkAddress($0.advertisedAddress) == .everyones }
        return !exposed.isEmpty && !connectedNodes.isDisjoint(with: exposed.map(\.name))
    }

    /// The manifest's blocks that public addresses require, and that are not declared.
    var blocksMissingForPublicAddresses: [String] {
        [TLS.service, Firewall.service].filter { components.declared($0) == nil }.map(\.rawValue)
    }

    /// Sets what the parts derive from the servers' addresses and zones.
    mutating func adaptPartsToNetwork() {
        if usesPublicAddresses { components[TLS.self]?.isRequired = true }
        if spansRegions || hasOtherSite { components[Pooler.self]?.spansRegions = true }
    }

    /// Whether the servers may be far apart. Timeouts then allow for round trips of up to 250 ms.
    var spansRegions: Bool { nodes.contains { $0.zone != nodes[0].zone } || usesPublicAddresses }
}

extension Checks {
    /// HAProxy passes each client's connection on to another server as it is, so every client has to use TLS.
    mutating func publicAddresses() {
        loginsOnPublicAddresses()
        guard desired.usesPublicAddresses, desired.tls != nil else { return }
        let cause = "the servers connect over public addresses"
        let clients = root["tls"]["clients"]
        if clients.text == "allow" {
            error(
                clients.mark, "tls.clients is allow, but \(cause)", expected: "require",
                hint: "HAProxy would forward unencrypted connections across the internet")
        }
        let realtime = root["supabase"]["realtime"]
        if realtime.isPresent {
            error(
                realtime.keyMark, "supabase.realtime cannot connect with TLS, but \(cause)",
                hint: "remove it, or connect the servers with a VPN such as WireGuard")
        }
        for kind in SupabaseKind.allCases where kind.isWithoutPassword {
            let port = root["supabase"][kind.rawValue]["port"]
            guard port.isPresent else { continue }
            error(
                port.keyMark,
                "supabase.\(kind) publishes a port that has neither TLS nor a login, but \(cause)",
                hint: "remove the port, and run studio, meta and the gateway on the same server")
        }
        let settings = root["postgres"]["spiloConfiguration"]["postgresql"]
        let variables = root["postgres"]["members"].entries.flatMap {
            $0.view["environment"].entries
        }
        .filter { $0.key == PlainConnections.variable || $0.key.hasPrefix("SSL_") }
        let logins = settings["authentication"].entries.flatMap { $0.view.entries }
            .filter { ["sslmode", "sslrootcert"].contains($0.key) }
        for (key, view) in variables + logins {
            error(
                view.keyMark, "\(key) cannot be set, because \(cause)",
                hint: "remove it; the tls block manages this setting")
        }
        for rule in settings["pg_hba"].items {
            let words = (rule.text ?? "").split(whereSeparator: \.isWhitespace)
            let isPlain = ["host", "hostnossl", "hostnogssenc"].contains(words.first)
            let isLocal = words.contains { $0 == "127.0.0.1/32" || $0 == "::1/128" }
            guard isPlain, !isLocal, words.last != "reject" else { continue }
            error(
                rule.mark, "this pg_hba rule allows connections without TLS, but \(cause)",
                expected: "hostssl")
        }
    }
}

/// Blocks a plan that would expose a cluster on public addresses, even for a moment.
struct PublicAddressStage: Stage {
    let draft: Draft

    /// Adds the notes on the servers' addresses, zones and distances.
    func advise() {
        draft.reportAddressesInDockerRanges()
        draft.reportZones()
        draft.reportDistance()
    }

    func refuse() {
        guard situation.desired.usesPublicAddresses else { return refuseEarlyRemoval() }
        for node in situation.desired.nodes.map(\.name)
        where situation.observed.firewall(on: node).value?.hasServiceManager == false {
            draft.block(
                code: .publicAddressWithoutSystemd, node,
                seen:
                    "it has no systemd, so its ports would be open to the internet after a reboot",
                expected: "systemd, which loads the firewall before Docker starts",
                remedy: "Use a system with systemd, or connect the servers with a VPN.")
        }
        for node in situation.desired.nodes
        where NetworkAddress(node.advertisedAddress) == .everyones
            && situation.observed.firewall(on: node.name).value?.isOnBridge(node.advertisedAddress)
                == true
        {
            draft.block(
                code: .publicAddressOnBridge, node.name,
                seen:
                    "its public address is on a bridge named br-…, which the firewall does not filter",
                expected: "an interface that cannot be mistaken for one of Docker's networks",
                remedy: "Rename the bridge, or connect the servers with a VPN.")
        }
        let listed = situation.observed.views.values.compactMap(\.value).flatMap(\.members)
        let isMoving =
            listed.isEmpty
            || listed.compactMap(\.host).contains { NetworkAddress($0) != .everyones }
        let exposures = Array(situation.topology.exposures.values) + situation.closing.values
        let isPlain =
            !situation.topology.encryption.plainMembers.isEmpty
            || exposures.contains(where: \.takesPlain)
        guard isMoving, isPlain else { return }
        draft.block(
            code: .publicAddressBeforeTLS, situation.desired.name,
            seen: "it still accepts connections without TLS, and would move to public addresses",
            expected: "a cluster that requires TLS before its traffic crosses the internet",
            remedy: "Keep the present addresses, and first apply tls with clients: require.")
    }

    /// For every goal: a server that has lost its rules starts no container before they are loaded again.
    func refuseUnprotectedStarts() {
        guard situation.desired.usesPublicAddresses else { return }
        let loading = Set(draft.steps.compactMap { ($0.action.task as? LoadFirewall)?.node })
        let starting = draft.steps.compactMap { step -> NodeName? in
            guard case .container(let verb, let address, _) = step.action else { return nil }
            switch verb {
            case .create, .recreate, .start, .restart: return address.node
            default: return nil
            }
        }
        for node in Set(starting).subtracting(loading).sorted() {
            guard let lack = situation.observed.firewall(on: node).value?.lack else { continue }
            draft.block(
                code: .publicAddressUnprotected, node, seen: "it \(lack)",
                expected: "a firewall before any port opens on a public address",
                remedy: "Run matriarch apply, which loads the rules, and try again.")
        }
    }

    /// The firewall would be removed at the start of the plan that takes the ports off the public addresses.
    private func refuseEarlyRemoval() {
        guard situation.desired.components[Firewall.self] == nil else { return }
        for name in situation.desired.nodes.map(\.name) {
            guard let node = situation.node(name), node.files[Firewall.path]?.isSigned == true,
                node.containers.filter({ situation.desired.isEtcd($0) }).flatMap(\.ports)
                    .compactMap(\.hostAddress)
                    .contains(where: {
                        !["0.0.0.0", "::"].contains($0) && NetworkAddress($0) == .everyones
                    })
            else { continue }
            draft.block(
                code: .publicAddressUnprotected, name,
                seen: "its firewall would be removed while etcd listens on a public address",
                expected: "a firewall for as long as a port is open on a public address",
                remedy:
                    "Keep the firewall block in the apply that changes the addresses, and remove it afterwards."
            )
        }
    }
}
