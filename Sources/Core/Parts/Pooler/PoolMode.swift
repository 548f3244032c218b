/// When PgBouncer takes a server connection back from a client (`docs/decisions/0040`).
package enum PoolMode: String, CaseIterable, Sendable {
    /// Each client has a session of its own, as on a direct connection.
    case session
    /// Clients share sessions, which lets PgBouncer hold them during a switchover.
    case transaction, statement

    static let setting = "pool_mode"

    /// The line under `pooler` that selects this mode.
    var manifestLine: String { "settings: { \(Self.setting): \(rawValue) }" }

    /// What an application has to know before it uses a mode in which clients share sessions.
    package static let restriction =
        "clients share sessions, so the application must not use SET, temporary tables, LISTEN or"
        + " advisory locks outside a transaction"
}

extension Pooler {
    var mode: PoolMode { settings[PoolMode.setting].flatMap(PoolMode.init) ?? .session }

    var isInSessionMode: Bool { mode == .session }

    /// For how many seconds clients can wait in a hold, unless the pooler is in session mode.
    var longestWait: Double {
        let limits = PoolerSettings.waitingLimits.compactMap { settings[$0].flatMap { Double($0) } }
        return limits.filter { $0 > 0 }.min() ?? .infinity
    }

    /// For how many seconds a statement can wait for a server connection; 0 means no limit.
    func longestQueue(in desired: Desired) -> Double {
        settings["query_wait_timeout"].flatMap { Double($0) }
            ?? Double(desired.rollout.recoveryTimes.poolerQueue.components.seconds)
    }
}

extension ObservedNode {
    /// The mode in this server's configuration of PgBouncer; `nil` if it has none.
    var poolMode: PoolMode? {
        settings(in: "pooler/write.ini")?[PoolMode.setting].flatMap(PoolMode.init)
    }
}

extension Topology {
    /// The servers whose PgBouncer can hold its clients. In session mode, a pause would have to wait until every
    /// session has ended. The clients of a standby site do not write to its leader.
    var holdingPoolers: [NodeName] {
        guard let pooler = desired.pooler, !isStandbySite else { return [] }
        return pooler.nodes.filter { (poolModes[$0] ?? pooler.mode) != .session }
    }
}

extension Draft {
    /// The topology once the steps so far have given each PgBouncer that they reload its declared mode.
    var topologyAfterSteps: Topology {
        var topology = topology
        guard topology.poolModes.values.contains(where: { $0 != topology.desired.pooler?.mode })
        else {
            return topology
        }
        for case .container(let verb, let address, .component) in steps.map(\.action)
        where address.service == Pooler.service {
            switch verb {
            case .reload, .recreate, .create: topology.poolModes[address.node] = nil
            default: break
            }
        }
        return topology
    }
}

extension ImpactAssessment {
    /// Applications are written for one mode, so every change requires consent.
    func impacts(ofPoolMode change: SettingChange) -> [Impact] {
        guard let pooler = desired.pooler, let old = change.old.flatMap(PoolMode.init) else {
            return [.unknown("PgBouncer's \(PoolMode.setting)")]
        }
        let (kind, result): (Impact.Kind, Sentence) =
            switch pooler.mode {
            case .session:
                (
                    .lowerLimits,
                    "a switchover disconnects its clients, and each instance serves at most"
                        + " \(plural(pooler.defaultPoolSize(in: desired), "client")) of a role"
                )
            case .transaction: (.changedBehavior, "\(PoolMode.restriction)")
            case .statement: (.accessLost, "it refuses transactions with several statements")
            }
        return [
            Impact(
                kind,
                """
                PgBouncer changes to \(pooler.mode.rawValue) mode: \(result). To keep \(old.rawValue) mode, add this \
                line under pooler: \(old.manifestLine)
                """, requires: .poolMode, for: "\(old.rawValue) to \(pooler.mode.rawValue)")
        ]
    }
}
