extension ProblemCode {
    static let pooler = Topic(
        title: "PgBouncer",
        codes: [
            .poolerVulnerable, .poolerLookupUntrusted, .poolerUndeclaredDatabases,
            .poolerExceedsMaxConnections, .poolerLoginOptions, .poolerRestartNeeded,
            .poolerPoolFull,
            .checkPooler,
        ])

    static let poolerVulnerable = Self(
        "pooler-vulnerable", "The PgBouncer version has a known vulnerability",
        cause: """
            The tag of `pooler.image` names a version before 1.26.1. In these versions, anyone who knows a password \
            from PgBouncer's `auth_file` can log in as other roles, including superusers.
            """,
        remedy: """
            Set `pooler.image` to version 1.26.1 or later, and apply. The PgBouncer containers are replaced one at \
            a time, and each one closes its remaining connections after 10 seconds.
            """)

    static let poolerLookupUntrusted = Self(
        "pooler-lookup-untrusted", "A non-superuser controls PgBouncer's password lookup",
        kinds: [.part],
        cause: """
            PgBouncer reads password hashes through the function `matriarch_pooler.user_lookup`. A role that is not \
            a superuser owns the schema `matriarch_pooler`, or an object in it. That role can decide what the \
            function returns, and can therefore log in as other roles.
            """,
        remedy: """
            Run `matriarch apply`. It renames the schema to `untrusted_pooler_N`, and creates a new schema and \
            function. Then change the passwords of all roles (docs/operate/secrets.md).
            """)

    static let poolerUndeclaredDatabases = Self(
        "pooler-undeclared-databases", "Pools for undeclared databases can exceed max_connections",
        cause: """
            PgBouncer opens a pool for each database, but the pools are sized for the declared databases only. Each \
            undeclared database gets an additional pool of the same size. Together, the pools could leave fewer than \
            10 of `max_connections` free. The database `postgres` counts only if you declare it.
            """,
        remedy: """
            List every database under `postgres.databases`, and apply. If you set `pooler.poolSize`, lower it or \
            raise `max_connections`.
            """)

    static let poolerExceedsMaxConnections = Self(
        "pooler-exceeds-max-connections",
        "The leader allows too few connections for PgBouncer",
        cause: """
            The plan switches over to a member that has a pending restart for `max_connections`, or postpones that \
            restart of the leader. Until it restarts, the member uses the old value, which is too low for the \
            connections that PgBouncer may open. Clients may be refused.
            """,
        remedy: """
            Apply without postponing any step, or restart the next leader before the switchover:

                matriarch restart cluster.yaml MEMBER
            """)

    static let poolerLoginOptions = Self(
        "pooler-login-options", "PgBouncer will no longer ignore the options startup parameter",
        cause: """
            The running PgBouncer is configured to ignore the settings that a client sends at \
            login, as in `options='-c statement_timeout=5s'`. After this apply, PgBouncer either applies such a \
            setting or refuses the login with `unsupported startup parameter`. It reads the list of settings to \
            apply only when it starts.
            """,
        remedy: """
            Check whether your applications send `options`. If they do, first update `pooler.image` to version \
            1.26.1 or later. Apply with `--accept login-options`, and then run:

                matriarch restart cluster.yaml pooler

            docs/setup/pooler.md lists the settings that PgBouncer applies. For any other setting, or with an older \
            image, use `ALTER ROLE … SET`, or `SET LOCAL` in the transaction.
            """)

    static let poolerRestartNeeded = Self(
        "pooler-restart-needed", "PgBouncer must be restarted to remove a connection limit",
        cause: """
            A role no longer has a `connectionLimit` in the manifest. The apply reloads PgBouncer's configuration, \
            but a reload does not remove the limit that PgBouncer already has for that role.
            """,
        remedy: """
            After the apply, restart PgBouncer at a convenient time:

                matriarch restart cluster.yaml pooler
            """)

    static let poolerPoolFull = Self(
        "pooler-pool-full", "Clients wait because all connections of a pool are in use",
        kinds: [.connections],
        cause: """
            A client has been waiting at PgBouncer for 10 seconds or more, while the connections to its database \
            are in use. Usually slow queries, locks or open transactions occupy the pool. \
            In session mode, each connected client occupies one connection.
            """,
        remedy: """
            List what the connections are doing, and end or speed up those statements:

                matriarch psql cluster.yaml -- -c 'SELECT pid, usename, datname, state, wait_event, xact_start, query FROM pg_stat_activity'

            If the load is normal, raise `pooler.poolSize` and `max_connections` (docs/setup/pooler.md). If only one \
            role waits, raise its `connectionLimit`, or `max_user_connections` in `pooler.settings`.
            """)

    static let checkPooler = Self(
        "check-pooler", "PgBouncer accepts clients",
        cause: """
            `verify` logs in through each PgBouncer as the role `matriarch_pooler`, and reads the length of its \
            queues. The check fails if the login is refused or takes more than 2 seconds (5 across regions), if \
            a pool is full, or if a client has been waiting for 50 seconds or more. The result is unknown if PgBouncer does not respond.
            """,
        remedy: """
            Read PgBouncer's log:

                matriarch logs cluster.yaml pooler@SERVER

            `server login has been failing` means that there is no leader, or that the password of \
            `matriarch_pooler` is wrong. `matriarch apply` resets that password. If clients are waiting, look for \
            long transactions, and check the pool size (docs/setup/pooler.md).
            """)
}
