extension ProblemCode {
    static let roles = Topic(
        title: "Roles, databases and passwords",
        codes: [
            .passwordMismatch, .passwordMismatchNoLeader, .passwordChangeInterrupted,
            .passwordUnsupportedCharacters, .passwordHtmlEscaped, .rolePasswordChanges,
            .secretUnresolved,
            .roleUnknown, .roleNoinherit, .roleAccessUnmatched, .roleHasDependencies,
            .roleRestrictionsLifted,
            .nothingToDrop, .extensionUnavailable, .extensionInWrongDatabase,
            .databaseLocaleDiffers, .databaseLocaleUnavailable, .collationChange,
            .rolePasswordChanged,
        ])

    static let passwordMismatch = Self(
        "password-mismatch", "A secret differs from the cluster's current password",
        cause: """
            The secret for the superuser or the replication user differs from the password that the members \
            currently use. Either the secret has the wrong value, or you are rotating the password. If a member \
            has no such variable at all, its password may be Spilo's publicly documented default.
            """,
        remedy: """
            If the difference is a mistake, restore the secret's old value. If that value is lost, read it from a \
            member:

                matriarch run cluster.yaml postgres-1 -- printenv PGPASSWORD_SUPERUSER PGPASSWORD_STANDBY

            To rotate the password, apply with `--accept passwords`. The members are recreated, with one switchover, \
            and logins with the old password fail. A cluster with one member also needs `--accept outage`. See \
            docs/operate/secrets.md.
            """)

    static let passwordMismatchNoLeader = Self(
        "password-mismatch-no-leader", "Passwords cannot be changed without a leader",
        cause: """
            The secret for the superuser or the replication user differs from the password in the database. Only \
            a leader can change that password, and there is no leader. Members started with the new value would \
            be unable to log in.
            """,
        remedy: """
            Set the secrets back to the current passwords, and apply. Change the passwords once the cluster has a \
            leader (docs/operate/secrets.md).
            """)

    static let passwordChangeInterrupted = Self(
        "password-change-interrupted", "The secrets changed after an interrupted password change",
        cause: """
            An earlier apply changed the passwords in the database, but stopped before it had recreated the members. \
            The secrets no longer match the passwords that it set, for example because their old values were restored.
            """,
        remedy: """
            To set the database's passwords to the current secrets, apply with `--accept passwords`. If the secrets \
            have their old values, this reverts the change. To finish the interrupted change instead, put its \
            passwords back into the secrets, and apply.
            """)

    static let passwordUnsupportedCharacters = Self(
        "password-unsupported-characters", "A password contains characters that Spilo escapes",
        cause: """
            The password of the superuser or the replication user contains one of the characters `&`, `<`, `>`, `"` \
            and `'`. Spilo HTML-escapes these characters, so logins with the password as you typed it would fail.
            """,
        remedy: """
            Choose a password without these characters, such as the output of `openssl rand -hex 24`.
            """)

    static let passwordHtmlEscaped = Self(
        "password-html-escaped", "Spilo stored a password in HTML-escaped form",
        cause: """
            The password of the superuser or the replication user contains one of the characters `&`, `<`, `>`, `"` \
            and `'`, and Spilo HTML-escaped it when it created the database. The cluster works, because all members \
            escape the password in the same way.
            """,
        remedy: """
            When you log in, type `&amp;` for `&`, `&lt;` for `<`, `&gt;` for `>`, `&quot;` for `"` and `&#x27;` for \
            `'`. Alternatively, change to a password without these characters (docs/operate/secrets.md).
            """)

    static let rolePasswordChanges = Self(
        "role-password-changes", "The plan sets the password of an existing role",
        cause: """
            The role's secret is new or has changed, or its password was changed manually. Once the plan has set the \
            password, logins with any other password fail. Existing sessions stay connected. Services in the \
            manifest that use a changed secret are recreated afterwards.
            """,
        remedy: """
            Apply when you can also update the applications that log in as this role. To rotate a password without \
            failed logins, add a second role, move the applications to it, and drop the first role (docs/operate/secrets.md).
            """)

    static let roleUnknown = Self(
        "role-unknown", "A role named in owner or memberOf does not exist",
        cause: """
            A database's `owner` or a role's `memberOf` refers to a role that neither exists in PostgreSQL nor is \
            declared in the manifest.
            """,
        remedy: "Correct the name, or declare the role under `postgres.roles`.")

    static let roleNoinherit = Self(
        "role-noinherit", "A role with NOINHERIT may not get its declared privileges",
        cause: """
            `reads` and `writes` make a role a member of the group role `reads:DATABASE` or `writes:DATABASE`, which \
            holds the privileges. A role with the `NOINHERIT` attribute does not automatically get the privileges \
            of its groups.
            """,
        remedy: "Run `ALTER ROLE name INHERIT` with `matriarch psql`.")

    static let roleAccessUnmatched = Self(
        "role-access-unmatched", "A schema or table in reads or writes does not exist",
        cause: """
            A name under `schemas` or `except` matches nothing in the database. Names are case-sensitive. An \
            exception may be misspelled, or its table may have been renamed, so Matriarch grants that entry no \
            further table until every exception exists.
            """,
        remedy: "Correct or remove the name, or run `matriarch apply` again once the object exists."
    )

    static let roleHasDependencies = Self(
        "role-has-dependencies",
        "A role cannot be dropped while it owns objects or holds privileges",
        cause: """
            The manifest drops a role that owns a database, owns objects, or holds privileges. PostgreSQL refuses to \
            drop such a role, and Matriarch never deletes a role's objects to make that possible.
            """,
        remedy: """
            Use `matriarch psql` to run these statements in each database that the message names, and apply again:

                REASSIGN OWNED BY old_role TO new_role;
                DROP OWNED BY old_role;

            See docs/setup/applications.md.
            """)

    static let roleRestrictionsLifted = Self(
        "role-restrictions-lifted", "Removing a role would lift its login restrictions",
        cause: """
            A role with `from` or `tls` was removed from the manifest, or is marked `drop`. Its `pg_hba` rules would \
            be removed while the role can still log in, so it would have more access than before.
            """,
        remedy: """
            First declare the role as `name: { login: false }`, and apply. Then remove or drop it. To lift the \
            restrictions and still allow logins, declare it as `name: {}`. See docs/setup/applications.md.
            """)

    static let nothingToDrop = Self(
        "nothing-to-drop", "A role or database to be dropped does not exist",
        cause:
            "An earlier apply has already dropped the role or database, or its name is misspelled.",
        remedy: "Remove the entry from the manifest, or correct the name.")

    static let extensionUnavailable = Self(
        "extension-unavailable", "The image does not include a declared extension",
        cause: """
            A database's `extensions` lists an extension that is not available in the PostgreSQL image that the \
            leader runs.
            """,
        remedy: """
            Correct the name, or use an image that includes the extension (docs/setup/extensions.md). To list the \
            available extensions:

                matriarch psql cluster.yaml -- -c 'TABLE pg_available_extensions'
            """)

    static let extensionInWrongDatabase = Self(
        "extension-in-wrong-database", "pg_cron is declared in a database that cannot have it",
        cause: """
            pg_cron can be created only in the database that the parameter `cron.database_name` names. In Spilo, \
            that is `postgres`, which already has the extension.
            """,
        remedy: """
            Remove `pg_cron` from the database's `extensions`, and schedule its jobs with \
            `cron.schedule_in_database` (docs/setup/extensions.md).
            """)

    static let databaseLocaleDiffers = Self(
        "database-locale-differs", "A database has another locale than the manifest declares",
        cause:
            "PostgreSQL sets a database's locale when it creates the database, and cannot change it.",
        remedy: """
            Remove `locale`, or set it to the present value. To change the locale, declare a new database, and \
            load a dump of the old one into it.
            """)

    static let databaseLocaleUnavailable = Self(
        "database-locale-unavailable", "The image does not include a database's locale",
        cause: """
            The manifest declares a new database with a `locale` that is not installed in the PostgreSQL image, so \
            `CREATE DATABASE` would fail.
            """,
        remedy: """
            Use one of the image's locales, or build an image that includes the locale. To list them:

                matriarch run cluster.yaml postgres-1 -- locale -a
            """)

    static let collationChange = Self(
        "collation-change", "A new image may use a different collation",
        cause: """
            An image's glibc and ICU versions determine how text is sorted. Normally `apply` compares a new image \
            with the leader's image, and stops if the versions differ. `--accept collation` skips that comparison. \
            If the sort order changes, queries that use indexes on text columns can silently miss rows, and unique \
            indexes can accept duplicates.
            """,
        remedy: """
            Apply during a quiet period. As soon as a member with the new image is the leader, run \
            `REINDEX DATABASE name` in every database. On PostgreSQL 15 and later, then run \
            `ALTER DATABASE name REFRESH COLLATION VERSION`. See docs/change/image-updates.md.
            """)

    static let secretUnresolved = Self(
        "secret-unresolved", "A secret's value is a reference that no tool has resolved",
        cause: """
            The value has the form `$(…)`, `$NAME`, `op://…` or `ENC[…]`. Matriarch does not expand or decrypt \
            values, so that text would become the secret, and anyone who has seen it could log in. A cluster that \
            already uses such a text keeps working, with a warning.
            """,
        remedy: """
            Declare the secret with `command:` to get its value from a program. If the text itself is the secret, \
            put it in single quotes in the secrets file. See docs/operate/secrets.md.
            """)

    static let rolePasswordChanged = Self(
        "role-password-changed", "A role's password was not set from its secret",
        cause: """
            The password was changed with `ALTER ROLE`, or the manifest has only just declared it. Clients that \
            use the secret may be unable to log in. This counts as drift.
            """,
        remedy: """
            Run `matriarch apply --accept passwords`. To keep the current password, first put it into the role's \
            secret.
            """)
}
