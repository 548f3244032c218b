/// The manifest that `init` writes for the servers that it has examined.
extension NewDraft {
    var text: String {
        let tree = tree()
        let desired = tree.desired
        return tree.text + offeredPooler(beside: desired.haproxy)
            + features.supabase(
                of: name, at: desired.gatewayURL, on: desired.haproxy?.nodes ?? [],
                poolSize: sizing.servicePool)
    }

    /// The next ones that are free on every server; `nil`: the usual ones are.
    private func ports(_ usual: [(key: String, port: UInt16)]) -> ManifestTree.Field? {
        guard usual.contains(where: { taken.contains($0.port) }) else { return nil }
        var held = taken
        return .init(
            "ports",
            line: usual.map { key, port in
                let free = (port...(.max)).first { !held.contains($0) } ?? port
                held.insert(free)
                return .init(key, free)
            })
    }

    private func image(_ name: String) -> ManifestTree.Field {
        .init("image", name + (digests[name].map { "@\($0)" } ?? ""))
    }

    /// The mode is written even if it is the default, because users should see the choice.
    private func pooler(on nodes: [String], mode: PoolMode) -> ManifestTree.Field {
        var settings = ManifestTree.Field(
            "settings", line: [.init(PoolMode.setting, mode.rawValue)])
        settings.comments = [
            mode == .session
                ? "A switchover disconnects clients. In transaction mode, they wait instead; see docs/setup/pooler.md."
                : "In this mode, \(PoolMode.restriction)."
        ]
        let fields = [
            image(NewManifest.images.pooler), .init(key: "nodes", value: .words(nodes)),
            ports([("write", 6432), ("read", 6433)]),
            mode == .session ? nil : sizing.poolSize(instances: nodes.count), settings,
        ]
        return .init("pooler", fields.compactMap(\.self))
    }

    /// The pooler as a comment, if it was not asked for: not every application can go through it.
    private func offeredPooler(beside proxy: HAProxy?) -> String {
        guard let proxy, nodes.count > 1, features.poolMode == nil else { return "" }
        let block = ManifestTree(fields: [
            pooler(on: proxy.nodes.map(\.rawValue), mode: .transaction)
        ]).text
        return
            "\n# With PgBouncer, no transactions fail during a switchover. See docs/setup/pooler.md.\n"
            + block.split(separator: "\n").map { "# \($0)\n" }.joined()
    }

    private var secrets: [ManifestTree.Field] {
        var secrets = [
            (name: "superuser", variable: "SUPERUSER_PASSWORD"),
            (name: "replication", variable: "REPLICATION_PASSWORD"),
            (name: "patroni", variable: "PATRONI_PASSWORD"),
            (name: "app", variable: "APP_PASSWORD"),
        ]
        if features.hasSupabase { secrets.append(("migrator", "MIGRATOR_PASSWORD")) }
        if hasTLS { secrets.append(("authority", "AUTHORITY_SECRET")) }
        return (secrets + features.secrets).map {
            .init($0.name, line: [.init("env", features.variablePrefix + $0.variable)])
        }
    }

    private var postgres: ManifestTree.Field {
        let database = TextRule.databaseName.isMet(by: name) ? name : "app"
        let owner = features.hasSupabase ? "migrator" : "app"
        let parameters =
            sizing.parameters + (features.hasSupabase ? [.init("wal_level", "logical")] : [])
        let fields: [ManifestTree.Field?] = [
            image(NewManifest.images.postgres), updates, .init("version", NewManifest.majorVersion),
            .init("database", database),
            .init("replicas", min(nodes.count, 3) - 1), synchronous,
            ports([("postgres", 5433), ("patroni", 8008)]),
            .init("databases", [.init(database, line: [.init("owner", owner)])]),
            .init("roles", roles(in: database)),
            sizing.resources,
            .init("configuration", [.init("postgresql", [.init("parameters", parameters)])]),
        ]
        return .init("postgres", fields.compactMap(\.self))
    }

    private var updates: ManifestTree.Field? {
        sight.observed.today.map {
            .init(
                key: "updates", value: .literal($0),
                comments: [
                    "apply adds the current security fixes to the image. Enter a new date every quarter."
                ])
        }
    }

    /// Supabase's migrations need privileges that the running application must not have.
    private func roles(in database: String) -> [ManifestTree.Field] {
        func role(_ name: String, _ fields: [ManifestTree.Field] = [], _ comments: String...)
            -> ManifestTree.Field
        {
            let password = ManifestTree.Field("password", line: [.init("secret", name)])
            return .init(key: name, value: .line([password] + fields), comments: comments)
        }
        guard features.hasSupabase else { return [role("app")] }
        return [
            role(
                "app",
                [
                    .init(key: "writes", value: .words([database])),
                    .init(key: "bypassrls", value: .literal("true")),
                ], "For the application's servers. Row security does not limit this role."),
            role(
                "migrator", [.init(key: "memberOf", value: .words([SupabaseDeveloper.role]))],
                "For schema migrations only. This role is an administrator."),
        ]
    }

    private var isDistant: Bool { features.usesPublicAddresses || Set(features.zones).count > 1 }

    /// The key is written even with its default value, because users should see the choice.
    private var synchronous: ManifestTree.Field? {
        guard nodes.count > 1 else { return nil }
        return .init(
            key: "synchronous", value: .literal("\(!features.isAsynchronous)"),
            comments: [
                features.isAsynchronous
                    ? "A failover can lose the most recent commits."
                    : "Each commit waits for a replica, so that a failover loses no confirmed commit."
            ])
    }

    /// States the choice of the replication mode.
    var replicationNote: String? {
        guard nodes.count > 1 else { return nil }
        return features.isAsynchronous
            ? "replication is asynchronous, so a failover can lose the most recent commits"
            : "each commit waits for \(nodes.count > 2 ? "a replica" : "the replica while that is available"), so that"
                + " a failover loses no confirmed commit. To decline, add --asynchronous"
    }

    private func haproxy(on nodes: [String]) -> ManifestTree.Field {
        var usual: [(key: String, port: UInt16)] = [
            ("write", 5000), ("read", 5001), ("stats", 7000),
        ]
        var declared: ManifestTree.Field?
        if features.hasSupabase {
            usual.append(("gateway", 8443))
            declared = .init("ports", line: [.init("gateway", 8443)])
        }
        let fields = [
            image(NewManifest.images.haproxy), .init(key: "nodes", value: .words(nodes)),
            ports(usual) ?? declared,
        ]
        return .init("haproxy", fields.compactMap(\.self))
    }

    /// A renewal is due after two thirds of the lifetime, so more than a year is left after every apply.
    private var tls: ManifestTree.Field? {
        let fields: [ManifestTree.Field] = [.init("ca", "managed"), .init("lifetime", "5 years")]
        var clients = ManifestTree.Field("clients", features.hasRealtime ? "allow" : "require")
        if features.hasRealtime {
            clients.comments = ["Supabase's Realtime cannot connect with TLS."]
        }
        return hasTLS ? .init("tls", fields + [clients]) : nil
    }

    /// etcd's defaults allow for round trips of up to 100 ms, and these timings for 250 ms.
    private var etcdTimings: [ManifestTree.Field] {
        guard isDistant else { return [] }
        return [
            .init(
                "environment",
                line: [
                    .init(NetworkDistance.heartbeatVariable, 250),
                    .init(NetworkDistance.electionVariable, 2500),
                ])
        ]
    }

    private func tree() -> ManifestTree {
        var servers: [Node] = []
        for node in nodes {
            var server = node
            server.name = node.name(by: sight.facts, beside: servers)
            server.privateAddress = addresses[node.name]
            server.zone = features.zones.dropFirst(servers.count).first
            servers.append(server)
        }
        let names = spreadOverZones.map { servers[$0].name }
        let voters = names.count < 3 ? 1 : 3
        let etcdPorts = ports([("client", 2379), ("peer", 2380)])
        let etcd = names.prefix(voters).enumerated().map { index, name in
            ManifestTree.Field(
                "etcd-\(index + 1)",
                line: [.init("node", name.rawValue)]
                    + (names.count > 1 ? [etcdPorts] : [])
                    .compactMap(\.self))
        }
        let proxies = names.prefix(3).map(\.rawValue)
        let fields: [ManifestTree.Field?] = [
            .init("apiVersion", "matriarch/v1"), .init("kind", "Cluster"), .init("name", name),
            features.dnsName.map { .init("dnsName", $0) },
            .init("secretsFile", features.usesSOPS ? "\(name).sops.yaml" : "\(name).secrets.env"),
            .init("nodes", servers.map(ManifestDraft.node)), .init("secrets", secrets),
            .init("etcd", [image(NewManifest.images.etcd), .init("members", etcd)] + etcdTimings),
            postgres, haproxy(on: proxies), features.poolMode.map { pooler(on: proxies, mode: $0) },
            tls,
            features.firewall, features.backups,
            features.monitoring?.block(
                hasPooler: features.poolMode != nil, node: names.last?.rawValue ?? "",
                taken: Set(taken), image: image),
        ]
        return ManifestTree(fields: fields.compactMap(\.self))
    }
}

extension Desired {
    /// Where HAProxy serves Supabase's gateway. Only a DNS name survives the loss of a server.
    fileprivate var gatewayURL: String {
        let host = dnsName ?? haproxy?.nodes.first.flatMap(node)?.advertisedAddress ?? "localhost"
        return "https://\(host.bracketed):\(haproxy?.gatewayPort ?? 443)"
    }
}
