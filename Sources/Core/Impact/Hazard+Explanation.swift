extension Hazard {
    /// The impact of a step whose stage sets this hazard; `nil` if the step's disruption says it all.
    var impact: Impact? {
        let kind: Impact.Kind? =
            switch self {
            case .adopt, .repeated, .outage: nil
            case .dataLoss, .unfenced: .dataLost
            case .loseBackups: .backupsLost
            case .collation, .detachData: .dataUnreachable
            case .irreversible: .irreversible
            case .closePorts, .loginOptions, .passwords, .authority, .sourceLogins: .accessLost
            case .openPorts, .privilegedRole: .accessGained
            case .endSessions, .sourceSubscribers: .serviceInterruption
            case .singleCopy, .backupKey, .unfinished: .reducedProtection
            case .replicaIdentity: .lowerLimits
            case .poolMode: .changedBehavior
            }
        let text = self == .dataLoss ? "data is deleted or replaced" : meaning
        return kind.map { Impact($0, "\(text)", requires: self) }
    }

    /// The hazard in the form that `matriarch explain` prints.
    package var explanation: ProblemCode {
        ProblemCode(
            rawValue, "Hazard: \(meaning)", cause: details.cause,
            remedy: "\(details.precaution) Then repeat the command with `--accept \(rawValue)`.")
    }

    private var details: (cause: String, precaution: String) {
        switch self {
        case .dataLoss:
            (
                "A step deletes or replaces a volume, a replica's data, a database, a role, a replication"
                    + " slot, or the cluster's data. A member with older data may also become the leader,"
                    + " as in a switchover from an asynchronous leader whose disk is full."
                    + " A leader change loses the rows of unlogged tables and undeclared replication slots."
                    + " With a setting such as fsync: off, the data can be corrupted.",
                "Make sure that the data is no longer needed, or that a backup has it. If a full disk is"
                    + " the cause, free up disk space if you can."
            )
        case .outage:
            (
                "A step breaks etcd's quorum, leaves no application that can write to a database, or stops the only member, the"
                    + " only strict synchronous replica, the last HAProxy, or the only container of a service."
                    + " Or verify --failover makes the leader fail.",
                "Choose a time at which applications may fail."
            )
        case .adopt:
            (
                "The servers have containers or files that Matriarch did not create.",
                "Check that they belong to this cluster; see docs/setup/takeover.md."
            )
        case .singleCopy:
            (
                "Either only one member will have the data, so there is no failover, or commits no longer"
                    + " wait for a standby or for the disk, so a failure can lose confirmed commits.",
                "Take a backup, or keep the defaults of `postgres.synchronous` and `synchronous_commit`."
            )
        case .closePorts:
            (
                "Containers accept connections that the manifest does not allow. If no earlier manifest"
                    + " allowed them either, they stay open until you accept this hazard, and the rest of"
                    + " the plan is applied meanwhile.",
                "Check that no client relies on these connections; see docs/operate/network.md."
            )
        case .loginOptions:
            (
                "PgBouncer ignores the settings in a client's options parameter today, and will apply or refuse them.",
                "Check which settings your clients send; see docs/setup/pooler.md."
            )
        case .poolMode:
            (
                "The manifest gives a running PgBouncer another pool_mode. Without that setting, it means session mode.",
                "To keep the current mode, add the line that the plan prints; see docs/setup/pooler.md."
            )
        case .collation:
            (
                "The new image sorts text differently. Without this hazard, apply stops at the step that"
                    + " compares the images.",
                "Prepare to reindex all databases; see docs/change/image-updates.md."
            )
        case .repeated:
            (
                "The same restore has already run, or the same change had no effect. Without this hazard, the"
                    + " rest of the plan is applied.",
                "Fix what kept the first attempt from working."
            )
        case .passwords:
            (
                "The password of the superuser or of the replication user changes.",
                "Check that the new secret is intended; see docs/operate/secrets.md."
            )
        case .endSessions:
            (
                "With pooler.whenBusy: end, a switchover terminates the transactions that keep PgBouncer from"
                    + " pausing.", "Check that no important job is running."
            )
        case .authority:
            (
                "Another CA signs the certificates, or the previous CA is no longer trusted.",
                "Make all clients trust the new CA; see docs/operate/tls.md."
            )
        case .openPorts:
            (
                "A port, a firewall rule or a login rule admits connections that are refused today.",
                "Check that the plan's impact lists only the sources that you intend."
            )
        case .irreversible:
            (
                "A step upgrades PostgreSQL or etcd, enables TLS, extends the object lock of backups, or brings an image"
                    + " with which Spilo updates TimescaleDB or PostGIS. Or a migration's source cannot follow the"
                    + " cluster after the cutover.",
                "Try the change on a staging cluster; see docs/change/rollback.md."
            )
        case .replicaIdentity:
            (
                "The source of a migration has tables without a primary key, which get REPLICA IDENTITY FULL.",
                "Add primary keys where you can; see docs/setup/migrate.md."
            )
        case .sourceLogins:
            (
                "The cluster's pooler can log in to the source only if both store the same SCRAM secret. The passwords do not change.",
                "Omit this consent if the source has its own pooler with such secrets, or clients without SCRAM."
            )
        case .sourceSubscribers:
            (
                "A publication FOR ALL TABLES in the source also sends the migration's own tables.",
                "First run the statements that the plan shows on each subscriber."
            )
        case .privilegedRole:
            (
                "A role gains createrole, replication or bypassrls, or a membership that leads to one of them"
                    + ", to superuser, to pg_read_all_data or to pg_write_all_data. Or a service gets Docker's socket, the cluster's files or a superuser's secret.",
                "Check that you trust the role's users or the service with all data."
            )
        case .loseBackups:
            (
                "A shorter retention deletes older backups, the cluster stops using a storage location, or backups or"
                    + " WAL archiving end. Or the leader changes while WAL archiving fails, so that earlier backups"
                    + " cannot be restored to any time after that gap.",
                "Check that you no longer need these backups, and keep their encryption keys if you do. If archiving"
                    + " fails, repair it first, or take a backup afterwards; see docs/operate/backups.md."
            )
        case .backupKey:
            (
                "The backup encryption key differs from the servers' key, or encryption is switched on or"
                    + " off. The servers keep the previous key, and the plan takes a full backup.",
                "If this is a mistake, restore the secret. Otherwise, keep a copy of both keys; see docs/operate/backups.md."
            )
        case .unfinished:
            (
                "The servers record an upgrade, a migration or a restore that is not finished. The operation may make it harder to finish or to roll back.",
                "Finish that procedure first if you can; see docs/operate/operations.md."
            )
        case .unfenced:
            (
                "promote cannot reach some servers of the old primary site, so it cannot stop their members. Writes that they accept from now on are abandoned.",
                "Make sure that those servers are switched off, or that no client reaches them."
            )
        case .detachData:
            (
                "A container continues without its existing data, because its server, volume, storage backend"
                    + " or database changes. The old data is kept, but new data is written elsewhere.",
                "To keep a service in place, set its node. Otherwise, copy the data first."
            )
        }
    }
}
