/// What HAProxy's answers mean to people.
extension HAProxy {
    package static func words(_ answer: JSONValue) -> String? {
        let servers = ProxyServer.list(answer)
        // The first of these that has a server is asked.
        let readers = ["pg_read", "pg_write", "pg_replicas"].lazy.map(servers.up)
            .first { !$0.isEmpty }
        return "writes to \(text(servers.up("pg_write"))), reads from \(text(readers ?? []))"
    }

    private static func text(_ servers: [String]) -> String {
        servers.isEmpty ? "no member" : servers.joined(separator: ", ")
    }

    package func trouble(_ answer: JSONValue, on node: NodeName) -> String? {
        Self.leaders(answer) == [] ? "has no backend server for writes" : nil
    }

    /// A frontend at its limit accepts no connection and logs nothing, so its new clients hang.
    package func tell(_ concerns: Concerns) {
        for (node, reading) in concerns.observed.haproxy.sorted(by: { $0.key < $1.key }) {
            let full = (reading.value ?? []).filter {
                $0.status == "FULL" && ["write", "read", "gateway"].contains($0.backend)
            }
            guard let frontend = full.first?.backend else { continue }
            concerns.tell(
                code: .connectionsExhausted, .connections, .critical,
                of: .container(ContainerAddress(service, on: node)),
                "the \(frontend) port of HAProxy on \(node) has reached its connection limit, so new clients hang",
                remedy: "close idle connections, or raise haproxy.maxConnections and apply")
        }
    }

    package static func leaders(_ answer: JSONValue) -> [MemberName]? {
        ProxyServer.list(answer).up("pg_write").map { MemberName($0) }
    }

    package static func seeks(_ leader: MemberName, _ answer: JSONValue) -> Bool {
        leaders(answer) == []
            && ProxyServer.list(answer).contains {
                $0.backend == "pg_write" && $0.server == leader.rawValue
            }
    }

    package func promises(_ look: Look) -> [Promise] {
        nodes.sorted().compactMap { node in
            let reading = look.observed.haproxy[node] ?? .unreachable("it has no container")
            guard !look.isSomebodysOwn(ContainerAddress(service, on: node)) else { return nil }
            let servers = reading.value?.up("pg_write")
            let isUnknown = servers == nil || look.mayHideLeader && servers?.count == 1
            return Promise(
                code: .checkHaproxyRouting, "HAProxy on \(node) routes writes to the leader",
                isUnknown
                    ? .unknown : servers == look.serverForWrites.map { [$0] } ? .holds : .broken,
                servers.map(Self.text) ?? reading.reason ?? "HAProxy did not respond",
                remedy: "check the log: matriarch logs haproxy@\(node)")
        }
    }
}

extension [ProxyServer] {
    /// Those that take sessions there.
    fileprivate func up(_ backend: String) -> [String] {
        filter { $0.backend == backend && $0.isUp }.map(\.server).sorted()
    }
}
