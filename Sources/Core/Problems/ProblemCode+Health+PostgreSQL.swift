/// Problems that PostgreSQL itself reports.
extension ProblemCode {
    static let connectionsExhausted = Self(
        "connections-exhausted", "A member or HAProxy is running out of connections",
        kinds: [.connections],
        cause: """
            At least 90% of the connections available to ordinary roles are in use. This becomes \
            critical when all are in use and clients are refused. Some connections are reserved \
            for superusers; when those are also in use, Matriarch cannot connect either.
            """,
        remedy: """
            See who holds the connections, and terminate the sessions that are not needed:

                matriarch psql cluster.yaml -- -c "SELECT usename, application_name, state, count(*) FROM pg_stat_activity GROUP BY 1, 2, 3 ORDER BY 4 DESC"
                matriarch psql cluster.yaml -- -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app' AND state = 'idle'"

            If the application needs that many connections, raise `max_connections` or add a \
            pooler (docs/setup/pooler.md). HAProxy's limit for each port is `haproxy.maxConnections`.
            """)

    static let dataCorruption = Self(
        "data-corruption", "A member has detected data corruption", kinds: [.damage],
        cause: """
            PostgreSQL read a data page that failed its checksum. The server's disk or memory may \
            be faulty. Replicas receive WAL rather than data pages, so the other members' data is \
            usually intact.

            `status` reports this as critical, also after a restart, until the member's data has \
            been replaced or has passed a check.
            """,
        remedy: """
            If the member is the leader, run `matriarch switchover` first. Then replace its data \
            with `matriarch rebuild cluster.yaml MEMBER`. A restart does not help. If the cluster \
            has only one member, restore a backup from before the corruption (docs/repair/restore.md).

            To name the damaged relations, or to clear the report after you have rebuilt an index \
            or dropped a table, verify all of the member's pages:

                matriarch verify cluster.yaml --checksums MEMBER
            """)

    static let transactionIdWraparound = Self(
        "transaction-id-wraparound", "A database is approaching transaction ID wraparound",
        kinds: [.wraparound],
        cause: """
            This is a warning when about half of the transaction IDs are used and autovacuum is \
            overdue, and critical when fewer than 500 million are left. PostgreSQL refuses writes \
            when they run out.
            """,
        remedy: """
            Clear whatever is holding back `VACUUM`: a long or prepared transaction, a standby's query, or a \
            replication slot, even an active one. The message names the oldest. Then freeze the database that the message names:

                matriarch psql cluster.yaml --database NAME -- -c 'VACUUM (FREEZE, VERBOSE)'
            """)

    static let longTransaction = Self(
        "long-transaction", "A transaction has been open for a long time", kinds: [.transaction],
        cause: """
            An open transaction on the leader holds its locks and keeps `VACUUM` from removing \
            dead rows. This is a warning after one hour, unless the transaction is a dump. It is \
            critical once other sessions have waited a minute for its locks.
            """,
        remedy: """
            Check with the transaction's owner. If it is not needed, run `SELECT \
            pg_terminate_backend(PID)` in `matriarch psql`; `matriarch status` prints the process \
            ID.
            """)

    static let preparedTransaction = Self(
        "prepared-transaction", "A prepared transaction has been left open", kinds: [.prepared],
        cause: """
            A prepared transaction holds its locks until it is committed or rolled back. This is a \
            warning after ten minutes, and critical once other sessions have waited a minute for \
            its locks.
            """,
        remedy: """
            Check with the transaction's owner. Then connect to its database with `matriarch \
            psql`, and run `COMMIT PREPARED` or `ROLLBACK PREPARED`.
            """)

    static let slotRetainingWal = Self(
        "slot-retaining-wal", "A replication slot is retaining WAL", kinds: [.slot],
        cause: """
            A replication slot is inactive, or its consumer is not keeping up, so PostgreSQL retains WAL for it. \
            This is a warning once the slot retains 1 GiB of WAL. For an inactive slot, it is critical when the \
            disk will be full within four hours.
            """,
        remedy: """
            Start the slot's consumer, or find out why it is behind. Drop a slot only after \
            checking with its owner that it is no longer needed, and never drop a member's slot on \
            the leader. `matriarch status` prints the command. Patroni recreates a permanent slot, \
            so remove such a slot from `postgres.slots`, set it to `null` in \
            `postgres.configuration`, and apply.
            """)

    static let walArchivingFailing = Self(
        "wal-archiving-failing", "Spilo's WAL archiving is failing or lagging", kinds: [.archive],
        cause: """
            This applies to an archive that is configured through Spilo's variables rather than \
            `backups`. It is a warning when WAL has waited 15 minutes, and critical when the \
            archive command has been failing for five minutes. Clients can still write, but the \
            disk fills up, and point-in-time recovery cannot reach recent changes.
            """,
        remedy: """
            Find the reason in the log:

                matriarch logs cluster.yaml postgres --errors --since 1h

            Repair the object storage, or correct its variables and apply. PostgreSQL then \
            archives all waiting WAL. Do not switch over before then, unless the leader's disk is \
            full.
            """)

    static let walArchivingInactive = Self(
        "wal-archiving-inactive", "Spilo's WAL archiving is configured but inactive",
        kinds: [.archive],
        cause: """
            The manifest sets a variable for Spilo's WAL archive, but the leader has no effective \
            archive command. This version of the image may not support the variable. Point-in-time \
            recovery is not possible without archived WAL.
            """,
        remedy: """
            Check which variables your version of Spilo supports, correct them and apply. \
            Alternatively, use `backups` (docs/operate/backups.md).
            """)

    static let customCertificateExpiring = Self(
        "custom-certificate-expiring",
        "A certificate that you installed has expired or is about to expire",
        kinds: [.certificate],
        cause: """
            The manifest has no `tls`, and PostgreSQL uses a certificate that you provided. This \
            is a warning 30 days before it expires, and critical 3 days before.
            """,
        remedy: """
            Replace the files that `ssl_cert_file` and `ssl_key_file` refer to, then reload \
            PostgreSQL. If it cannot read the new files, it logs `SSL configuration was not \
            reloaded` and keeps serving the old certificate, which is the one that Matriarch checks.
            """)

    static let postgresEndOfLife = Self(
        "postgres-end-of-life", "The PostgreSQL version has reached end of life", kinds: [.version],
        cause: """
            PostgreSQL supports each major version for five years. This version no longer receives \
            security fixes.

            `status` reports this as a warning.
            """,
        remedy: """
            Upgrade to a newer major version (docs/change/upgrades.md).
            """)

    static let statisticsUnavailable = Self(
        "statistics-unavailable", "The leader's activity statistics could not be read",
        kinds: [.unasked],
        cause: """
            Matriarch could not query the leader's connections, transactions and replication \
            slots, or could not finish its logins to the declared databases, so problems with \
            them go unreported. The message gives the reason. The query needs PostgreSQL 13 or \
            later and the role `postgres`.

            `status` reports this as a warning. `restore --forget` and `verify --failover` refuse to start.
            """,
        remedy: """
            Check that the leader responds to `matriarch psql cluster.yaml -- -c 'select 1'`. If \
            the query timed out, check the server's load. A full disk or a lack of free \
            connections can also be the cause.
            """)

    static let continuingError = Self(
        "continuing-error", "A container keeps logging an error or a warning", kinds: [.error],
        cause: """
            A member, etcd or a proxy works, but its log repeats an error or a warning: in each of Patroni's last ten \
            rounds, steadily for about two minutes, or five times at intervals of a few minutes. The concern ends when \
            the message stops. Messages from before the last restart of a member or of etcd do not count. etcd's warnings of a \
            delay count from 500 ms, and usually mean a slow disk or too few CPUs.

            In PostgreSQL's log, only the messages of its maintenance processes count, and those about resources, \
            files, exhausted sequences, corruption and its own internal errors. Failed statements and logins of applications do not count, \
            nor do the errors of extensions and the logs of services.
            """,
        remedy: """
            Read the error in its context with `matriarch logs cluster.yaml NAME --errors`.
            """)

    static let configurationCannotStart = Self(
        "configuration-cannot-start", "PostgreSQL could not start with its configuration",
        kinds: [.error],
        cause: """
            A member's `postgresql.conf`, a file that it includes, or `pg_hba.conf` has an error. PostgreSQL keeps \
            running with the previous values, but would not start after a restart or a crash.
            """,
        remedy: """
            Correct the setting in the manifest and apply. If it was made with `patronictl edit-config`, with \
            `ALTER SYSTEM` or in a file, correct it there. Do not restart a member before then.
            """)

    static let loginRefused = Self(
        "login-refused", "A declared role cannot log in", kinds: [.login],
        cause: """
            `ALTER ROLE` changed the role's password or disabled its login or replication, or the password has \
            expired. Open sessions continue, but new ones fail. For the replication user, Matriarch therefore refuses \
            restarts and switchovers. A changed password is not detected if it is stored as an MD5 hash.
            """,
        remedy: """
            Run the command from the message. To keep a new password, first put it into the role's secret.
            """)
}
