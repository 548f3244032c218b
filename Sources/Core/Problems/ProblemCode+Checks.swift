extension ProblemCode {
    static let checks = Topic(
        title: "Checks of verify",
        codes: [
            .checkServers, .checkSingleLeader, .checkWritable, .checkReplication,
            .checkSynchronousCommit,
            .checkFailover, .checkFailoverLoss, .checkFence, .checkEtcdRedundancy, .checkService,
            .checkDrift,
            .checkDiskSpace,
            .checkWalArchiving, .checkEtcdSpace, .checkClocks, .checkLeaderStable,
            .checkDataVolumes, .checkDataCorruption, .checkCrashes, .checkErrors, .checkConnections,
            .checkWraparound, .checkLongTransactions, .checkReplicationSlots,
            .checkPostgresSupported, .checkMemberCertificates, .checkMigration, .checkLogins,
            .checkRolePrivileges,
            .checkTuning, .checkBudget,
            .checkReboot, .checkPasswordRequired, .operationalCheckFailed,
        ])

    static let checkSingleLeader = Self(
        "check-single-leader", "All members agree on one leader",
        cause: """
            Exactly one member must report being the leader (primary), and every reachable member must name that \
            member as the leader. The check fails if there is no leader, if there are several, or if a member names \
            a different one. The result is unknown if the leader may be on a server that could not be checked.
            """,
        remedy: """
            Run `matriarch status`. A member that names a different leader may be cut off from etcd: check its log \
            with `matriarch logs`. If several members report being the leader, do not restart anything manually; see \
            docs/repair/runbook.md.
            """)

    static let checkServers = Self(
        "check-servers", "Every server is reachable",
        cause: """
            The check fails if Matriarch cannot log in to a server, or if Docker does not answer there. Other checks \
            that need this server cannot run, and are listed after it without a remedy.
            """,
        remedy: """
            Bring the server back, or repair the SSH access. See `matriarch explain server-unreachable`.
            """)

    static let checkWritable = Self(
        "check-writable", "Clients can write",
        cause: """
            The check fails if there is no leader, or if something prevents the leader from accepting writes, such \
            as a full disk, a missing synchronous replica, a closed database or `default_transaction_read_only`. The \
            check does not write anything itself.
            """,
        remedy: """
            Follow the advice under the failed check. `matriarch status` reports the underlying problem with its own \
            code. To test a real write through each HAProxy, run `matriarch verify --write`.
            """)

    static let checkReplication = Self(
        "check-replication", "Every replica is streaming",
        cause: """
            Every replica must stream WAL from the leader and lag by no more than `rollout.maxLag`. The check also \
            fails while a server is in maintenance, or a replica that can be promoted has paused its WAL replay. \
            It is omitted if `postgres.replicas` is 0.
            """,
        remedy: """
            Read the replica's log with `matriarch logs postgres --errors`. `matriarch status` reports the \
            underlying problem with its own code.
            """)

    static let checkSynchronousCommit = Self(
        "check-synchronous-commit", "A replica confirms commits",
        cause: """
            This check appears when the configuration makes every commit wait for a synchronous replica, as \
            `synchronous_mode_strict` does. It fails when writes are failing, for example because no replica is \
            available to confirm them.
            """,
        remedy: """
            Repair a replica. `matriarch status` names the setting that allows writes again before the replica is \
            back.
            """)

    static let checkFailoverLoss = Self(
        "check-failover-loss", "What a failover can lose",
        cause: """
            This check states whether a failover at this moment would lose confirmed commits, which depends on the \
            replication mode and on the leader's synchronous standbys. No mode fails the check.
            """,
        remedy: """
            To lose no confirmed commit, set `postgres.synchronous: true` and apply, which restarts nothing. See \
            docs/operate/failover.md#synchronous-replication.
            """)

    static let checkFence = Self(
        "check-fence", "A replaced leader stops accepting writes",
        cause: """
            The fence stops PostgreSQL on a leader whose Patroni hangs or has crashed, before a replica is promoted. \
            The check fails if a member's container was created without the fence, if the leader's fence is not \
            running, or if the leader's Patroni has not armed it. It does not appear for a single member, with \
            `postgres.fence: false`, or if `postgres.spiloConfiguration` has a `watchdog` section.
            """,
        remedy: """
            If members lack the fence, run `matriarch apply`; for containers that were created manually, first set \
            `postgres.fence: true`. This recreates them one at a time, with \
            one switchover. If the fence is not running, the member's log has the reason; the project's directory \
            must be on a file system that allows programs to run. If Patroni has not armed a running fence, switch \
            over to another member, and restart the former leader's container.
            """)

    static let checkFailover = Self(
        "check-failover", "A replica is ready for failover",
        cause: """
            At least one replica must be eligible for promotion if the leader fails now, and Patroni must not be \
            paused. A replica is not eligible if it is unhealthy, lags by more than `maximum_lag_on_failover`, is \
            tagged never to become the leader, cannot reach etcd, requires a watchdog that it cannot use, or is not \
            the synchronous standby in synchronous mode.
            """,
        remedy: """
            Repair a replica, let it catch up, or raise `postgres.replicas`. If Patroni is paused, run `matriarch \
            resume`.
            """)

    static let checkEtcdRedundancy = Self(
        "check-etcd-redundancy", "etcd survives the loss of a server",
        cause: """
            etcd must keep its quorum if any one server fails. The check fails if etcd has fewer than three members, \
            if too many members share a server, or if too few members are healthy. Without quorum, Patroni cannot \
            hold or elect a leader.
            """,
        remedy: """
            Declare three members under `etcd.members`, each on a separate server. If a member is unhealthy, read \
            its log with `matriarch logs etcd --errors`, and then run `matriarch apply`.
            """)

    static let checkService = Self(
        "check-service", "A service is running and healthy",
        cause: """
            Each container of the service must be running, and must be healthy if it has a health check. The result \
            is unknown if a container could not be found.
            """,
        remedy: """
            Read the service's log with `matriarch logs`, fix the cause, and run `matriarch apply`.
            """)

    static let checkDrift = Self(
        "check-drift", "The cluster matches the manifest",
        cause: """
            The check fails on drift: a plan would have steps or blockers, or an earlier change had no effect. \
            `verify` runs without secrets, so passwords and other secrets are not compared.
            """,
        remedy: """
            Run `matriarch plan` to see the differences. Then apply them, or update the manifest.
            """)

    static let checkDiskSpace = Self(
        "check-disk-space", "Disks have free space",
        cause: """
            The check fails when a disk that holds data is critically full: less than 3% is free (this threshold is \
            at least 1 GiB and at most 20 GiB), or retained WAL will fill the disk within four hours.
            """,
        remedy: """
            Free up disk space. Never delete PostgreSQL's files, especially those in `pg_wal`. `matriarch status` \
            reports the underlying problem with its own code.
            """)

    static let checkWalArchiving = Self(
        "check-wal-archiving", "WAL archiving keeps up",
        cause: """
            The check fails when a member's WAL archiving has stopped working. Clients can still write, but the disk \
            fills up, and point-in-time recovery cannot reach recent transactions.
            """,
        remedy: """
            Find the error with `matriarch logs postgres --errors --since 1h`. Repair the object storage, or correct \
            its settings and apply. PostgreSQL then archives the waiting WAL.
            """)

    static let checkEtcdSpace = Self(
        "check-etcd-space", "etcd has free space",
        cause: """
            The check fails when the database of an etcd member has reached its quota. etcd then refuses writes, so \
            Patroni cannot hold the leader lock.
            """,
        remedy: """
            Run `matriarch apply`, which compacts and defragments the database. If etcd needs all of that space, \
            raise `ETCD_QUOTA_BACKEND_BYTES` in `etcd.environment`.
            """)

    static let checkClocks = Self(
        "check-clocks", "The servers' clocks are in sync",
        cause: """
            The check fails if the clocks of two servers differ by 5 seconds or more.
            """,
        remedy: """
            Enable time synchronization on the servers with `timedatectl set-ntp true`.
            """)

    static let checkLeaderStable = Self(
        "check-leader-stable", "The leader is stable",
        cause: """
            The check counts the leader changes in the last three hours, including planned switchovers. It \
            reports 6 or more changes, and fails at 24 or more. Each leader change ends all sessions.
            """,
        remedy: """
            Find out what happened with `matriarch logs postgres etcd --grep leader --since 3h`. The usual \
            causes are slow disk I/O for etcd, an unreliable network, and too few CPUs.
            """)

    static let checkDataVolumes = Self(
        "check-data-volumes", "All data is in volumes",
        cause: """
            The check fails if a PostgreSQL member, an etcd member or a file storage service keeps its data inside its \
            container instead of a volume. That includes the WAL and tablespaces (docs/setup/sizing.md#tablespaces). \
            Recreating or removing that container would delete the data.
            """,
        remedy: """
            Move the data into a volume, for PostgreSQL at `\(Spilo.paths.volume)`, one member at a time, ending with the \
            leader. Until then, do not run `docker compose up` or `docker compose down` on that server.
            """)

    static let checkDataCorruption = Self(
        "check-data-corruption", "No data corruption has been reported",
        cause: """
            The check fails if PostgreSQL has reported reading corrupted data. The server's disk or memory may be \
            faulty. It also fails for a `collation-mismatch`. The check does not scan the data itself.
            """,
        remedy: """
            If the affected member is the leader, switch over first. Then run `matriarch rebuild` for that member. A \
            restart does not help.
            """)

    static let checkCrashes = Self(
        "check-crashes", "No process has crashed or been killed",
        cause: """
            The check reports containers that ran out of memory and PostgreSQL processes that crashed or were \
            killed. It fails for ten minutes after a PostgreSQL crash, and while a container that ran out of memory \
            is not running.
            """,
        remedy: """
            Read the container's log with `matriarch logs`. If it ran out of memory, raise `resources.memory`, or \
            lower `shared_buffers` and `work_mem`.
            """)

    static let checkErrors = Self(
        "check-errors", "No error continues",
        cause: """
            The check fails while a member, etcd or a proxy keeps logging an error, or while a member could not \
            start again with its configuration.
            """,
        remedy: """
            Run `matriarch status`, which quotes the error and names the log to read.
            """)

    static let checkConnections = Self(
        "check-connections", "Connections are available",
        cause: """
            The check reports a member on which 90% or more of the connections are in use. It fails when all \
            connections are in use and clients are refused.
            """,
        remedy: """
            Terminate sessions that are not needed. If the application needs that many, raise `max_connections` or \
            add a pooler (docs/setup/pooler.md).
            """)

    static let checkWraparound = Self(
        "check-wraparound", "Enough transaction IDs are left",
        cause: """
            The check fails when 500 million or fewer transaction IDs are left before wraparound. When they run out, \
            PostgreSQL refuses writes.
            """,
        remedy: """
            Clear whatever is holding back `VACUUM`: a long-running transaction, a prepared transaction or a \
            replication slot. Then run the `VACUUM` command that `matriarch status` shows.
            """)

    static let checkLongTransactions = Self(
        "check-long-transactions", "No long-running transaction is open",
        cause: """
            The check reports a transaction that has been open for an hour, unless it is a dump, and a prepared \
            transaction that is ten minutes old. It fails once other sessions have waited a minute for such a \
            transaction's locks.
            """,
        remedy: """
            Check with the owner of the transaction, and then end it with the command that `matriarch status` shows.
            """)

    static let checkReplicationSlots = Self(
        "check-replication-slots", "No replication slot retains old WAL",
        cause: """
            The check reports a replication slot that retains 1 GiB of WAL or more. It fails when the retained WAL \
            will fill the disk within four hours.
            """,
        remedy: """
            Start the slot's consumer, or drop the slot if nothing needs it. Never drop a member's slot.
            """)

    static let checkPostgresSupported = Self(
        "check-postgres-supported", "The PostgreSQL version is supported",
        cause: """
            The check fails if the running major version of PostgreSQL has reached its end of life and no longer \
            receives security fixes. It also fails if the cluster is more than two quarterly releases behind, unless \
            the manifest has `postgres.updates: none`.
            """,
        remedy: """
            Set `postgres.updates` to today's date and apply, or upgrade to a newer major version. See docs/change/upgrades.md.
            """)

    static let checkMemberCertificates = Self(
        "check-member-certificates", "Your own certificates are valid for at least 30 days",
        cause: """
            This check covers certificates that you installed in PostgreSQL yourself, when the manifest has no `tls` \
            section. It fails if a certificate expires within 30 days.
            """,
        remedy: """
            Replace the certificate files and reload PostgreSQL.
            """)

    static let checkMigration = Self(
        "check-migration", "The migration keeps up",
        cause: """
            The check fails if a running migration's replication has stopped, or retains 1 GiB of WAL or more.
            """,
        remedy: """
            Run `matriarch migrate status`.
            """)

    static let checkRolePrivileges = Self(
        "check-role-privileges", "No role has an undeclared path to a superuser",
        cause: """
            The check follows the memberships of each declared role that can log in. It fails if they lead to a \
            superuser, to `CREATEROLE`, to the server's files and programs, or to Realtime's tables, and the \
            manifest does not say so. Whoever has that role's password can then take over the cluster.
            """,
        remedy: """
            For a path through `supabase_privileged_role`, give migrations a role of their own, as \
            docs/setup/supabase.md describes. Otherwise, run `REVOKE` or `ALTER ROLE … NOSUPERUSER NOCREATEROLE` with \
            `matriarch psql`. If the role is meant to be an administrator, declare `createrole: true` or \
            `memberOf: [postgres]` for it. No apply revokes the path by itself.
            """)
}
