extension ProblemCode {
    static let settings = Topic(
        title: "PostgreSQL settings and services",
        codes: [
            .unsafeManifest,
            .parameterDecreaseMixed, .configurationNeedsLeader, .slotsNeedWalLevel,
            .slotsKeyConflict, .hbaBlocksReplication, .hbaBlocksHaproxy,
            .settingOverridden, .settingMadeInSQL, .memorySettingTooLarge, .serverTooSmall,
            .sharedMemoryTooSmall, .connectionsOvercommitted, .poolSmallerThanPossible,
        ])

    static let unsafeManifest = Self(
        "unsafe-manifest", "The manifest leaves data unprotected without saying so",
        cause: """
            The manifest omits `tls` or, for a new cluster, `postgres.updates`. Or it has a \
            setting that silently changes what clients asked for. Plans that only repair the cluster are not blocked.
            """,
        remedy: """
            Add one of the two lines that the blocker prints. The value `none` declines a protection, and changes \
            nothing in a cluster that runs without it.
            """)

    static let parameterDecreaseMixed = Self(
        "parameter-decrease-mixed",
        "A parameter cannot be lowered together with other changes that need a restart",
        cause: """
            A replica stops if one of these parameters is lower than on the leader: `max_connections`, \
            `max_prepared_transactions`, `max_locks_per_transaction`, `max_wal_senders` and `max_worker_processes`. \
            For a decrease, the leader must therefore restart first. For an increase, or a change that recreates \
            members, it must restart last. One plan cannot do both. A decrease that is still waiting for the leader \
            to restart also counts.
            """,
        remedy: "Apply in two steps: first the decreases, then the other changes.")

    static let configurationNeedsLeader = Self(
        "configuration-needs-leader", "A configuration change is waiting for a leader",
        cause: """
            Patroni's dynamic configuration differs from the manifest, but the cluster does not have exactly one \
            leader. An election may be in progress.
            """,
        remedy: """
            Wait for Patroni to elect a leader (docs/operate/failover.md#how-long-a-failover-takes), and try again. \
            If there is still no leader, run `matriarch status` and see docs/repair/runbook.md.
            """)

    static let slotsNeedWalLevel = Self(
        "slots-need-wal-level",
        "The replication slots need another wal_level, or a higher max_replication_slots",
        cause: """
            Either the plan adds logical replication slots while a change of `wal_level` is not yet in effect on the \
            leader. Patroni would create the slots only after the apply has finished, and would then restart the \
            replicas on its own to copy the slots. Or the plan lowers `wal_level` or `max_replication_slots` below \
            what the existing slots need, for example because a key or the `migration` block was removed. PostgreSQL \
            would then not start.
            """,
        remedy: """
            Apply in two steps. To add slots, first set `wal_level: logical`, and then `postgres.slots`. To lower a \
            parameter, keep its value in the manifest until the slots have been dropped.
            """)

    static let slotsKeyConflict = Self(
        "slots-key-conflict", "Permanent slots are defined under two keys",
        cause: """
            Patroni reads permanent replication slots from only one key of its dynamic configuration. If \
            `permanent_replication_slots` or `permanent_slots` defines any slots, Patroni ignores the key `slots`, \
            which is where `postgres.slots` is stored.
            """,
        remedy: """
            Declare all slots in `postgres.slots`, and set the key that the message names to `null` under \
            `postgres.configuration`.
            """)

    static let hbaBlocksReplication = Self(
        "hba-blocks-replication", "pg_hba blocks replication between members on one server",
        cause: """
            The manifest declares a custom `pg_hba`, which replaces all of Spilo's rules. Members on the same server \
            connect to each other from an address in docker's network, and no rule allows replication from there.
            """,
        remedy: """
            Add this rule to `postgres.spiloConfiguration.postgresql.pg_hba`. Replace `standby` if you set \
            `postgres.replicationUser`.

                host replication standby samenet scram-sha-256
            """)

    static let hbaBlocksHaproxy = Self(
        "hba-blocks-haproxy", "pg_hba rejects connections from the HAProxy on the leader's server",
        cause: """
            The manifest declares a custom `pg_hba`, which replaces all of Spilo's rules. HAProxy connects to a \
            member on the same server from an address in docker's network, and no rule allows connections from \
            there. Clients of that HAProxy are refused whenever that member is the leader.
            """,
        remedy: """
            Add a rule such as this one to `postgres.spiloConfiguration.postgresql.pg_hba`:

                host all all samenet scram-sha-256
            """)

    static let settingOverridden = Self(
        "setting-overridden", "A setting made in SQL overrides the manifest",
        cause: """
            `ALTER SYSTEM`, `ALTER DATABASE` and `ALTER ROLE` take precedence over Patroni's configuration. This \
            override contradicts a declared parameter, or a setting that synchronous replication, backups, TLS \
            or durability depend on. It counts as drift. No plan resets it, because it may be an emergency fix.
            """,
        remedy: """
            Run the command from the message. Settings of roles and databases change only for new sessions, and \
            some parameters need `matriarch restart`. To keep the override instead, declare it under the \
            `settings` of its role or database, or declare the same value for the cluster.
            """)

    static let settingMadeInSQL = Self(
        "setting-made-in-sql", "A setting was made in SQL, outside the manifest",
        cause: """
            `ALTER SYSTEM` changed a parameter on one member, so a failover can change its value. Or a role \
            overrides a declared parameter. Neither counts as drift.
            """,
        remedy: """
            Declare the parameter in the manifest and apply, then run the command from the message. A role's \
            setting that is intended needs no action.
            """)

    static let memorySettingTooLarge = Self(
        "memory-setting-too-large", "A memory setting is too large for the server",
        cause: """
            `shared_buffers` takes at least three quarters of the server's memory, another parameter can take \
            more than half of a member's memory, or a container's limit exceeds the server's memory. The kernel \
            may kill processes under load.
            """,
        remedy: """
            Lower the setting that the note names, and apply.
            """)
}
