/// The way of clients to the leader and the replicas.
package struct HAProxy: Component {
    package static let service: ServiceName = "haproxy"
    package static let title = "HAProxy"
    package static let summary = "Routes clients to the leader and the replicas."
    package static let isWayIn = true
    /// It takes no connection while it waits for its last sessions, and pools never end theirs.
    package static let patience: Duration? = .seconds(2)
    /// Relative to the project's directory.
    package static let configurationPath = "haproxy/haproxy.cfg"
    package static let paths = [configurationPath, "haproxy.cfg"]

    package var image: ImageReference
    package var nodes: [NodeName]
    package var writePort: UInt16 = 5000
    package var readPort: UInt16 = 5001
    package var statsPort: UInt16 = 7000
    /// HTTPS for Supabase's gateway.
    package var gatewayPort: UInt16?
    /// Take clients on every address, though the node has a private one.
    package var exposesClients = false
    /// Publish the statistics on every address. They are read-only.
    package var exposesStats = false
    package var maxConnections = 1000
    /// How far behind a replica may be that takes new readers.
    package var maxReadLag = ByteCount.mebibytes(100)
    package var environment: [String: Template] = [:]
    package var resources = Resources()

    package init(image: ImageReference, nodes: [NodeName]) {
        self.image = image
        self.nodes = nodes
    }

    /// As it is where the manifest says no more.
    static let standard = HAProxy(image: ImageReference(""), nodes: [])

    package static let keys = [
        Key(
            "ports",
            .object(
                ObjectShape(keys: [
                    Key(
                        "write", .port, default: standard.writePort,
                        "The port for read-write connections, routed to the leader."),
                    Key(
                        "read", .port, default: standard.readPort,
                        "The port for read-only connections, routed to the replicas."),
                    Key(
                        "stats", .port, default: standard.statsPort,
                        "The port of HAProxy's statistics page."),
                    Key(
                        "gateway", .port,
                        "The HTTPS port for Supabase's gateway. Requires tls. Default: none."),
                ])), "Published ports."),
        Key(
            "exposeClients", .boolean, default: standard.exposesClients,
            "Accept clients on every address of the servers, not only on privateAddress."
        ),
        Key(
            "exposeStats", .boolean, default: standard.exposesStats,
            "Allow anyone who can reach the servers to read the statistics page."),
        Key(
            "maxConnections", .integer(1...1_000_000), default: standard.maxConnections,
            "The maximum number of concurrent connections."),
        Key(
            "maxReadLag", .quantity, default: standard.maxReadLag,
            "The maximum replication lag of a replica that serves reads. Beyond it, its readers are disconnected."
        ),
    ]

    package init(_ block: Block, _ view: View) {
        self.init(image: block.image, nodes: block.nodes)
        environment = block.environment
        resources = block.resources
        writePort = view["ports"]["write"].port ?? writePort
        readPort = view["ports"]["read"].port ?? readPort
        statsPort = view["ports"]["stats"].port ?? statsPort
        gatewayPort = view["ports"]["gateway"].port
        exposesClients = view["exposeClients"].bool ?? exposesClients
        exposesStats = view["exposeStats"].bool ?? exposesStats
        maxConnections = view["maxConnections"].int ?? maxConnections
        maxReadLag = view["maxReadLag"].bytes ?? maxReadLag
    }

    package var ports: [ComponentPort] {
        let clients: Audience = exposesClients ? .everyone : .clients
        return [
            ComponentPort(key: "write", port: writePort, audience: clients),
            ComponentPort(key: "read", port: readPort, audience: clients),
            ComponentPort(
                key: "stats", port: statsPort, audience: exposesStats ? .everyone : .cluster),
        ]
            + (gatewayPort.map { [ComponentPort(key: "gateway", port: $0, audience: .everyone)] }
                ?? [])
    }

    package func add(to container: inout ContainerSpec, in _: Topology) {
        guard container.service == Self.service else { return }
        // The directory, not the file: a bind-mounted file would go on showing the old one after an
        // atomic rename.
        container.mounts = [
            VolumeMount(source: .path("haproxy"), target: Self.folder, isReadOnly: true)
        ]
        container.stopGracePeriod = .seconds(30)
        container.options.sysctls = DockerOptions.fewRetransmissions
        container.chosen = [.stopGracePeriod]
    }

    static let folder = "/usr/local/etc/haproxy"

    package func files(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec] {
        // Most clusters need one text for all of their servers.
        let careful = nodes.filter { asksForTLS($0, topology) }
        let isMixed =
            !careful.isEmpty && careful.count < nodes.count || topology.desired.zones.count > 1
            || GatewayRoutes.dependOnServer(in: topology.desired)
        return (isMixed ? nodes : Array(nodes.prefix(1))).map { node in
            FileSpec(
                path: Self.configurationPath,
                content: ResolvedText(text(on: node, topology).text),
                readers: [
                    FileReader(
                        service: Self.service, folder: Self.folder, check: ["haproxy", "-c", "-f"])
                ], node: isMixed ? node : nil)
        }
    }

    func text(on node: NodeName, _ topology: Topology) -> ProxyText {
        ProxyText(
            proxy: self, topology: topology, asksForTLS: asksForTLS(node, topology),
            zone: topology.desired.zones.count > 1 ? topology.desired.node(node)?.zone : nil,
            node: node)
    }

    /// Clients from elsewhere than private networks.
    private func asksForTLS(_ node: NodeName, _ topology: Topology) -> Bool {
        topology.desired.leavesPlainConnections
            && topology.needsTLS(ContainerAddress(Self.service, on: node), .component)
    }

    package var question: ComponentQuestion? {
        .web(
            port: statsPort,
            Page("/;csv") { .array(try ProxyAnswer.servers($0.body).map(\.json)) })
    }

    /// It lists exactly the members, and has loaded its file as it is.
    package func outdated(_ answer: JSONValue, on node: NodeName, _ topology: Topology) -> Sentence?
    {
        let members = Set(topology.places.map(\.name.rawValue))
        let servers = ProxyServer.list(answer)
        for backend in ["pg_write", "pg_read"] {
            let shown = Set(servers.filter { $0.backend == backend }.map(\.server))
            let distant = backend == "pg_write" ? topology.placesAtPrimarySite : []
            guard shown != members.union(distant.map(\.name.rawValue)) else { continue }
            let names = shown.isEmpty ? "no server" : shown.sorted().joined(separator: ", ")
            return "\(backend) on \(node) shows \(names)"
        }
        let revision = text(on: node, topology).revision
        return servers.contains { $0.backend == revision }
            ? nil : "HAProxy on \(node) has not loaded its current configuration"
    }

    /// A file that was edited manually may never have been loaded, so its ports do not count.
    package func reassignsPorts(on node: NodeName, _ situation: Situation) -> Bool {
        guard let changes = situation.settingChanges(in: Self.configurationPath, on: node),
            !changes.contains(where: { $0.key == "edited" })
        else { return false }
        return changes.contains { $0.old != nil && ["ports.write", "ports.read"].contains($0.key) }
    }

    package func database(
        from node: NodeName, _ nodes: [NodeName: Node], _ name: String
    ) -> DatabaseEndpoint? {
        host(from: node, nodes).map {
            DatabaseEndpoint(host: $0, port: writePort, readPort: readPort, name: name)
        }
    }
}

/// One server line of HAProxy's statistics.
package struct ProxyServer: Equatable, Sendable {
    /// `pg_write` or `pg_read`.
    package var backend: String
    package var server: String
    /// `UP`, `DOWN`, `MAINT`, `no check`, …
    package var status: String
    package var isUp: Bool { status.hasPrefix("UP") }

    package var json: JSONValue {
        .object([
            "backend": .string(backend), "server": .string(server), "status": .string(status),
        ])
    }

    static func list(_ answer: JSONValue) -> [ProxyServer] {
        (answer.array ?? []).compactMap { entry in
            guard let backend = entry["backend"]?.string, let server = entry["server"]?.string,
                let status = entry["status"]?.string
            else { return nil }
            return ProxyServer(backend: backend, server: server, status: status)
        }
    }
}

extension Desired {
    package var haproxy: HAProxy? {
        get { components[HAProxy.self] }
        set { components[HAProxy.self] = newValue }
    }
}

extension Observed {
    /// HAProxy's view of its servers, a node each.
    package var haproxy: [NodeName: Reading<[ProxyServer]>] {
        get {
            (components[HAProxy.service] ?? [:]).mapValues { $0.map(ProxyServer.list) }
        }
        set {
            components[HAProxy.service] =
                newValue.isEmpty ? nil : newValue.mapValues { $0.map { .array($0.map(\.json)) } }
        }
    }
}
