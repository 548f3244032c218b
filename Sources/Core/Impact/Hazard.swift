/// What `--accept` has to name before `apply` does it.
package enum Hazard: String, Hashable, Sendable, CaseIterable, Comparable {
    case dataLoss = "data-loss"
    case outage
    case adopt
    case singleCopy = "single-copy"
    /// Ports that were open to others are closed: somebody may rely on them.
    case closePorts = "close-ports"
    /// PgBouncer begins to refuse logins whose `options` it ignored until now.
    case loginOptions = "login-options"
    /// A running PgBouncer gets another `pool_mode`.
    case poolMode = "pool-mode"
    /// Members get an image that may sort text otherwise than their indexes.
    case collation
    /// A container is made or changed once more for what did not change the last time.
    case repeated = "repeat"
    /// The superuser or the user for replication gets another password.
    case passwords
    /// Sessions are ended whose transactions keep clients from being held.
    case endSessions = "end-sessions"
    /// Another authority signs the certificates, or a former one counts no more.
    case authority
    /// Hosts or clients that are refused today can connect afterwards.
    case openPorts = "open-ports"
    /// A revert of the manifest does not undo the change: a major upgrade, TLS, an object lock, or a newer etcd.
    case irreversible
    /// Tables of a migration's source that have no key get `REPLICA IDENTITY FULL`.
    case replicaIdentity = "replica-identity"
    /// Roles of a migration's source get the cluster's SCRAM secrets.
    case sourceLogins = "source-logins"
    /// Subscribers of a migration's source receive a table that they may not have.
    case sourceSubscribers = "source-subscribers"
    /// A role or a service gains access to other roles' data, or a way to become a superuser.
    case privilegedRole = "privileged-role"
    /// Backups or WAL are deleted, no longer made, or no longer read by restores.
    case loseBackups = "lose-backups"
    /// New backups get another encryption key, or none.
    case backupKey = "backup-key"
    /// A container continues without the data that it has today.
    case detachData = "detach-data"
    /// An upgrade, a migration or a restore is unfinished, and the operation may interfere with it.
    case unfinished
    /// A site is promoted although servers of the other one could not be stopped.
    case unfenced
    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension Hazard {
    /// What somebody accepts by it.
    package var meaning: String {
        switch self {
        case .dataLoss: "data is deleted, replaced or put at risk"
        case .outage: "applications may fail"
        case .adopt: "Matriarch adopts or removes something that it did not create"
        case .singleCopy: "the data, or its newest commits, will have only one copy"
        case .closePorts: "external clients can no longer connect to these ports"
        case .loginOptions: "PgBouncer refuses logins with options that it ignores today"
        case .poolMode: "applications that rely on PgBouncer's current pool mode may fail"
        case .collation: "the collation may change, so indexes on text may miss rows"
        case .repeated: "the same change had no effect the last time"
        case .passwords: "logins with the old password are refused"
        case .endSessions: "sessions with a long-running transaction are terminated"
        case .authority: "connections that rely on the previous CA fail"
        case .irreversible: "the change cannot be undone"
        case .replicaIdentity: "updates of tables without a key get slower and write more WAL"
        case .sourceLogins: "a pooler that stores the source's SCRAM secrets can no longer log in"
        case .sourceSubscribers: "the source's logical replicas stop unless they have the new table"
        case .privilegedRole: "a role or service gains access beyond its own databases"
        case .openPorts: "hosts or clients that are refused today can connect"
        case .loseBackups: "backups or WAL are lost, or are no longer made"
        case .backupKey: "the encryption key of the backups changes"
        case .unfinished: "an unfinished upgrade, migration or restore is affected"
        case .unfenced: "the old primary site may still accept writes"
        case .detachData: "a container continues without its existing data"
        }
    }
}
