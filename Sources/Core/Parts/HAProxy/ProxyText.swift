import LibCrypto

/// haproxy.cfg: writes to the leader, reads to the replicas, as Patroni's REST tells them apart.
struct ProxyText {
    let proxy: HAProxy
    let topology: Topology
    /// Of clients from elsewhere than private networks.
    let asksForTLS: Bool
    /// The zone of this HAProxy's server; `nil` unless the cluster has several.
    let zone: String?
    let node: NodeName

    var text: String {
        let settings = settings
        return """
            \(settings)
            # Which configuration is loaded, for the statistics to tell.
            backend \(Self.revision(of: settings))

            """
    }

    /// The name of a backend without servers: another one for each configuration.
    var revision: String { Self.revision(of: settings) }

    private static func revision(of settings: String) -> String {
        revisionPrefix + Digest.sha256(settings.utf8).prefix(6).hexadecimal
    }

    /// Whether a file still has the settings that its revision was computed from.
    static func isUnedited(_ text: String) -> Bool {
        guard let end = text.firstRange(of: "\n# Which configuration is loaded")?.lowerBound else {
            return false
        }
        return FileSpec.meaning(of: String(text[end...]))
            == "backend \(revision(of: String(text[..<end])))"
    }
    static let revisionPrefix = "configuration-"

    private var settings: String {
        let members = topology.places
        let needsNames = members.contains { !$0.host.isAddressLiteral } || proxy.gatewayPort != nil
        return head(resolvingNames: needsNames) + listeners(of: members)
            + gate.frontend(for: members, besides: topology.placesAtPrimarySite.count) + gateway
            + zoneComment
    }

    /// - Parameter isBackup: whether a member is used only while none of the others is available.
    private func lines(of members: [ListedMember], isBackup: (MemberName) -> Bool = { _ in false })
        -> String
    {
        members.map {
            "  server \($0.name) \($0.endpoint) check port \($0.ports.patroni)\($0.usesTLS ? Self.checking : "")"
                + (isBackup($0.name) ? " backup\n" : "\n")
        }.joined()
    }

    /// A check's interval also limits its time to connect, and the primary site may be far away. Its members are
    /// backups, so that a switch never has both sites' leaders in use while HAProxy still lists the old one.
    private var primarySiteLines: String {
        let places = topology.placesAtPrimarySite
        guard !places.isEmpty else { return "" }
        return "  # This site is the standby. Its clients write at the primary site.\n"
            + "  option allbackups\n  default-server inter 1500ms\n"
            + lines(of: places) { _ in true }
    }

    /// `import` reads the zones from this comment.
    static let zonesPrefix = "# Zones:"
    private var zoneComment: String {
        guard zone != nil else { return "" }
        let pairs = topology.desired.nodes.map { " \($0.advertisedAddress)=\($0.zone ?? "")" }
        return "\n\(Self.zonesPrefix)\(pairs.joined())\n"
    }

    private static let checking =
        " check-ssl verify required ca-file \(CertificateFile.authorities(of: .haproxy).inside)"

    /// What follows a port that it answers at itself.
    private var encrypted: String {
        topology.desired.tls == nil ? "" : " ssl crt \(CertificateFile.server(of: .haproxy).inside)"
    }

    private var console: String {
        guard topology.desired.tls != nil else { return "" }
        return """

              # New certificates come through it, from inside of this container.
              stats socket ipv4@127.0.0.1:\(proxy.console.port) level admin
              # Its checks read the authorities at a reload alone.
              description \(topology.encryption.mark(on: nil))
            """
    }

    /// Kong and Envoy need no certificate of their own by this, and no restart for a new one.
    private var gateway: String {
        GatewayRoutes(desired: topology.desired, node: node)
            .text(encryption: encrypted)
    }

    /// After a reload, the old process keeps its sessions but stops its health checks. Only the kernel then notices a
    /// silent member: by the keepalives on an idle session, and otherwise by `DockerOptions.fewRetransmissions`.
    private func head(resolvingNames: Bool) -> String {
        let resolvers = """

            # Docker's own DNS: a container's address changes when it is recreated.
            resolvers docker
              nameserver docker 127.0.0.11:53
              resolve_retries 3
              timeout resolve 1s
              timeout retry 1s
              hold valid 1s
              hold obsolete 5s

            """
        let resolving =
            resolvingNames ? "\n  default-server resolvers docker init-addr last,libc,none" : ""
        return """
            # \(FileSpec.signature) for cluster \(topology.desired.name).
            # Edit the manifest instead; changes here are overwritten.
            global
              # Each of writes and reads may take all of its own; the rest is for the statistics.
              maxconn \(totalConnections)
              # A reload hands the listening sockets over through it: no connection is refused.
              stats socket /tmp/haproxy.sock mode 600 level admin expose-fd listeners\(console)
              # After a reload the old process keeps its sessions as long as they may be idle.
              hard-stop-after 24h
              set-var proc.start date(0,ms)
            \(resolvingNames ? resolvers : "")
            defaults
              mode tcp
              maxconn \(proxy.maxConnections)
              retries 3
              option redispatch
              timeout connect 3s
              timeout check 2s
              # Pools keep idle sessions for hours. Keepalive finds the dead ones in a minute.
              timeout client 24h
              timeout server 24h
              option clitcpka
              clitcpka-idle 30s
              clitcpka-intvl 10s
              clitcpka-cnt 3
              option srvtcpka
              srvtcpka-idle 10s
              srvtcpka-intvl 5s
              srvtcpka-cnt 3\(resolving)

            listen stats
              mode http
              bind *:\(proxy.statsPort)\(encrypted)
              maxconn 50
              timeout client 30s
              timeout server 30s
              \(metrics)stats enable
              stats uri /

            """
    }

    private var metrics: String {
        topology.desired.monitoring == nil
            ? "" : "http-request use-service prometheus-exporter if { path /metrics }\n  "
    }

    private var gate: CheckGate { CheckGate(proxy) }

    /// The gate must get a connection even while every other listener is at its limit, or all checks would fail.
    private var totalConnections: Int {
        let listeners = 2 + gateway.split(separator: "\n").count { $0.hasPrefix("  bind ") }
        return listeners * proxy.maxConnections + 100 + 3 * topology.places.count
    }

    /// Patroni answers with 200 as soon as it holds the leader lock, but takes the role in its answer from PostgreSQL.
    private var leaderCheck: String {
        // The pooler logs in through the write port, so that has to lead somewhere.
        let (path, role) =
            topology.desired.followsOnlyArchive
            ? ("/leader", #""role": "(primary|master|standby_leader)""#)
            : ("/primary", Self.isPrimary)
        // A switch of sites stops PostgreSQL while Patroni is paused, which keeps the lock and the role for seconds.
        let state = topology.placesAtPrimarySite.isEmpty ? [] : [#""state": "running""#]
        return gate.check("GET", path)
            + ([role] + state).map { "\n  http-check expect rstring '\($0)'" }.joined()
    }

    /// Patroni before 4.0 calls the role `master`.
    static let isPrimary = #""role": "(primary|master)""#

    /// A client connection that fails triggers a check at once.
    private var observing: String { " observe layer4 error-limit 1 on-error fastinter" }

    private var times: Recovery.Times {
        let times = topology.desired.rollout.recoveryTimes
        // The interval also limits the time to connect, which a distant server needs more of too.
        return topology.desired.tls == nil && !topology.desired.spansRegions ? times : times.overTLS
    }
    /// Nobody else writes these, so `import` knows them again.
    static func leaderChecks(_ times: Recovery.Times) -> String {
        let interval = Int(times.checkInterval / .milliseconds(1))
        return "inter \(interval)ms fastinter 50ms downinter 200ms fall \(times.badChecks) rise 1"
    }

    /// The usual text stays as it was: another one would reload HAProxy everywhere.
    private func aboutLeaderChecks(_ times: Recovery.Times) -> String {
        times.badChecks == Recovery.balanced.times.badChecks
            ? """
            # Fast: how long writes pause in a switchover is what these checks add to Patroni's time. One
            # late answer of a busy leader cuts nobody; after three bad ones its sessions are closed, so
            # that they come back to the new leader.
            """
            : """
            # Patient: the leader's sessions are closed after \(times.badChecks) bad answers, so that they come back to
            # the new one.
            """
    }

    private func listeners(of members: [ListedMember]) -> String {
        let (servers, times, waitingForChecks) = (lines(of: members), times, waitingForChecks)
        let readers =
            zone == nil
            ? servers
            : "  # Replicas in other zones serve only while this zone has none.\n  option allbackups\n"
                + lines(of: members) { topology.zone(of: $0) != zone }
        return """

            # A process knows no server's role before its first checks are answered, and would send
            # writes to replicas for a moment after each reload. So its first sessions wait for them.
            frontend write
              bind *:\(proxy.writePort)
            \(waitingForChecks)
              default_backend pg_write

            # With no replica that streams, the leader answers. While nobody leads, any replica does.
            frontend read
              bind *:\(proxy.readPort)
            \(waitingForChecks)
              use_backend pg_read if { nbsrv(pg_read) gt 0 }
              use_backend pg_write if { nbsrv(pg_write) gt 0 }
              default_backend pg_replicas

            \(aboutLeaderChecks(times))
            backend pg_write\(rules)
              # HAProxy 3.0 never answers a client that waits for a retry when its server is marked down.
              retries 0
              \(leaderCheck)
              http-check expect status 200
              default-server \(Self.leaderChecks(times))
              default-server on-marked-down shutdown-sessions\(observing)
            \(servers)\(primarySiteLines)
            # Replicas serve reads while they stream and are at most this many bytes behind. Patroni before
            # 3.0.4 does not tell who streams.
            backend pg_read\(rules)
              balance leastconn
              \(gate.check("GET", "/replica?lag=\(proxy.maxReadLag.bytes)"))
              http-check expect rstring '\(Self.isFed)'
              http-check expect status 200
              default-server inter 2s fastinter 200ms downinter 1s fall 3 rise 1
              default-server on-marked-down shutdown-sessions\(observing)
            \(readers)
            # Whoever runs as a replica, however old its rows are.
            backend pg_replicas\(rules)
              balance leastconn
              \(gate.check("OPTIONS", "/replica"))
              http-check expect status 200
              default-server inter 10s fastinter 500ms downinter 1s fall 3 rise 1\(observing)
            \(servers)
            """
    }

    /// In Patroni's answer. A member that is never to stream lives on the WAL archive.
    private static let isFed =
        #""replication_state": "streaming"|"nostream": true|"version": "3[.]0[.][0-3]""#

    /// Postgres cannot tell strangers from the services: all come to it from here. Their first words ask for
    /// TLS, or are it; those that end a query come without.
    private var rules: String {
        guard asksForTLS else { return "" }
        let networks = PlainConnections.networks(of: topology.desired).joined(separator: " ")
        return """

              tcp-request inspect-delay 10s
              tcp-request content accept if { src \(networks) }
              tcp-request content accept if { req.payload(4,4) -m bin 04d2162e 04d2162f 04d21630 }
              tcp-request content accept if { req.payload(0,1) -m bin 16 }
              \(Self.refusal)
            """
    }
    /// In every file that has such rules.
    static let refusal = "tcp-request content reject"

    /// A check with TLS takes up to four round trips. The process's age alone is not enough: it includes reading the
    /// configuration, which can use up the whole period on a busy server before any check has started. The
    /// number of leaders counts only in a young process, so that it does not delay connections in a switchover.
    private var waitingForChecks: String {
        let milliseconds =
            topology.desired.spansRegions || topology.desired.isStandbySite ? 1500 : 500
        return """
              tcp-request inspect-delay \(milliseconds)ms
              tcp-request content accept if { date(0,ms),sub(proc.start) gt \(milliseconds) } { nbsrv(pg_write) le 1 }
              tcp-request content accept if { date(0,ms),sub(proc.start) gt 10000 }
              tcp-request content accept if WAIT_END
            """
    }
}
