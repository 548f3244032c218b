/// The settings with which one framework or driver survives the loss of a server. `all` has the profiles.
package struct ClientProfile: Sendable {
    package let name: String
    /// The syntax of a URL that carries all settings; `nil` if the client has none.
    var url: ClientConnection.URLSyntax?
    var takesOneHost = false
    /// Whether it can detect a silent server only by a timeout for responses.
    var limitsQueries = false
    /// Whether it cannot set `tcp_user_timeout`.
    var needsSysctls = false
    var remark: String?
    /// Code or configuration; `nil` if the two URLs are all that the client needs.
    var template: String?

    /// The text to paste, without a final line break.
    package func settings(for connection: ClientConnection) -> String {
        guard let template else { return variables(for: connection) ?? "" }
        var values = values(of: connection)
        for (name, value) in self.values(of: connection.direct) { values["direct.\(name)"] = value }
        return template.split(separator: "\n", omittingEmptySubsequences: false).compactMap {
            // Every second part is a name. A value is never searched for names.
            let parts = $0.split(separator: "@", omittingEmptySubsequences: false).enumerated()
                .map { $0.isMultiple(of: 2) ? String($1) : values[String($1)] }
            return parts.contains(nil) ? nil : parts.compactMap(\.self).joined()
        }.joined(separator: "\n")
    }

    /// `nil` if no URL can carry the settings.
    package func url(for connection: ClientConnection) -> String? { url.map(connection.url) }

    /// The lines of a `.env` file; `nil` if no URL can carry the settings.
    package func variables(for connection: ClientConnection) -> String? {
        url.map {
            ClientConnection.assignments([
                ("DATABASE_URL", connection.url($0)), ("DIRECT_URL", connection.direct.url($0)),
            ])
        }
    }

    /// The kernel settings that stand in for the socket options which this client cannot set. Five retransmissions
    /// take 13 seconds.
    var sysctls: [String] {
        guard needsSysctls else { return [] }
        let keepalive = ClientTimeouts.keepalive
        return [
            "net.ipv4.tcp_retries2=5", "net.ipv4.tcp_keepalive_time=\(keepalive.idle)",
            "net.ipv4.tcp_keepalive_intvl=\(keepalive.interval)",
            "net.ipv4.tcp_keepalive_probes=\(keepalive.count)",
        ]
    }

    /// What the user has to know besides the settings.
    /// - Parameter isURL: only the URL is printed, and not the whole settings.
    package func remarks(for connection: ClientConnection, isURL: Bool = false) -> [String] {
        var remarks = [remark].compactMap(\.self)
        if takesOneHost, connection.hosts.count > 1 {
            remarks.append(
                "\(name) accepts only one host, so these settings stop working with \(connection.hosts[0])."
                    + " Set dnsName in the manifest, or use --for haproxy (docs/setup/connect.md).")
        }
        if limitsQueries, !connection.isDirect, !isURL || url != .prisma {
            remarks.append(
                connection.queryLimit.map {
                    "With these settings, the server cancels a statement after \($0.statementSeconds) seconds,"
                        + " because \(name) takes \($0.responseSeconds) seconds without a response for a dead server."
                        + " Run longer statements on the direct connection."
                }
                    ?? "These settings have no timeout for responses, because a write could commit after it."
                    + " With this pooler, \(name) needs the sysctls below to notice a dead server (docs/setup/connect.md)."
            )
        }
        if !sysctls.isEmpty {
            remarks.append(
                "To notice a dead server sooner, also set these sysctls for the application's container: "
                    + sysctls.joined(separator: " "))
        }
        return remarks
    }

    /// Strings are literals that Python, JavaScript, Go and YAML read alike. ERB must not find a tag in them.
    private func values(of connection: ClientConnection) -> [String: String] {
        let timeouts = connection.timeouts
        let strings: [String: String?] = [
            "hosts": connection.hosts.joined(separator: ","), "host": connection.hosts.first,
            "database": connection.database, "role": connection.role,
            "migrationRole": connection.migrationRole,
            "password": connection.password?.reveal(), "caFile": connection.caFile,
            "sslmode": connection.usesTLS ? "verify-full" : nil, "url": url(for: connection),
            "portableURL": connection.url(.portable), "hostlessURL": connection.url(.hostless),
            "options": connection.queryLimit?.options, "image": "\(connection.proxyImage)",
        ]
        let numbers = [
            "port": Int(connection.port), "loginSeconds": timeouts.login,
            // Ruby's pg 1.4 tries the next host only if the kernel gives up before this limit.
            "patientLoginSeconds": max(timeouts.login, timeouts.silence + 2),
            "connectMilliseconds": 1000 * timeouts.connect,
            "responseMilliseconds": 1000 * (connection.queryLimit?.responseSeconds ?? 0),
            "connectSeconds": timeouts.connect, "checkSeconds": timeouts.connect * 2 / 3,
            "silenceMilliseconds": 1000 * timeouts.silence,
            "keepaliveIdle": ClientTimeouts.keepalive.idle,
            "keepaliveInterval": ClientTimeouts.keepalive.interval,
            "keepaliveCount": ClientTimeouts.keepalive.count,
        ]
        var values = strings.compactMapValues {
            $0.map { JSONValue.quote($0).with("\\u003c", inPlaceOf: "<") }
        }
        values.merge(numbers.mapValues(String.init)) { $1 }
        values["hostArray"] = "[\(connection.hosts.map(JSONValue.quote).joined(separator: ", "))]"
        values["servers"] = connection.addresses.enumerated()
            .map { "server server-\($0 + 1) \($1.bracketed):\(connection.port)" }
            .joined(separator: "\n        ")
        values[""] = "@"
        if connection.caFile != nil { values["ifCA"] = "" }
        if connection.sharesSessions { values["ifPooled"] = "" }
        return values
    }
}
