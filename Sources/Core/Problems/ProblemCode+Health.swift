/// Outages and clusters without a leader.
extension ProblemCode {
    static let health = Topic(
        title: "Cluster health",
        codes: [
            .noLeader, .splitBrain, .leaderNotReady, .etcdStopped, .etcdQuorumLost,
            .replicasTooFarBehind, .memberRewound,
            .leaderDiskFull, .transactionIdsExhausted, .readOnlyDefault, .databaseClosed,
            .collationMismatch, .leaderRejectsWrites,
            .synchronousStandbyMissing, .noRouteToLeader, .clusterDataMissing, .patroniPaused,
            .failsafeActive, .memberStarting, .memberDown, .patroniNotResponding,
            .replicaNotStreaming, .memberCannotReachEtcd, .noFailoverCandidate,
            .frequentLeaderChanges, .dataNotInVolume, .memberUndeclared, .scaleDownPending,
            .connectionsExhausted,
            .dataCorruption, .transactionIdWraparound, .longTransaction, .preparedTransaction,
            .slotRetainingWal, .walArchivingFailing, .walArchivingInactive,
            .customCertificateExpiring, .postgresEndOfLife, .statisticsUnavailable,
            .containerMissing, .containerUnhealthy, .componentFailing, .componentNotAdopted,
            .outOfMemory, .processCrashed, .diskSpaceLow, .diskFillingWithWal, .clockSkew,
            .serverInMaintenance, .stateUnknown, .loginRefused, .serverLacksResource,
            .continuingError, .configurationCannotStart,
        ])

    static let noLeader = Self(
        "no-leader", "The cluster has no leader", kinds: [.cluster],
        cause: """
            No member reports being the leader (primary), so writes are failing. Patroni normally \
            elects a new leader when the leader lock expires. It cannot if tags exclude every \
            running replica, if none is a synchronous standby, or if too few standbys run in quorum \
            mode. The message then gives the reason. Until there is a leader, Matriarch does not \
            recreate healthy members.
            """,
        remedy: """
            Wait for the election, or bring back a member that `status` names. If members or etcd \
            are stopped, run `matriarch start cluster.yaml`. Otherwise read the logs, and see what \
            a recovery would do (docs/repair/recover.md):

                matriarch logs cluster.yaml postgres --errors
                matriarch recover cluster.yaml --dry-run
            """)

    static let splitBrain = Self(
        "split-brain", "More than one member claims to be the leader", kinds: [.cluster],
        cause: """
            Several members report being the leader, or PostgreSQL still runs as a primary on a replaced leader whose \
            Patroni has hung or crashed. Each may have accepted writes that the others \
            lack. While several members report being the leader, Matriarch changes nothing in PostgreSQL.
            """,
        remedy: """
            A leader that was cut off from the network may need a minute to step down. If the \
            problem persists, stop your applications from writing if you can. Do not restart \
            members manually, and do not resume a paused Patroni: it would discard the rows of one \
            of these members. Compare their data, then choose the member to keep \
            (docs/repair/recover.md):

                matriarch recover cluster.yaml --dry-run
            """)

    static let leaderNotReady = Self(
        "leader-not-ready", "The leader is not accepting connections", kinds: [.cluster],
        cause: """
            A member holds the leader lock, but its PostgreSQL is starting, stopping, has crashed \
            or hangs. A leader that is starting is usually performing crash recovery. A leader hangs \
            if it does not respond to Patroni in time, if a login gets no answer for five seconds, or \
            if clients wait for WAL and none is flushed for three seconds. The code also covers a \
            leader whose Patroni keeps the lock while its REST API is not responding. HAProxy then \
            routes writes nowhere, and the member's container has to be restarted.

            Patroni fails over once a start has taken `primary_start_timeout`. It does not fail over \
            from a hung PostgreSQL while it can renew the lock.
            """,
        remedy: """
            Check the leader's log, load and disk. Do not restart a leader that is starting: crash \
            recovery would begin again. To promote a replica now, run the `matriarch switchover` \
            command that `status` prints (docs/operate/operations.md). With synchronous replication, that \
            loses no confirmed commit.
            """)

    static let etcdStopped = Self(
        "etcd-stopped", "etcd is stopped, so no leader can be elected", kinds: [.cluster],
        cause: """
            At least half of etcd's members are stopped. Patroni needs an etcd quorum to elect a \
            leader.
            """,
        remedy: """
            Run `matriarch start cluster.yaml`. Patroni then elects a leader.
            """)

    static let etcdQuorumLost = Self(
        "etcd-quorum-lost", "Too many servers are lost for etcd to have a quorum",
        kinds: [.cluster],
        cause: """
            At least half of etcd's members are on servers that are unreachable or have left the manifest. \
            The remaining members cannot form a quorum, so Patroni cannot elect a leader.
            """,
        remedy: """
            If enough of those servers come back, the cluster recovers without a command. If they are lost \
            for good, keep them switched off, remove them from the manifest, and run:

                matriarch recover cluster.yaml --dry-run

            See docs/repair/replace-server.md#if-there-is-no-leader.
            """)

    static let memberRewound = Self(
        "member-rewound", "A member was rewound after a failover", kinds: [.rewind],
        cause: """
            A member, usually the former leader, had WAL that the new leader lacks. Patroni discarded that WAL \
            with pg_rewind, so that the member can follow the new leader. With asynchronous replication, it may \
            have contained confirmed commits. With a synchronous standby, it contained only commits that no client \
            saw confirmed, and those of sessions that turn `synchronous_commit` off. The warning lasts for a day.
            """,
        remedy: """
            The member needs no repair. With asynchronous replication, check whether the application's last writes \
            before the failover exist, and consider `postgres.synchronous: true`.
            """)

    static let replicasTooFarBehind = Self(
        "replicas-too-far-behind", "Every replica is too far behind to be promoted",
        kinds: [.cluster],
        cause: """
            The leader is gone, and every replica is further behind than `maximum_lag_on_failover` allows. \
            Patroni therefore promotes none of them.
            """,
        remedy: """
            Bring the old leader back if its data still exists. Otherwise `matriarch recover` \
            promotes a replica, and the transactions in the missing WAL are lost. Run it with \
            `--dry-run` first to see how much WAL that is. The figure is a lower bound, because \
            Patroni records the leader's position only once per `loop_wait`.
            """)

    static let leaderDiskFull = Self(
        "leader-disk-full", "The leader's disk is full", kinds: [.cluster],
        cause: """
            The leader has less than 16 MiB of free disk space, which is one WAL segment, or its \
            log shows writes that failed for lack of space.
            """,
        remedy: """
            Switch over to a replica that has free space. Create a backup afterwards, because \
            the WAL archive may have a gap:

                matriarch switchover cluster.yaml --to postgres-2 --accept lose-backups

            Then free up disk space as described under `disk-space-low`. Never delete PostgreSQL's \
            files, especially those in `pg_wal`.

            PostgreSQL cannot shut down cleanly on a full disk. Unless every commit waits for a \
            synchronous standby that then becomes the leader, the switchover can lose the last commits, and also requires \
            `--accept data-loss`. To avoid that, free up disk space first. You must also do so in \
            the middle of a rolling update, because the replica's new image is checked on the \
            leader's server. Do not use `patronictl switchover`, which can hang on a full disk.
            """)

    static let transactionIdsExhausted = Self(
        "transaction-ids-exhausted", "The leader has run out of transaction IDs", kinds: [.cluster],
        cause: """
            PostgreSQL refuses writes to prevent transaction ID wraparound when 3 million IDs are \
            left (1 million before PostgreSQL 14).
            """,
        remedy: """
            Clear whatever is holding back `VACUUM`: long transactions, prepared transactions and inactive \
            replication slots. Then run the `VACUUM` command that `matriarch status` prints.
            """)

    static let readOnlyDefault = Self(
        "read-only-default", "Transactions are read-only by default", kinds: [.cluster],
        cause: """
            Someone set `default_transaction_read_only` for the whole server or for the \
            application's database. The server-wide setting is not reported if the manifest \
            declares it.
            """,
        remedy: """
            If the setting is no longer needed, remove it from the PostgreSQL configuration, or \
            run `ALTER DATABASE name RESET default_transaction_read_only`. After resetting it for \
            a database, have clients reconnect.
            """)

    static let databaseClosed = Self(
        "database-closed", "A declared database refuses connections", kinds: [.cluster, .login],
        cause: """
            The database has `ALLOW_CONNECTIONS false` or a connection limit of 0, its owner lacks `CONNECT`, or a \
            `DROP DATABASE` was interrupted. The database in `postgres.database` is also reported if it is missing. \
            For that database, the cluster counts as down.

            Matriarch also logs in to the declared databases on the leader, and reports the first failure with \
            PostgreSQL's message. If a file of the database is damaged, switch over and rebuild the former leader.
            """,
        remedy: """
            If the database no longer has to be closed, run the command from the message. If it was dropped, \
            restore it (docs/repair/restore.md). To start with an empty one, list it under `postgres.databases` and apply.
            """)

    static let collationMismatch = Self(
        "collation-mismatch", "A database was created with another collation version",
        kinds: [.damage],
        cause: """
            The image has another version of glibc or ICU than the one that built the database's indexes. If the \
            order of text has changed, queries miss rows and unique constraints admit duplicates. PostgreSQL records \
            the version since release 15.

            `status` reports this as a warning.
            """,
        remedy: """
            In each database that the message names, rebuild the indexes, and then record the new version:

                matriarch psql cluster.yaml --database NAME -- -c 'REINDEX DATABASE CONCURRENTLY NAME'
                matriarch psql cluster.yaml -- -c 'ALTER DATABASE NAME REFRESH COLLATION VERSION'
            """)

    static let leaderRejectsWrites = Self(
        "leader-rejects-writes", "The leader is rejecting writes", kinds: [.cluster],
        cause: """
            The leader's log shows a failed write within the last minute, for example because of \
            an I/O error, a disk quota or a read-only file system. The message quotes the log.
            """,
        remedy: """
            Fix the cause that the log names. For details, run `matriarch logs cluster.yaml \
            postgres --errors`.
            """)

    static let synchronousStandbyMissing = Self(
        "synchronous-standby-missing", "Commits are waiting for a synchronous standby",
        kinds: [.cluster],
        cause: """
            With synchronous replication, every commit waits until a standby confirms it. Either \
            commits have waited ten seconds for the standbys that the message names, or no replica \
            is streaming and `synchronous_mode_strict` or `synchronous_standby_names` requires one.
            """,
        remedy: """
            If a standby is named, check its disk, its network and its log. PostgreSQL disconnects a \
            silent standby after `wal_sender_timeout`, and Patroni then uses another replica.

            If no replica is streaming, repair one; `matriarch plan` shows how. If none can return \
            soon, apply the setting that `status` prints, which lets commits return without a \
            standby. New rows then exist on only one server. If the replicas' servers are lost for \
            good, see docs/repair/replace-server.md.
            """)

    static let noRouteToLeader = Self(
        "no-route-to-leader", "Clients cannot reach the leader", kinds: [.cluster],
        cause: """
            The leader is running, but every HAProxy is stopped or cannot reach it, or every PgBouncer is \
            stopped, cannot reach it or refuses logins.
            """,
        remedy: """
            Read the log with `matriarch logs cluster.yaml haproxy --errors`, or with `pooler` in place \
            of `haproxy`. Check that the servers can reach each other on the Patroni and PostgreSQL \
            ports. `matriarch apply` starts a stopped HAProxy or PgBouncer, and restores the password \
            of PgBouncer's database role.
            """)

    static let clusterDataMissing = Self(
        "cluster-data-missing", "A cluster existed here, but its data is missing",
        kinds: [.cluster],
        cause: """
            The project directory shows that a cluster existed on these servers, but no member has \
            a container or data. Or Patroni runs, and finds every data directory empty. Often a data disk is not \
            mounted. Creating a new, empty cluster \
            requires `--accept data-loss`.
            """,
        remedy: """
            Mount the missing disk and restart docker. If the data is really lost, restore it from \
            the backups (docs/repair/restore.md):

                matriarch restore cluster.yaml --to latest --in-place --accept data-loss
            """)

    static let patroniPaused = Self(
        "patroni-paused", "Patroni is paused", kinds: [.pause],
        cause: """
            In Patroni's maintenance mode there is no automatic failover, and Patroni does not \
            start a stopped PostgreSQL. Matriarch does not change PostgreSQL during a pause.

            `status` reports this as critical.
            """,
        remedy: """
            Pause Patroni only while you work on PostgreSQL manually. When you are finished, run \
            `matriarch resume cluster.yaml`.
            """)

    static let failsafeActive = Self(
        "failsafe-active", "Patroni is in failsafe mode", kinds: [.etcd],
        cause: """
            Patroni cannot reach etcd. With `failsafe_mode`, the leader keeps accepting writes for \
            as long as it can reach every other member. No failover is possible, and Matriarch \
            does not change PostgreSQL until failsafe mode ends.
            """,
        remedy: """
            Check that etcd is running and that the members can reach it. `matriarch plan` shows \
            how to repair etcd. If etcd was recreated, restart every member, starting with the \
            leader. If etcd's data is lost, follow the steps in the blocker's message.
            """)
}
