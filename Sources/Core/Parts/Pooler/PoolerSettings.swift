import LibYAML

/// `pooler.settings`: those of PgBouncer's own settings that a manifest can change.
///
/// PgBouncer does not start with an unknown setting, so only known ones are accepted. A reload applies each of them.
enum PoolerSettings {
    private enum Value {
        case count, seconds, text
        case words([String])
    }

    private static let known: [String: Value] = {
        let counts = [
            "max_client_conn", "max_packet_size", "max_prepared_statements", "max_user_connections",
            "min_pool_size", "tcp_keepcnt", "tcp_keepidle",
            "tcp_keepintvl", "tcp_user_timeout", "verbose",
        ]
        let times = [
            "autodb_idle_timeout", "cancel_wait_timeout", "client_idle_timeout",
            "client_login_timeout", "idle_transaction_timeout", "query_timeout",
            "query_wait_timeout", "server_check_delay",
            "server_connect_timeout", "server_idle_timeout", "server_lifetime",
        ]
        let switches = [
            "application_name_add_host", "log_connections", "log_disconnections",
            "log_pooler_errors", "log_stats", "server_fast_close", "server_reset_query_always",
            "server_round_robin", "tcp_keepalive",
        ]
        var known: [String: Value] = [PoolMode.setting: .words(PoolMode.allCases.map(\.rawValue))]
        for name in counts { known[name] = .count }
        for name in times { known[name] = .seconds }
        for name in switches { known[name] = .words(["0", "1"]) }
        for name in ["ignore_startup_parameters", "server_check_query", "server_reset_query"] {
            known[name] = .text
        }
        return known
    }()

    /// What decides the settings that start with each prefix.
    private static let managed = [
        ("default_pool_size", "set pooler.poolSize instead"),
        ("max_db_connections", "set pooler.poolSize instead"),
        ("reserve_pool_", "there is no reserve pool. If clients wait, raise pooler.poolSize"),
        ("listen_port", "set pooler.ports instead"),
        ("listen_addr", "to restrict who can connect, use firewall.clients"),
        ("listen_backlog", "PgBouncer cannot reload this setting, so remove it"),
        (
            "transaction_timeout",
            "use query_timeout, or PostgreSQL 17's parameter transaction_timeout"
        ),
        ("auth_", "PgBouncer looks up the passwords of postgres.roles in the database"),
        ("client_tls_", "the tls block manages it"), ("server_tls_", "the tls block manages it"),
    ]

    /// The comment in PgBouncer's configuration that precedes the declared settings.
    private static let heading = "# From pooler.settings in the manifest."

    /// Replaces the defaults in a configuration whose last section is `[pgbouncer]`.
    static func apply(_ settings: [String: String], to configuration: String) -> String {
        guard !settings.isEmpty else { return configuration }
        let lines = configuration.split(separator: "\n", omittingEmptySubsequences: false)
        let start = lines.lastIndex(of: "[pgbouncer]") ?? 0
        let defaults = lines[start...].filter { settings[String($0.prefix { $0 != " " })] == nil }
        let declared = settings.sorted { $0.key < $1.key }.map {
            "\n\($0.key) = \(prefix(of: $0.key))\($0.value)"
        }
        return (lines[..<start] + defaults).joined(separator: "\n") + "\n\n" + heading
            + declared.joined()
    }

    /// The settings that `apply` has written into a configuration.
    static func declared(in configuration: String) -> [(name: String, value: String)] {
        configuration.split(separator: "\n", omittingEmptySubsequences: false)
            .drop { $0 != heading }.dropFirst().prefix { !$0.isEmpty }
            .map { line in
                let name = line.prefix { $0 != " " }
                return (
                    String(name),
                    String(line.dropFirst("\(name) = \(prefix(of: String(name)))".count))
                )
            }
    }

    /// The part of a default that a declared value extends.
    private static func prefix(of name: String) -> String {
        name == "ignore_startup_parameters" ? Pooler.alwaysIgnored + "," : ""
    }

    /// These apply only to server connections that serve several clients.
    static let ofReusedConnections = ["server_lifetime", "min_pool_size"]

    /// These limit how long a client waits during a hold. The value 0 means no limit.
    static let waitingLimits = ["client_login_timeout", "query_wait_timeout"]

    /// What to do about a name that cannot be set; `nil` if it can.
    static func hint(forUnsupported name: String) -> String? {
        guard known[name] == nil else { return nil }
        return managed.first { name.hasPrefix($0.0) }?.1
            ?? Suggestion.nearest(to: name, in: known.keys.sorted()).map { "did you mean \($0)?" }
            ?? "docs/setup/pooler.md lists the supported settings"
    }

    /// What a setting takes, if that is not this value.
    static func expected(of name: String, not text: String) -> String? {
        func isNumber(_ text: some StringProtocol) -> Bool {
            Int32(text) != nil && text.utf8.allSatisfy(\.isDigit)
                && (text == "0" || !text.hasPrefix("0"))
        }
        switch known[name] {
        case .count: return isNumber(text) ? nil : "a whole number from 0 to \(Int32.max)"
        case .seconds:
            let parts = text.split(separator: ".", omittingEmptySubsequences: false)
            let isFraction = parts.count == 2 && parts[1].utf8.allSatisfy(\.isDigit)
            return isNumber(isFraction ? String(parts[0]) : text)
                ? nil : "a number of seconds, without a unit"
        case .words(let words): return words.contains(text) ? nil : words.joined(separator: " or ")
        case .text, nil: return nil
        }
    }

    /// The setting that the image's own entrypoint would make of a variable.
    static func name(ofVariable variable: String) -> String? {
        let name = variable.lowercased().trimmingPrefix("pgbouncer_")
        let isSetting = known[String(name)] != nil || managed.contains { name.hasPrefix($0.0) }
        return isSetting ? String(name) : nil
    }
}

extension Checks {
    mutating func poolerSettings(_ view: View) {
        let isInSessionMode = desired.pooler?.isInSessionMode == true
        for (name, value) in view["settings"].entries {
            let path = "pooler.settings".appending(name)
            if let hint = PoolerSettings.hint(forUnsupported: name) {
                error(value.keyMark, "\(path) is not supported", hint: hint)
            } else if let text = value.text,
                let expected = PoolerSettings.expected(of: name, not: text)
            {
                error(value.mark, "\(path) is \(text.shown)", expected: expected)
            } else if name == "max_client_conn", value.text == "0" {
                warn(
                    value.mark, "\(path) is 0, so PgBouncer accepts no clients",
                    hint: "set the number of clients that PgBouncer should accept")
            } else if name == "max_user_connections", value.text != "0",
                Pooler.databases(in: desired).count > 1
            {
                warn(
                    value.mark,
                    "\(path) applies across databases, so idle connections to one database can lock a role out of another",
                    hint: "set connectionLimit on the roles instead")
            } else if PoolerSettings.waitingLimits.contains(name), !isInSessionMode,
                let seconds = value.text.flatMap({ Double($0) }), 0 < seconds, seconds < 45
            {
                warn(
                    value.mark, "\(path) is so short that clients can fail during a switchover",
                    hint: "allow at least 45 seconds, which is the longest that clients are held")
            }
        }
        if isInSessionMode { sessionMode(view) }
        for (variable, value) in view["environment"].entries {
            guard let name = PoolerSettings.name(ofVariable: variable) else { continue }
            warn(
                value.keyMark,
                "pooler.environment.\(variable) has no effect, because Matriarch writes PgBouncer's configuration",
                hint: PoolerSettings.hint(forUnsupported: name)
                    ?? "set pooler.settings.\(name) instead")
        }
    }

    private mutating func sessionMode(_ view: View) {
        if view["whenBusy"].isPresent {
            warn(
                view["whenBusy"].keyMark,
                "pooler.whenBusy has no effect, because clients are not held in session mode",
                hint: "remove it, or add \(PoolMode.transaction.manifestLine)")
        }
        for name in PoolerSettings.ofReusedConnections where view["settings"][name].isPresent {
            warn(
                view["settings"][name].keyMark,
                "pooler.settings.\(name) has no effect, because each client gets a new server connection in session mode",
                hint: "remove it")
        }
        let fastClose = view["settings"]["server_fast_close"]
        if desired.migration != nil, fastClose.text == "0" {
            warn(
                fastClose.mark,
                "pooler.settings.server_fast_close is 0, so clients in session mode keep reading stale rows after a cutover",
                hint: "remove this setting for the duration of the migration")
        }
    }
}
