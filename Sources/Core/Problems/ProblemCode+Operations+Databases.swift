/// Notes about the state of the databases.
extension ProblemCode {
    static let replayPaused = Self(
        "replay-paused", "WAL replay is paused on a replica",
        cause: """
            Replay was paused, either with `pg_wal_replay_pause()` or by PostgreSQL itself. The replica serves \
            stale data until replay resumes.
            """,
        remedy: """
            Read the replica's log to find out why replay was paused. Then resume it with `SELECT \
            pg_wal_replay_resume()` on that replica.
            """)

    static let extensionsOutdated = Self(
        "extensions-outdated", "A database's extensions are older than those in the image",
        cause: """
            A new image brings newer extension versions, but each database keeps its installed versions until they \
            are updated.
            """,
        remedy: """
            Run `ALTER EXTENSION … UPDATE` in each database, for TimescaleDB as the first statement of a \
            session. pg_repack, pgAudit and pg_stat_kcache have no update scripts, so drop them and create them \
            again.
            """)

    static let md5Passwords = Self(
        "md5-passwords", "Some passwords are stored as MD5 hashes",
        cause: """
            The plan changes the PostgreSQL image, and newer images may reject MD5 authentication. The listed \
            roles might then be unable to log in.
            """,
        remedy: """
            Before you apply, set each password again to the same value. Run `matriarch psql`, then `\\password \
            ROLE`.
            """)

    static let extensionsUpdated = Self(
        "extensions-updated", "Spilo updates some extensions by itself",
        cause: """
            At every promotion, Spilo updates TimescaleDB, PostGIS, pg_cron, set_user and pg_auth_mon to the \
            versions in its image. Extensions cannot be downgraded, so `apply` then refuses an image with older \
            versions.
            """,
        remedy: """
            Try the image on a copy first. To see its versions, apply with `--no-write-pause`, and query \
            `pg_available_extensions` on a replica.
            """)
}
