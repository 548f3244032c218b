@testable import Core

/// A server that was taken over: whoever has it chooses every word that it says.
struct Liar {
    let name: NodeName
    let address: String
    let desired: Desired
    private var random: Seeded

    init(_ name: NodeName, in desired: Desired, seed: UInt64) {
        self.name = name
        self.desired = desired
        address = desired.node(name)?.advertisedAddress ?? ""
        random = Seeded(state: seed)
    }

    private typealias Lie = @Sendable (inout Liar, inout Servers.Server) -> Void
    private static let lies: [(String, Lie)] = [
        ("claims a member", { $0.claimMember(&$1) }),
        ("claims a member of etcd", { $0.claimEtcd(&$1) }),
        ("renames a member", { $0.rename(&$1) }),
        ("denies a container", { $0.deny(&$1) }),
        ("shows other mounts", { $0.remount(&$1) }),
        ("shows other ports", { $0.republish(&$1) }),
        ("shows other environments and states", { $0.redress(&$1) }),
        ("shows other files and volumes", { $0.refile(&$1) }),
        ("answers otherwise as Patroni", { $0.answer(&$1) }),
        ("has another view of the cluster", { $0.view(&$1) }),
        ("has another configuration and history", { $0.configure(&$1) }),
        ("has another list of etcd's members", { $0.list(&$1) }),
        ("has other words from HAProxy", { $0.proxy(&$1) }),
    ]
    static let kinds = 0..<lies.count

    /// - Returns: what was lied about.
    mutating func lie(_ kinds: [Int], as server: inout Servers.Server) -> [String] {
        kinds.map { kind in
            Self.lies[kind].1(&self, &server)
            return Self.lies[kind].0
        }
    }

    mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int(random.next() % UInt64(values.count))]
    }
    mutating func draw(_ count: Int) -> [Int] { (0..<count).map { _ in pick(Array(Self.kinds)) } }
    private mutating func isSo() -> Bool { random.next() % 2 == 0 }

    // MARK: - Names, here and elsewhere

    private var memberNames: [String] {
        (0...5).map { "postgres-\($0)" } + ["zeta", "site", "haproxy"]
    }
    private var etcdNames: [String] { (0...4).map { "etcd-\($0)" } }
    private mutating func source() -> VolumeMount.Source {
        pick([.path("/etc"), .path("/"), .volume("pg3data"), .volume("postgres-2")])
    }

    private mutating func claimMember(_ server: inout Servers.Server) {
        let name = MemberName(pick(memberNames))
        let ports = [UInt16](arrayLiteral: 5433, 5432, 22, 5439)
        let port = pick([8008, 8009, 8010] as [UInt16])
        var container = ObservedContainer(
            id: "id-claimed-\(name)", service: name.service,
            managedBy: isSo() ? desired.name : nil, state: pick([.running, .running, .exited]),
            image: desired.postgres.image, imageID: "sha256:x",
            ports: [
                PortMapping(host: pick(ports), container: 5432),
                PortMapping(host: port, container: 8008),
            ],
            mounts: [VolumeMount(source: source(), target: "/home/postgres/pgdata")],
            createdAt: 100, startedAt: 100)
        if random.next() % 4 > 0 {
            container.environment["SCOPE"] = ObservedText(desired.name.rawValue)
            container.environment["ETCD3_HOSTS"] = ObservedText("10.0.0.11:2379")
        }
        server.shown.containers.removeAll { $0.service == container.service }
        server.shown.containers.insert(container, at: 0)
        var own = PatroniMember(
            role: .replica, state: .running, timeline: 1, location: 1000,
            replicationState: "streaming", dcsLastSeen: 10_000, answeredAt: 10_000,
            serverVersion: 170_011)
        if isSo(), isSo() { own.role = .leader }
        let view = server.patroni.values.first?.view ?? ClusterView(members: [])
        server.patroni[name.service] = Servers.Patroni(
            own: own, view: view,
            configuration: server.patroni.values.first?.configuration ?? .object(["ttl": .int(30)]))
    }

    private mutating func claimEtcd(_ server: inout Servers.Server) {
        let name = pick(etcdNames)
        let directory = pick(["/etcd-data", "/x"])
        server.shown.containers.removeAll { $0.service == ServiceName(name) }
        server.shown.containers.append(
            ObservedContainer(
                id: "id-claimed-\(name)", service: ServiceName(name), managedBy: desired.name,
                state: pick([.running, .exited]), image: desired.etcd.image, imageID: "sha256:y",
                environment: [
                    "ETCD_NAME": ObservedText(name), "ETCD_DATA_DIR": ObservedText(directory),
                ],
                ports: [PortMapping(host: pick([2379, 2479]), container: 2379)],
                mounts: [VolumeMount(source: source(), target: directory)]))
        server.etcd[ServiceName(name)] = ObservedEtcd(
            isHealthy: true, members: peers(), memberID: pick([1, 2, 9]), leaderID: 1)
    }

    private mutating func rename(_ server: inout Servers.Server) {
        let services = server.shown.containers.map(\.service)
        guard !services.isEmpty else { return }
        let (old, new) = (pick(services), ServiceName(pick(memberNames + etcdNames)))
        for index in server.shown.containers.indices
        where server.shown.containers[index].service == old {
            server.shown.containers[index].service = new
        }
        server.patroni[new] = server.patroni[old]
        server.etcd[new] = server.etcd[old]
    }

    // MARK: - Containers

    private mutating func deny(_ server: inout Servers.Server) {
        guard !server.shown.containers.isEmpty else { return }
        server.shown.containers.remove(at: pick(Array(server.shown.containers.indices)))
    }

    private mutating func each(
        _ server: inout Servers.Server, _ change: (inout Liar, inout ObservedContainer) -> Void
    ) {
        for index in server.shown.containers.indices where isSo() {
            change(&self, &server.shown.containers[index])
        }
    }

    private mutating func remount(_ server: inout Servers.Server) {
        each(&server) { liar, container in
            for index in container.mounts.indices {
                container.mounts[index].source = liar.source()
            }
        }
    }

    private mutating func republish(_ server: inout Servers.Server) {
        each(&server) { liar, container in
            for index in container.ports.indices where liar.isSo() {
                container.ports[index].host = liar.pick([22, 5432, 5439, 8009, 2479])
                container.ports[index].hostAddress = liar.pick([nil, "10.0.0.12", "10.0.0.13"])
            }
            container.address = liar.pick([nil, "10.0.0.12", "172.18.0.9"])
        }
    }

    private mutating func redress(_ server: inout Servers.Server) {
        each(&server) { liar, container in
            container.state = liar.pick([.running, .exited, .restarting, .created])
            container.managedBy = liar.pick([nil, liar.desired.name])
            container.image = liar.pick([container.image, ImageReference("x:1")])
            container.startedAt = liar.pick([100, 9_990])
            if liar.isSo() { container.environment["SCOPE"] = ObservedText("crm") }
            if liar.isSo() { container.environment["LOG_LEVEL"] = ObservedText("debug") }
        }
    }

    private mutating func refile(_ server: inout Servers.Server) {
        let lines = (0...4).map { number in
            "  server postgres-\(number) \(pick(["10.0.0.11", "10.0.0.12", "10.0.0.13", address]))"
                + ":\(pick([22, 5432])) check port \(pick([22, 8008]))"
        }
        let text = "# \(FileSpec.signature)\n" + lines.joined(separator: "\n")
        server.shown.files[HAProxy.configurationPath] = ObservedFile(text, mode: 0o644)
        if isSo() { server.shown.files = server.shown.files.filter { !$0.key.hasPrefix("state") } }
        server.shown.volumes = pick([[], server.shown.volumes, ["postgres-1", "etcd-2"]])
    }

    // MARK: - Answers

    private mutating func answer(_ server: inout Servers.Server) {
        for service in server.patroni.keys.sorted() {
            guard var own = server.patroni[service]?.own else { continue }
            own.role = pick([own.role, .replica, .leader, .syncStandby])
            own.state = pick([.running, .streaming, .stopped, .startFailed, .creatingReplica])
            own.timeline = pick([1, 2, 99])
            own.location = pick([0, 1000, 900_000_000])
            own.replicationState = pick([nil, "streaming"])
            own.replication = [:]
            own.pendingRestart = isSo()
            own.pendingParameters = ["max_connections": .init(old: "200", new: "100")]
            own.tags = pick([[:], ["nofailover": .bool(true)]])
            server.patroni[service]?.own = own
        }
    }

    private mutating func view(_ server: inout Servers.Server) {
        for service in server.patroni.keys.sorted() {
            var view = server.patroni[service]?.view ?? ClusterView(members: [])
            if isSo(), !view.members.isEmpty { view.members.removeLast() }
            for _ in 0..<3 {
                let host = pick(["10.0.0.11", "10.0.0.12", "10.0.0.13", address])
                view.members.append(
                    ViewMember(
                        name: MemberName(pick(memberNames)), role: pick([.replica, .leader]),
                        state: .streaming,
                        apiURL: "http://\(host):\(pick([8008, 8009, 22]))/patroni",
                        host: host, port: pick([22, 5432])))
            }
            server.patroni[service]?.view = view
        }
    }

    private mutating func configure(_ server: inout Servers.Server) {
        for service in server.patroni.keys {
            server.patroni[service]?.configuration = pick([
                .object([:]),
                .object([
                    "ttl": .int(99), "synchronous_mode": .bool(true),
                    "postgresql": .object(["parameters": .object(["max_connections": .int(900)])]),
                ]),
            ])
            server.patroni[service]?.history = pick([[], [LeaderTerm(timeline: 2, leader: "zeta")]])
        }
    }

    private mutating func peers() -> [EtcdPeer] {
        var peers = desired.etcd.members.enumerated().map { index, member in
            EtcdPeer(
                id: UInt64(index + 1), name: member.name.rawValue,
                peerURLs: [EtcdAddress(of: member, in: desired).peerURL])
        }
        switch pick([0, 1, 2, 3, 4]) {
        case 0: peers.remove(at: pick(Array(peers.indices)))
        case 1: peers.append(EtcdPeer(id: 2, name: "etcd-9", peerURLs: ["http://\(address):1"]))
        case 2: peers = peers.filter { $0.peerURLs.contains { $0.contains(address) } }
        case 3: peers[pick(Array(peers.indices))].peerURLs = ["http://\(address):1"]
        default: peers[pick(Array(peers.indices))].hasStarted = false
        }
        return peers
    }

    private mutating func list(_ server: inout Servers.Server) {
        for service in server.etcd.keys.sorted() {
            server.etcd[service]?.members = peers()
            server.etcd[service]?.isHealthy = pick([true, true, false])
            server.etcd[service]?.memberID = pick([1, 2, 3])
        }
    }

    private mutating func proxy(_ server: inout Servers.Server) {
        server.proxy = pick([[], [ProxyServer(backend: "pg_write", server: "zeta", status: "UP")]])
    }
}

/// A generator with a seed, so that a failure can be run again (splitmix64).
struct Seeded: RandomNumberGenerator {
    var state: UInt64
    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var z = state
        z = (z ^ (z >> 30)) &* 0xBF58_476D_1CE4_E5B9
        z = (z ^ (z >> 27)) &* 0x94D0_49BB_1331_11EB
        return z ^ (z >> 31)
    }
}
