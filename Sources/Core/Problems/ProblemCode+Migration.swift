extension ProblemCode {
    static let migrations = Topic(
        title: "Migration into the cluster",
        codes: [
            .migrationUnreachable, .migrationSource, .migrationPrivileges, .migrationData,
            .migrationSchema, .migrationLeftovers, .migrationLimits, .migrationStage,
            .migrationSchemaChanged, .migrationUnproven, .migrationUnfinished, .migrationStalled,
        ])

    static let migrationUnreachable = Self(
        "migration-unreachable", "A database of the migration cannot be read",
        cause: """
            The leader's container could not connect to the source, or the cluster has no leader or \
            no database to migrate into.
            """,
        remedy: """
            Allow connections from all of the cluster's servers in the source's firewall and \
            `pg_hba.conf`. Use the source's direct IPv4 address, and not that of a connection pooler.
            """)

    static let migrationSource = Self(
        "migration-source", "The source cannot publish its changes",
        cause: """
            Logical replication needs a primary with `wal_level = logical`, and free replication \
            slots and WAL senders. The source's major version cannot be later than the cluster's.
            """,
        remedy: "Change the setting that the message names, and restart the source.")

    static let migrationPrivileges = Self(
        "migration-privileges", "The source's role lacks a privilege",
        cause: """
            The role need not be a superuser, but must be able to start replication, create a \
            publication, act as the owner of every table, and see every row.
            """,
        remedy: "Run the statement that the message names in the source (docs/setup/migrate.md).")

    static let migrationData = Self(
        "migration-data", "The source has data that logical replication cannot carry",
        cause: """
            Logical replication skips unlogged tables and large objects, and cannot update a row \
            that it cannot identify. A cutover cannot stop the writes of a subscription, or pg_cron's jobs.
            """,
        remedy: """
            Change the table as the message says, or leave its rows out with \
            `migration.excludeTableData`.
            """)

    static let migrationSchema = Self(
        "migration-schema", "The cluster lacks something that the source needs",
        cause: """
            The source's schema names a role or an extension that the cluster does not have, the \
            `migration` block names something that does not exist, the database has another locale, or there is too \
            little disk space.
            """,
        remedy: """
            Add what is missing to the manifest and apply, or map or exclude it in the `migration` \
            block.
            """)

    static let migrationLeftovers = Self(
        "migration-leftovers", "A database is already in use",
        cause: """
            The cluster's database has objects in a schema that would be migrated, or the source takes part in \
            another migration.
            """,
        remedy: """
            Migrate into an empty database with `migration.database`, or finish the other migration. To replace \
            the copy of an abandoned attempt, run `matriarch migrate start --accept data-loss`.
            """)

    static let migrationLimits = Self(
        "migration-limits", "The migration leaves something out, or has a limitation",
        cause: """
            Logical replication carries only the rows of ordinary tables. The note names what else \
            the source has, or what works differently during the migration.
            """,
        remedy: """
            Create what you need in the cluster before the cutover. The note does not block the \
            migration.
            """)

    static let migrationStage = Self(
        "migration-stage", "The migration is not at the stage that the command needs",
        cause: """
            The commands run in the order `apply`, `migrate start`, `verify`, `cutover` and \
            `finish`. A migration whose replication slot was lost cannot continue.
            """,
        remedy: "Run `matriarch migrate status`, which names the next command.")

    static let migrationSchemaChanged = Self(
        "migration-schema-changed", "The schemas of the source and the cluster differ",
        cause: """
            A definition, owner, privilege, membership or setting differs between the two sides. Logical \
            replication does not carry DDL.
            """,
        remedy: """
            Make the same change on the other side, as the object's owner. After adding a table, run `matriarch \
            migrate start` again. List an intended difference in `migration.acceptDifferences`.
            """)

    static let migrationUnproven = Self(
        "migration-unproven", "A cutover needs a passing proof",
        cause: """
            The rows were not compared, the comparison found a difference, or the cluster's leader \
            has changed since. A failover can lose changes that the source no longer sends.
            """,
        remedy: """
            Run `matriarch migrate verify`. If tables differ, `matriarch migrate start --accept \
            data-loss` copies them again.
            """)

    static let migrationUnfinished = Self(
        "migration-unfinished", "The migration block was removed too early",
        cause: """
            Replication slots still retain WAL, and the pooler may still have to send clients to \
            the source.
            """,
        remedy: "Restore the block, run `matriarch migrate finish`, and then remove the block.")

    static let migrationStalled = Self(
        "migration-stalled", "A migration has stopped or is far behind", kinds: [.migration],
        cause: """
            Replication between the source and the cluster has stopped, a switch was interrupted, or one side \
            retains 1 GiB of WAL or more (critical from 10 GiB). The side that accepts writes retains WAL until \
            the other side catches up, which can fill its disk.
            """,
        remedy: """
            Run `matriarch migrate status`, which names the cause and the next command. To release the WAL and \
            give up the migration, run `matriarch migrate finish`.
            """)
}
