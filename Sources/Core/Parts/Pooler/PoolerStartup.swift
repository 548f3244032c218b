/// What PgBouncer does with the settings that a client sends at login: it applies them or refuses the login.
extension Pooler {
    /// Postgres does not report these settings. PgBouncer 1.24 accepts such a tracked setting and then drops it, so
    /// only versions that are known to apply them track them.
    private static let trackedSettings = [
        "default_transaction_isolation", "default_transaction_deferrable", "statement_timeout",
        "lock_timeout", "idle_in_transaction_session_timeout", "client_min_messages", "work_mem",
        "jit",
        // PgBouncer's default for this list.
        "IntervalStyle",
    ]

    static let alwaysIgnored = ",extra_float_digits"

    /// The lines of PgBouncer's configuration for startup parameters.
    ///
    /// JDBC always sends `extra_float_digits`, and Postgres's default is as precise. The leading comma keeps versions
    /// before 1.26.1 from looping forever on an empty name in `options` (CVE-2026-107349).
    var startupSettings: String {
        let ignored = "ignore_startup_parameters = \(Self.alwaysIgnored)"
        guard appliesLoginSettings else { return ignored }
        return ignored + "\ntrack_extra_parameters = " + Self.trackedSettings.joined(separator: ",")
    }

    var appliesLoginSettings: Bool { isKnownVersion(since: [1, 26, 1]) && !dropsLoginSettings }

    /// After a reset, PgBouncer takes a client's login settings to be in force, and does not send them again.
    var dropsLoginSettings: Bool {
        !isInSessionMode && settings["server_reset_query_always"] == "1"
    }

    /// Whether earlier versions wrote this server's configuration, which dropped a client's `options`.
    static func ignoresOptions(on node: ObservedNode) -> Bool {
        node.files["pooler/write.ini"]?.content.reveal()?.split(separator: "\n")
            .contains("ignore_startup_parameters = extra_float_digits,options") == true
    }

    /// Applications that send `options` can log in today, and may be refused afterwards.
    package func hazardsOfReload(on node: ObservedNode) -> Set<Hazard> {
        Self.ignoresOptions(on: node) ? [.loginOptions] : []
    }

    /// False also where the image's tag names no version.
    func isKnownVersion(since first: [Int]) -> Bool {
        PoolerHoles.version(of: image)?.isVersion(since: first) == true
    }
}

extension Draft {
    /// Reports what a reload does not change: PgBouncer reads `track_extra_parameters` only at its start, and keeps
    /// the limit of a role that leaves `[users]`.
    func warnOfSettingsThatNeedPoolerRestart() {
        guard let pooler = situation.desired.pooler else { return }
        let limited = pooler.nodes.flatMap { node -> [String] in
            guard
                case .present(_, let changes) = situation.standing(.init(Pooler.service, on: node)),
                changes.isEmpty,
                case .plain(let text)? = situation.node(node)?.files["pooler/write.ini"]?.content
            else { return [] }
            return PoolerText.limitedRoles(in: text.reveal())
        }
        let restart = "matriarch restart \(Pooler.service)"
        if pooler.nodes.compactMap(situation.node).contains(where: Pooler.ignoresOptions) {
            advise(
                code: .poolerLoginOptions,
                "PgBouncer currently ignores settings in the options connection parameter. After this apply,"
                    + " it will reject clients that send such settings. "
                    + (pooler.isKnownVersion(since: [1, 26, 1])
                        ? "To make it accept the settings listed in docs/setup/pooler.md, run: \(restart)"
                        : "Use ALTER ROLE … SET instead, or upgrade to PgBouncer 1.26.1 or later"))
        }
        let roles = situation.desired.postgres.catalog.roles
        let unlimited = Set(limited).filter { roles[$0].map { $0.connections == nil } ?? false }
        guard !unlimited.isEmpty else { return }
        advise(
            code: .poolerRestartNeeded,
            "PgBouncer keeps enforcing the old connection limit for"
                + " \(unlimited.sorted().abridged) until it restarts. Run: \(restart)")
    }
}
