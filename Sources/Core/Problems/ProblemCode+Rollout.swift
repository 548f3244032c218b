/// Rolling updates, switchovers and repairs.
extension ProblemCode {
    static let rollout = Topic(
        title: "Members and rolling updates",
        codes: [
            .unloggedTablesEmptied, .slotsLost, .sessionsTerminated, .backupInProgress,
            .activityUnknown, .synchronousStandbyOnSameServer, .preferredLeaderPending,
            .memberLeftAlone, .changeBreaksMember, .cannotCloneLeader, .noSpaceForReplica,
            .dataSizeUnknown, .majorVersionUnchanged, .majorVersionMismatch, .planAgain,
            .scaleDownWithoutLeader, .membersCannotReachEtcd, .possibleDataLoss, .dataWithoutEtcd,
            .externalEtcdUnavailable, .clusterNameMismatch, .namespaceMismatch, .etcdNotDeclared,
            .etcdV3Required, .unsupportedUsers, .systemIdentifierMismatch,
            .memberOnUndeclaredServer, .projectDirectoryMismatch, .oldComposeFiles,
            .dataLocationChanged, .unknownVolumes, .replicaSharesServer,
        ])

    static let unloggedTablesEmptied = Self(
        "unlogged-tables-emptied", "The plan empties unlogged tables",
        cause: """
            Unlogged tables are not replicated. This plan moves the leader role to another member \
            or recreates the leader, after which the tables that its impact lists are empty. It requires `--accept data-loss`.
            """,
        remedy: """
            If you need their rows, run `ALTER TABLE name SET LOGGED` or dump the tables before \
            you apply. Otherwise, list them in `postgres.disposable.tables` (docs/change/image-updates.md).
            """)

    static let slotsLost = Self(
        "slots-lost", "Replication slots or their positions will be lost",
        cause: """
            Patroni carries only declared replication slots over to a new leader. It also drops \
            undeclared, inactive slots on the leader after PostgreSQL restarts and after it \
            creates a slot itself. Before Patroni 3.2, even declared physical slots lose their \
            position in a switchover. The consumers of such slots may miss changes, so the plan requires `--accept data-loss`.
            """,
        remedy: """
            Declare all listed slots in `postgres.slots`, and apply that change on its own first. \
            List those that may be lost in `postgres.disposable.slots`. \
            To preserve the position of physical slots, use an image with Patroni 3.2 or later \
            (docs/change/image-updates.md).
            """)

    static let sessionsTerminated = Self(
        "sessions-terminated", "The plan terminates client sessions",
        cause: """
            The plan restarts, recreates or removes members that have clients connected. Their \
            open transactions are rolled back, and the clients must reconnect.
            """,
        remedy: """
            Apply at a quiet time, or let long transactions finish first.
            """)

    static let backupInProgress = Self(
        "backup-in-progress", "A backup or dump is running on a member",
        cause: """
            The plan takes down a member on which a backup or dump is running. `apply` waits for \
            it to finish, without a time limit. A step that removes the member does not wait, and \
            interrupts it.
            """,
        remedy: """
            Wait for the backup or dump to finish, or cancel it.
            """)

    static let activityUnknown = Self(
        "activity-unknown", "The plan was made without the members' activity statistics",
        cause: """
            The plan was made from a saved observation that does not include PostgreSQL's activity. The plan \
            therefore cannot report which sessions, replication slots and unlogged tables it affects, or whether \
            WAL archiving is failing.
            """,
        remedy: """
            Run `matriarch plan` against the live servers before you apply.
            """)

    static let synchronousStandbyOnSameServer = Self(
        "synchronous-standby-on-same-server", "The synchronous standby is on the leader's server",
        cause: """
            The leader's server is about to be stopped. In synchronous mode, Patroni only switches \
            over to a synchronous standby, and that standby is on the same server.
            """,
        remedy: """
            Give the standby the tag `nosync` in the manifest and apply, so that Patroni chooses a \
            standby on another server. Then try again.
            """)

    static let preferredLeaderPending = Self(
        "preferred-leader-pending", "The switchover to the preferred leader is postponed",
        cause: """
            The member that `rollout.preferredLeader` or `rollout.preferredZone` names is not the leader, and this plan does \
            not switch over to it. The note gives the reason: disk space is low, a member is not \
            streaming, or another member is the synchronous standby.
            """,
        remedy: """
            Fix the problem that the note describes, if any. A later apply then performs the switchover.
            """)

    static let memberLeftAlone = Self(
        "member-left-alone", "The plan leaves an unhealthy member unchanged",
        cause: """
            The member is being cloned, is starting or is recovering, or a restart would not fix it: for \
            example, it has no leader to stream from, its container is paused, or no Patroni responds. \
            Interrupting a clone or a recovery would only make it start over. The note gives the reason.
            """,
        remedy: """
            Follow the advice in the note, if there is any. Otherwise wait, and apply again when \
            `matriarch status` reports a healthy cluster. Patroni recovers a crashed or stopping \
            leader automatically; restart its container only if its log stops growing. If no \
            Patroni responds, check the servers' load and the network to Patroni's ports.
            """)

    static let changeBreaksMember = Self(
        "change-breaks-member", "A member is failing after a change",
        cause: """
            A member that already has a new image or setting fails to start or to stream, while \
            members without the change are healthy. The change is the likely cause, so Matriarch \
            does not roll it out further.
            """,
        remedy: """
            Read the member's log. PostgreSQL's own log is in \
            `\(Spilo.paths.serverLogs)` in the container. To roll back, put the old \
            value into the manifest, or `null` for a setting that had none, and apply. If the \
            member's data is the cause instead, apply with `--accept data-loss` to replace it.
            """)

    static let cannotCloneLeader = Self(
        "cannot-clone-leader", "A replica cannot be cloned from the leader",
        cause: """
            Before it deletes a replica's data, Matriarch tests that the replica can open the two replication \
            connections that a clone needs. The test failed or could not be run, or the clone would have to wait \
            for WAL archiving, which is failing. The replica keeps its data.
            """,
        remedy: """
            Fix the cause given in the message, such as the network, the replication password or \
            `max_wal_senders`. Then try again.
            """)

    static let noSpaceForReplica = Self(
        "no-space-for-replica", "There is not enough disk space for a new replica",
        cause: """
            A new replica starts as a copy of the leader's data, and its server has less free disk \
            space than that copy needs.
            """,
        remedy: """
            Free up disk space, mount a larger disk (docs/setup/sizing.md), or put the member on \
            another server.
            """)

    static let dataSizeUnknown = Self(
        "data-size-unknown", "The disk space for a new replica could not be checked",
        cause: """
            The leader did not report the size of its data, so Matriarch cannot tell whether a \
            copy fits on the new replica's server.
            """,
        remedy: """
            Compare the output of `df -h` on that server with the size of the leader's data before \
            you apply.
            """)

    static let majorVersionUnchanged = Self(
        "major-version-unchanged", "A new image does not upgrade PostgreSQL",
        cause: """
            Each Spilo image includes several major versions of PostgreSQL and starts the one that \
            matches the data. Changing the image, for example from spilo-16 to spilo-17, does not \
            change the major version.
            """,
        remedy: """
            No action is needed. To move to another major version, see docs/change/upgrades.md.
            """)

    static let majorVersionMismatch = Self(
        "major-version-mismatch", "The image or PGVERSION does not match the data",
        cause: """
            The data belongs to a major version that the declared image does not include, or \
            `PGVERSION` or `postgres.version` names a version that the cluster cannot run. Neither a new image nor `PGVERSION` upgrades \
            the data.
            """,
        remedy: """
            Use an image that includes the running version. Remove `PGVERSION` from the manifest, \
            or set it to that version. For major upgrades, see docs/change/upgrades.md.
            """)

    static let planAgain = Self(
        "plan-again", "Another plan is needed after this apply",
        cause: """
            This plan first brings back etcd or the members. Other changes can only be planned \
            once the cluster is running and has a leader.
            """,
        remedy: """
            Apply this plan. When there is a leader and all servers respond, run `plan` and \
            `apply` again.
            """)

    static let scaleDownWithoutLeader = Self(
        "scale-down-without-leader", "A member cannot be removed while there is no leader",
        cause: """
            The manifest declares fewer members than the cluster has, and the cluster has no leader. The member \
            that would be removed may have the newest data.
            """,
        remedy: """
            Keep the member in the manifest until there is a leader. If it does not belong to this \
            cluster, move it to another compose project.
            """)

    static let membersCannotReachEtcd = Self(
        "members-cannot-reach-etcd", "No member can reach etcd",
        cause: """
            etcd responds to Matriarch, but no PostgreSQL member has reached it for some time, so \
            there is no leader. A restart would not help, and a member that restarts in this state \
            cannot even serve reads.
            """,
        remedy: """
            Check the network and firewalls between the members and etcd. The members recover \
            automatically once they reach it. If you use an external etcd and it was recreated, \
            run `matriarch recover`.
            """)

    static let possibleDataLoss = Self(
        "possible-data-loss", "Other members may have newer data than the next leader",
        cause: """
            A recreated etcd has no record of the last leader. The plan starts the member with the \
            newest known data first, and the other members discard any rows that it lacks. Some of \
            those members may have more data.
            """,
        remedy: """
            Run `matriarch recover cluster.yaml --dry-run` to compare the members' data before you \
            accept the loss.
            """)

    static let dataWithoutEtcd = Self(
        "data-without-etcd", "The members' data exists, but etcd has no record of the cluster",
        cause: """
            The members' containers are gone and their volumes remain, but etcd has no record of \
            the cluster, or a server could not be checked. Matriarch cannot tell which member has \
            the newest data.
            """,
        remedy: """
            Make sure that all servers are reachable. Restore etcd's volume, or move the members' \
            volumes away to start a new cluster.
            """)

    static let externalEtcdUnavailable = Self(
        "external-etcd-unavailable", "Matriarch cannot use the external etcd",
        cause: """
            A restore or recovery must reset Patroni's leader state in etcd. The etcd in \
            `etcd.endpoints` is not responding, or it requires credentials that Matriarch does not \
            have.
            """,
        remedy: """
            Repair etcd; Matriarch does not manage an external etcd. If it requires credentials, \
            restore a copy alongside the cluster (docs/repair/restore.md), or use `patronictl`.
            """)

    static let replicaSharesServer = Self(
        "replica-shares-server", "A new replica shares its server with another member",
        cause: """
            Both members compete for the server's memory and disk, and they fail together.
            """,
        remedy: """
            To gain redundancy, add a server to `nodes` before you add the replica (docs/change/scaling.md).
            """)
}
