@testable import Core

/// Answers over HTTP: Patroni's REST, etcd's gateway, HAProxy's statistics.
extension World {
    /// Who answers at an address, seen from its node.
    enum Endpoint {
        case patroni(MemberName)
        case etcd(EtcdName, NodeName)
        case component(ServiceName, NodeName)
    }

    /// - Returns: `nil` where nothing listens.
    func endpoint(_ address: WebAddress) -> Endpoint? {
        // The way there is through the server's sshd.
        guard logsInto(address.node), let server = servers[address.node], server.answersWeb
        else { return nil }
        for (_, container) in server.containers where container.isRunning {
            let inside: UInt16? =
                if container.address == address.host {
                    address.port
                } else {
                    container.spec.ports.first {
                        $0.host == address.port && isBound($0, to: address)
                    }?.container
                }
            guard let inside else { continue }
            switch (container.spec.role, inside) {
            case (.postgres(let member), 8008): return .patroni(member)
            case (.etcd(let name), 2379):
                return etcd.running[name] == nil ? nil : .etcd(name, address.node)
            case (.component, _): return .component(container.spec.service, address.node)
            default: continue
            }
        }
        return nil
    }

    private func isBound(_ port: PortMapping, to address: WebAddress) -> Bool {
        let node = base.node(address.node)
        let own = ["127.0.0.1", node?.address, node?.privateAddress]
        return port.isOnEveryAddress ? own.contains(address.host) : port.hostAddress == address.host
    }

    func answer(_ endpoint: Endpoint, path: String) -> WebAnswer? {
        switch (endpoint, path) {
        case (.patroni(let member), "/patroni"): ownAnswer(member)
        case (.patroni(let member), "/cluster"): viewAnswer(member)
        case (.patroni(let member), "/config"):
            dcs.configuration.flatMap { json($0, of: member) }
                ?? WebAnswer(status: 502, body: [], date: clock)
        case (.patroni(let member), "/history"): json(.array(dcs.history), of: member)
        case (.etcd(let name, let node), _): etcdAnswer(name, node, path: path)
        case (.component(HAProxy.service, let node), "/;csv"): statistics(node)
        case (.component(let service, let node), _):
            servers[node]?.containers[service]?.loaded.map {
                WebAnswer(status: 200, body: Array($0.text.utf8), date: clock)
            }
        default: WebAnswer(status: 404, body: [], date: clock)
        }
    }

    private func json(_ value: JSONValue, of member: MemberName) -> WebAnswer? {
        guard instances[member]?.answers == true else { return nil }
        return WebAnswer(status: 200, body: value.canonicalBytes, date: clock)
    }

    private func viewAnswer(_ member: MemberName) -> WebAnswer? {
        guard let instance = instances[member], instance.answers else { return nil }
        let isCut = !isolated.isEmpty && !hasQuorum(from: instance.node)
        return WebAnswer(
            status: 200, body: isCut ? frozenView : staleView, date: clock)
    }

    /// `/cluster` as it is now.
    var staleView: [UInt8] { clusterView.canonicalBytes }

    /// Another text after each start of its Postgres.
    func startTime(of member: MemberName) -> String? {
        guard let instance = instances[member],
            let container = servers[instance.node]?.containers[member.service]
        else { return nil }
        return "\(container.startedAt), restart \(instance.restarts)"
    }

    private var standbyRole: String { dcs.isQuorum ? "quorum_standby" : "sync_standby" }

    private func ownAnswer(_ member: MemberName) -> WebAnswer? {
        guard let instance = instances[member], instance.answers else { return nil }
        let standing = standing(of: instance)
        let identity =
            data[VolumeKey(node: instance.node, volume: member.rawValue)]?.identity
            ?? DataIdentity(system: dcs.system)
        var fields: [String: JSONValue] = [
            "state": .string(standing.own), "role": .string(standing.role),
            "server_version": .int(Int64(identity.majorVersion) * 10_000 + 11),
            "dcs_last_seen": .int(clock - (now - instance.dcsSeen).components.seconds),
            "database_system_identifier": .string(identity.system),
            "patroni": .object([
                "version": .string("4.0.7"),
                "scope": .string(base.name.rawValue),
                "name": .string(member.rawValue),
            ]),
        ]
        fields["postmaster_start_time"] = startTime(of: member).map { .string($0) }
        if dcs.isPaused { fields["pause"] = .bool(true) }
        if dcs.leader == nil { fields["cluster_unlocked"] = .bool(true) }
        if !instance.tags.isEmpty { fields["tags"] = .object(instance.tags) }
        if hasPendingRestart(instance) { fields["pending_restart"] = .bool(true) }
        if dcs.standbys.contains(member) { fields[standbyRole] = .bool(true) }
        if standing.isUp { fields["timeline"] = .int(timeline(of: instance)) }
        if instance.isLeading {
            fields["xlog"] = .object(["location": .int(position)])
            fields["replication"] = .array(
                Set(instances.names { $0.isFollowing } + ghosts.keys).sorted().map {
                    .object([
                        "usename": .string("standby"), "application_name": .string($0.rawValue),
                        "state": .string("streaming"),
                        "sync_state": .string(
                            dcs.standbys.contains($0) ? (dcs.isQuorum ? "quorum" : "sync") : "async"
                        ),
                        "sync_priority": .int(dcs.standbys.contains($0) ? 1 : 0),
                    ])
                })
        } else if standing.isUp {
            // Who follows nobody stands still.
            let moves = instance.isFollowing || instance.activity != .stuck
            let at = JSONValue.int(moves ? position - instance.lag : 1 << 35)
            fields["xlog"] = .object([
                "received_location": at, "replayed_location": at, "paused": .bool(false),
            ])
            if instance.isFollowing { fields["replication_state"] = .string("streaming") }
            if case .replaying = instance.activity {
                fields["replication_state"] = .string(standing.listed)
            }
        }
        let status = standing.isUp ? 200 : 503
        return WebAnswer(
            status: status, body: JSONValue.object(fields).canonicalBytes, date: clock)
    }

    /// What a member's Postgres says of itself: whether somebody is cloned, and who dumps it.
    func postgresActivity(asked script: String, on node: NodeName) -> [UInt8] {
        let asked = instances.first { member, _ in
            container(of: member).map { $0.node == node && script.holds($0.container.id) } ?? false
        }?.value
        guard let asked, asked.takesSessions else {
            return Array((asked?.isStarting == true ? "busy\n" : "\n").utf8)
        }
        let isDumped = (asked.dump?.until ?? .zero) > now
        let clones = instances.contains { $0.value.isCloning }
        let copy = JSONValue.object([
            "began": .int(1), "seconds": .int(100), "done": .int(1 << 30), "total": .int(1 << 32),
        ])
        let transaction = JSONValue.object([
            "seconds": .int(1), "user": .string("nightly"), "application": .string("pg_dump"),
        ])
        return JSONValue.object([
            "copies": .int(clones ? 1 : 0), "copy": clones ? copy : .null,
            "transaction": isDumped ? transaction : .null,
        ]).canonicalBytes
    }

    /// A probe's answer, with what its members say beside it.
    func withActivity(_ probe: [UInt8], on node: NodeName) -> [UInt8] {
        func section(_ job: String, _ output: [UInt8]) -> [UInt8] {
            let said = output + Array("\n0 0".utf8)
            return Array("+\(job) \(said.count)\n".utf8) + said + [10]
        }
        let end = Array("end 0\n".utf8)
        let members = instances.keys.sorted().compactMap { container(of: $0) }
            .filter { $0.node == node && $0.container.isRunning }
        let sections = members.flatMap { member -> [UInt8] in
            let id = member.container.id
            return section(
                "members:\(id)",
                section("postgres", postgresActivity(asked: id, on: node) + [10])
                    + section("places", Array("listed\n".utf8)))
        }
        return Array(probe.dropLast(end.count)) + sections + end
    }

    /// What a member on that node is told that would copy the leader.
    func leaderAccess(from node: NodeName) -> [UInt8] {
        Array(
            (leaderIsInReach(of: node)
                ? "connected\nconnected\n" : "refused Connection refused\n").utf8)
    }

    /// The leader's place in the log, which grows by a checkpoint at a time.
    var position: Int64 { (1 << 35) + now.components.seconds / 10 * 10_000 }

    /// What has gone another way is where its leader was before.
    private func timeline(of instance: Instance) -> Int64 {
        Int64(instance.activity == .stuck ? dcs.timeline - 1 : dcs.timeline)
    }

    private struct Standing {
        /// `state` of /patroni and of /cluster.
        var own: String
        var listed: String
        var role: String
        var isUp: Bool
    }

    private func standing(of instance: Instance) -> Standing {
        switch instance.activity {
        case .booting, .idle, .rewinding:
            Standing(own: "stopped", listed: "stopped", role: "replica", isUp: false)
        case .bootstrapping:
            Standing(
                own: "initializing new cluster", listed: "initializing new cluster",
                role: "replica", isUp: false)
        case .cloning:
            Standing(
                own: "creating replica", listed: "creating replica", role: "replica", isUp: false)
        case .starting: Standing(own: "starting", listed: "starting", role: "replica", isUp: false)
        case .following: Standing(own: "running", listed: "streaming", role: "replica", isUp: true)
        case .replaying:
            Standing(own: "running", listed: "in archive recovery", role: "replica", isUp: true)
        case .detached, .stuck, .reattaching:
            Standing(own: "running", listed: "running", role: "replica", isUp: true)
        case .promoting: Standing(own: "running", listed: "running", role: "replica", isUp: true)
        case .leading: Standing(own: "running", listed: "running", role: "primary", isUp: true)
        case .steppingDown:
            Standing(own: "stopping", listed: "stopping", role: "primary", isUp: false)
        case .restarting(_, let leads):
            Standing(
                own: "restarting", listed: "restarting", role: leads ? "primary" : "replica",
                isUp: false)
        case .recovering(_, let leads):
            Standing(
                own: "starting", listed: "starting", role: leads ? "primary" : "replica",
                isUp: false)
        case .failing:
            Standing(own: "start failed", listed: "start failed", role: "replica", isUp: false)
        }
    }

    private var clusterView: JSONValue {
        var members: [JSONValue] = []
        for (name, listed) in dcs.members {
            let address =
                nodes.count > 1
                ? base.node(listed.node)?.advertisedAddress ?? "" : name.rawValue
            var fields: [String: JSONValue] = [
                "name": .string(name.rawValue), "host": .string(address),
                "port": .int(Int64(listed.postgresPort)),
                "api_url": .string("http://\(address):\(listed.patroniPort)/patroni"),
            ]
            let instance = instances[name]
            let standing: Standing? = instance.map { self.standing(of: $0) }
            let leads = dcs.leader == name
            fields["role"] = .string(
                leads ? "leader" : dcs.standbys.contains(name) ? standbyRole : "replica")
            // A killed member stays as it was last seen, until its key runs out.
            fields["state"] = .string(standing?.listed ?? (leads ? "running" : "streaming"))
            if standing?.isUp ?? true {
                fields["timeline"] = .int(
                    instance.map { timeline(of: $0) } ?? Int64(dcs.timeline))
            }
            if !leads {
                fields["lag"] =
                    instance?.isFollowing == true
                    ? .int(instance?.lag ?? 0) : .string("unknown")
            }
            if let instance, hasPendingRestart(instance) { fields["pending_restart"] = .bool(true) }
            members.append(.object(fields))
        }
        var view: [String: JSONValue] = [
            "members": .array(members), "scope": .string(base.name.rawValue),
        ]
        if dcs.isPaused { view["pause"] = .bool(true) }
        if let asked = dcs.switchover, asked.isScheduled {
            view["scheduled_switchover"] = .object([
                "at": .string(Self.rfc3339(clock + 60)), "from": .string(asked.from.rawValue),
                "to": .string(asked.to.rawValue),
            ])
        }
        return .object(view)
    }

    private func etcdAnswer(_ name: EtcdName, _ node: NodeName, path: String) -> WebAnswer? {
        guard let own = etcd.members.first(where: { $0.name == name.rawValue }) else { return nil }
        let value: JSONValue
        let isSteady = hasQuorum(from: node)
        switch path {
        case "/health":
            value = .object([
                "health": .string(isSteady && !own.isLearner ? "true" : "false"),
                "reason": .string(""),
            ])
        case Pages.etcdMembers.path where own.isLearner:
            value = .object([
                "code": .int(14), "message": .string("etcdserver: rpc not supported for learner"),
            ])
        case Pages.etcdMembers.path:
            value = .object(["members": .array(etcd.members.map { Self.peer($0) })])
        case Pages.etcdStatus.path:
            let leader = etcd.members.first { etcd.running[EtcdName($0.name)] != nil }
            var status: [String: JSONValue] = [
                "header": .object(["member_id": .string(String(own.id))]),
                "version": .string("3.5.16"),
                "leader": .string(isSteady ? String(leader?.id ?? 0) : "0"),
            ]
            if own.isLearner { status["isLearner"] = .bool(true) }
            value = .object(status)
        default: return WebAnswer(status: 404, body: [], date: clock)
        }
        let isWell =
            path == Pages.etcdStatus.path
            || !own.isLearner && (path != "/health" || isSteady)
        return WebAnswer(
            status: isWell ? 200 : 503, body: value.canonicalBytes, date: clock)
    }

    /// The gateway leaves out what is empty or false, and writes numbers as texts.
    private static func peer(_ member: EtcdCluster.Member) -> JSONValue {
        var fields: [String: JSONValue] = [
            "ID": .string(String(member.id)), "peerURLs": .array([.string(member.peerURL)]),
        ]
        if !member.name.isEmpty { fields["name"] = .string(member.name) }
        if member.isLearner { fields["isLearner"] = .bool(true) }
        if let url = member.clientURL { fields["clientURLs"] = .array([.string(url)]) }
        return .object(fields)
    }

    private func statistics(_ node: NodeName) -> WebAnswer? {
        guard let proxy = servers[node]?.containers[HAProxy.service]?.loaded else {
            return nil
        }
        var csv = "# pxname,svname,qcur,qmax,status,weight,\n"
        for backend in proxy.backends {
            csv += "\(backend.name),FRONTEND,,,OPEN,,\n"
            for server in backend.servers {
                csv += "\(backend.name),\(server.name),0,0,\(status(server, backend.name)),1,\n"
            }
            csv += "\(backend.name),BACKEND,0,0,UP,,\n"
        }
        return WebAnswer(status: 200, body: Array(csv.utf8), date: clock)
    }

    private func status(_ server: LoadedConfiguration.Server, _ backend: String) -> String {
        guard let instance = instances[MemberName(server.name)], instance.answers, isFound(server)
        else { return "DOWN" }
        let isUp = backend == "pg_write" ? instance.isLeading : instance.isFollowing
        return isUp ? "UP" : "DOWN"
    }

    /// Whether HAProxy looks for a member where it is.
    private func isFound(_ server: LoadedConfiguration.Server) -> Bool {
        guard let container = container(of: MemberName(server.name))?.container else {
            return false
        }
        // On a single server they are in one network.
        if server.host == server.name { return [server.port, server.check] == [5432, 8008] }
        return [(server.port, 5432), (server.check, 8008)].allSatisfy { outside, inside in
            container.spec.ports.contains {
                $0.host == outside && $0.container == inside
                    && ($0.isOnEveryAddress || $0.hostAddress == server.host)
            }
        }
    }

    /// Whether clients of this server's HAProxy find the member to write to; it may have none that runs.
    func findsLeader(_ member: MemberName, from node: NodeName) -> Bool {
        guard let proxy = servers[node]?.containers[HAProxy.service], proxy.isRunning,
            let backend = proxy.loaded?.backends.first(where: { $0.name == "pg_write" })
        else { return true }
        return backend.servers.contains { $0.name == member.rawValue && isFound($0) }
    }
}

/// A configuration as a component has read it, with what HAProxy makes of it.
struct LoadedConfiguration: Sendable {
    struct Backend: Sendable {
        var name: String
        var servers: [Server] = []
    }
    struct Server: Sendable {
        var name: String
        var host: String
        var port: UInt16
        var check: UInt16
    }
    let text: String
    private(set) var backends: [Backend] = []

    init(_ text: String) {
        self.text = text
        for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
            let words = line.split(separator: UInt8(ascii: " "), maxSplits: 2)
                .map { String(Substring($0)) }
            guard words.count > 1 else { continue }
            switch words[0] {
            case "listen", "backend": backends.append(Backend(name: words[1]))
            case "server" where !backends.isEmpty:
                backends[backends.count - 1].servers.append(Server(words[1], words.last ?? ""))
            default: continue
            }
        }
    }
}

extension LoadedConfiguration.Server {
    /// - Parameter line: `10.0.0.1:5432 check port 8008`
    fileprivate init(_ name: String, _ line: String) {
        let words = line.split(separator: " ")
        let place = words.first?.split(separator: ":") ?? []
        self.name = name
        host = place.first.map(String.init) ?? ""
        port = place.last.flatMap { UInt16($0) } ?? 0
        check = words.drop { $0 != "port" }.dropFirst().first.flatMap { UInt16($0) } ?? 0
    }
}
