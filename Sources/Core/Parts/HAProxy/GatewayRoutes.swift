/// The part of haproxy.cfg that serves Supabase's gateway over HTTPS. A gateway finds only the services on its own
/// server, so requests for a service that is missing or down there go to the HAProxy of another server.
struct GatewayRoutes {
    /// HAProxy sets this header if Auth is told to limit requests by it.
    static let clientHeader = "X-Client-Address"

    let desired: Desired
    let node: NodeName

    /// Marks a request that has been forwarded, so that it is not forwarded again.
    private static let forwardedHeader = "X-Matriarch-Forwarded"
    /// Below this path, HAProxy tells the other servers whether its own instance of a service is up.
    private static let readiness = "/matriarch/ready/"
    /// Studio is not among them, so its placement limits who can reach it.
    private static let apis: [SupabaseKind] = [.auth, .rest, .realtime, .storage, .functions]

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

    /// The APIs that this server's gateway lacks.
    private var remote: [SupabaseKind] {
        guard servers(of: .gateway).contains(where: { $0.name == node }) else { return [] }
        return Self.apis.filter {
            let names = servers(of: $0).map(\.name)
            return !names.isEmpty && !names.contains(node)
        }
    }

    /// The APIs that run on this server and on others.
    private var redundant: [SupabaseKind] {
        Self.apis.filter {
            let names = servers(of: $0).map(\.name)
            return names.count > 1 && names.contains(node)
        }
    }

    private func fallbackRules(for kind: SupabaseKind) -> [String] {
        let isAsked = "{ path \(Self.readiness)\(kind) }"
        return [
            "acl \(kind)_is_down nbsrv(local_\(kind)) eq 0",
            "acl \(kind)_is_down nbsrv(gateway) eq 0",
            "http-request return status 503 if \(isAsked) \(kind)_is_down",
            "http-request return status 200 if \(isAsked)",
        ]
    }

    private func fallbackRoute(for kind: SupabaseKind) -> String {
        "use_backend peers_\(kind) if { path_beg /\(kind)/v1/ } \(kind)_is_down { nbsrv(peers_\(kind)) gt 0 }"
            + " !{ req.hdr(\(Self.forwardedHeader)) -m found }"
    }

    private static let localCheck = " check inter 1s downinter 500ms fall 2 rise 1"

    /// The other servers that run a service. One whose HAProxy does not know the readiness path counts as up.
    private func backend(_ name: String, for kind: SupabaseKind, port: UInt16) -> String {
        let authorities = CertificateFile.authorities(of: .haproxy).inside
        let isChecked = servers(of: kind).count > 1
        let checks = """
              http-request set-header \(Self.forwardedHeader) 1
              option httpchk GET \(Self.readiness)\(kind)
              http-check expect ! status 503
              default-server check inter 5s fastinter 1s fall 2 rise 1

            """
        return "\nbackend \(name)_\(kind)\n  mode http\n" + (isChecked ? checks : "")
            + servers(of: kind).filter { $0.name != node }.map {
                "  server \($0.name) \(Endpoint($0.advertisedAddress, port).authority) ssl verify required ca-file \(authorities)\n"
            }.joined()
    }

    /// - Parameter encryption: the options of `bind`.
    func text(encryption: String) -> String {
        guard let port = desired.haproxy?.gatewayPort else { return "" }
        let limitsRequests =
            desired.service(.auth)?.environment["GOTRUE_RATE_LIMIT_HEADER"]
            == Template(Self.clientHeader)
        let rules =
            (limitsRequests ? ["http-request set-header \(Self.clientHeader) %[src]"] : [])
            + redundant.flatMap(fallbackRules) + redundant.map(fallbackRoute)
            + remote.map { "use_backend remote_\($0) if { path_beg /\($0)/v1/ }" }
        let backends =
            remote.map { backend("remote", for: $0, port: port) }
            + redundant.map {
                "\nbackend local_\($0)\n  server \($0) \($0):\($0.facts.port)\(Self.localCheck)\n"
                    + backend("peers", for: $0, port: port)
            }
        return """

            # Supabase's gateway on this server.
            listen gateway
              mode http
              bind *:\(port)\(encryption)
              timeout http-request 30s
              option forwardfor
              http-request set-header X-Forwarded-Proto https\(rules.map { "\n  " + $0 }.joined())
              server gateway gateway:\(SupabaseKind.gateway.facts.port)\(redundant.isEmpty ? "" : Self.localCheck)
            \(backends.joined())
            """
    }
}
