/// The part of haproxy.cfg that serves Supabase's gateway over HTTPS. A gateway finds only the services on its own
/// server, so requests for the others go to the HAProxy of a server that runs them.
struct GatewayRoutes {
    /// HAProxy sets this header if Auth is told to limit requests by it.
    static let clientHeader = "X-Client-Address"

    let desired: Desired
    let node: NodeName

    /// Whether the servers need different routes. With one gateway, only its own server serves the API.
    static func dependOnServer(in desired: Desired) -> Bool {
        desired.haproxy?.gatewayPort != nil && (desired.service(.gateway)?.nodes.count ?? 0) > 1
    }

    /// The servers on which HAProxy, a gateway and this service all run.
    private func servers(of kind: SupabaseKind) -> [Node] {
        let lists = [
            desired.haproxy?.nodes, desired.service(.gateway)?.nodes, desired.service(kind)?.nodes,
        ]
        return desired.nodes.filter { node in lists.allSatisfy { $0?.contains(node.name) == true } }
    }

    /// The APIs that this server's gateway lacks. Studio is not among them, so its placement limits who can reach it.
    private var remote: [SupabaseKind] {
        guard servers(of: .gateway).contains(where: { $0.name == node }) else { return [] }
        return [.auth, .rest, .realtime, .storage, .functions].filter {
            let names = servers(of: $0).map(\.name)
            return !names.isEmpty && !names.contains(node)
        }
    }

    /// - Parameter encryption: the options of `bind`.
    func text(encryption: String) -> String {
        guard let port = desired.haproxy?.gatewayPort else { return "" }
        let limitsRequests =
            desired.service(.auth)?.environment["GOTRUE_RATE_LIMIT_HEADER"]
            == Template(Self.clientHeader)
        let rules =
            (limitsRequests ? ["http-request set-header \(Self.clientHeader) %[src]"] : [])
            + remote.map { "use_backend remote_\($0) if { path_beg /\($0)/v1/ }" }
        let authorities = CertificateFile.authorities(of: .haproxy).inside
        let backends = remote.map { kind in
            "\nbackend remote_\(kind)\n  mode http\n"
                + servers(of: kind).map {
                    "  server \($0.name) \(Endpoint($0.advertisedAddress, port).authority) ssl verify required ca-file \(authorities)\n"
                }.joined()
        }
        return """

            # Supabase's gateway on this server.
            listen gateway
              mode http
              bind *:\(port)\(encryption)
              timeout http-request 30s
              option forwardfor
              http-request set-header X-Forwarded-Proto https\(rules.map { "\n  " + $0 }.joined())
              server gateway gateway:\(SupabaseKind.gateway.facts.port)
            \(backends.joined())
            """
    }
}
