extension ProblemCode {
    static let backups = Topic(
        title: "Backups and restores",
        codes: [
            .backupArchivingDisabled, .backupArchivingDelayed, .backupStorageUnavailable,
            .backupMissing, .backupWALGap, .backupTimelineConflict, .backupStalled, .backupPending,
            .backupCleanupFailed,
            .backupUnencrypted, .backupSecretTooShort, .backupCAFileInvalid,
            .checkBackupArchiving,
            .checkBackupRecent, .restoreTestDue, .restoreTestFailed, .restoreNoMembers,
            .restoreUndeclaredMember, .restoreStateUnknown, .restoreAlreadyDone,
            .restoreLoginsUnknown, .restoreDiskSpace, .restoreUndoImpossible, .checkRestoreTest,
        ])

    static let backupArchivingDisabled = Self(
        "backup-archiving-disabled", "WAL is not being archived to object storage",
        kinds: [.backup],
        cause: """
            `archive_mode` is off on the leader, or the manifest overrides the `archive_command` that `backups` \
            installs. A backup cannot be restored without the archived WAL. The status is red, although the cluster \
            keeps serving clients.
            """,
        remedy: """
            Remove the setting that the message names from the manifest, and apply. Then create a backup with \
            `matriarch backup create`.
            """)

    static let backupArchivingDelayed = Self(
        "backup-archiving-delayed", "WAL archiving to object storage is lagging", kinds: [.backup],
        cause: """
            A WAL file has been waiting to be archived for longer than `backups.rpo` plus one minute. Recent \
            transactions exist only on the servers and would be lost with them. The waiting WAL also fills the \
            disks. With `backups.additionalStorage`, WAL waits until every bucket has accepted it. The status is \
            red, although the cluster keeps serving clients.
            """,
        remedy: """
            Fix the cause that the backup program reports; `matriarch explain backup-storage-unavailable` explains \
            its messages. The waiting WAL is then archived automatically, and `status` reflects the repair within \
            five minutes. If the object storage stays unavailable, configure another bucket and apply.
            """)

    static let backupStorageUnavailable = Self(
        "backup-storage-unavailable", "The backups in object storage could not be listed",
        kinds: [.backup],
        cause: """
            The backup program on the leader could not list the bucket, so Matriarch cannot tell which backups \
            exist. The status is red, although the cluster keeps serving clients. A response that is merely slow \
            does not change the status.

            The message ends with the backup program's own report, in which "the store" means the object \
            storage. The full WAL archiving errors are in `\(Spilo.paths.root)/backup-push.log` in the \
            leader's container.
            """,
        remedy: """
            Fix the cause that the backup program reports. Changing the bucket or its credentials restarts nothing, \
            and `status` reflects a repair within five minutes.

            "The store refuses the key": the S3 credentials are wrong or lack permissions. Correct the secrets or \
            the bucket's policy, and apply. The credentials must allow listing, reading, writing and deleting, and \
            with `s3.objectLock` also `s3:PutObjectRetention`.

            "The bucket does not exist", "The bucket is in another region": correct `s3.bucket` or `s3.region`, and \
            apply.

            "The store cannot be reached", "The store does not answer in time": check the object storage and the \
            network. Archiving resumes automatically.

            "There is no room left on the disk": free up disk space on the member's server.

            "The bucket has no object lock": use a bucket with Object Lock enabled, or remove `s3.objectLock` (which \
            the program calls `s3.lock`).

            "The clocks of the store and of this server differ": correct the server's clock.

            "The certificate of the store is not trusted": set `s3.caFile` to the CA that signed the certificate.

            "The server has no role that a container can use": attach an IAM role to the server. On AWS, also set \
            the hop limit of the instance metadata service to 2.
            """)

    static let backupMissing = Self(
        "backup-missing", "There is no recent backup", kinds: [.backup],
        cause: """
            The current data has no backup, the last backup failed, or the latest backup is more than three \
            hours overdue according to `backups.schedule`. For that purpose a schedule counts as at least daily. \
            The status is red, although the cluster keeps serving clients. It is a warning if the manifest has no \
            `backups` key at all.
            """,
        remedy: """
            Declare `backups` (docs/operate/backups.md), or write `backups: none` if the cluster needs none from Matriarch. \
            If backups are declared, fix the cause that the backup program reports, if any; \
            `matriarch explain backup-storage-unavailable` explains its messages. Then create a backup:

                matriarch backup create cluster.yaml
            """)

    static let backupWALGap = Self(
        "backup-wal-gap", "The WAL archive has a gap", kinds: [.backup],
        cause: """
            Part of the WAL since the latest backup is missing from object storage, for example because a leader \
            failed before archiving it. Existing backups can be restored only up to the time in the message.
            """,
        remedy: """
            Create a new backup with `matriarch apply` or `matriarch backup create`. Point-in-time recovery \
            works again from the end of that backup. If there was no failover, find out what is deleting objects \
            from the bucket.
            """)

    static let backupTimelineConflict = Self(
        "backup-timeline-conflict", "Object storage has a newer timeline than the leader's",
        kinds: [.backup],
        cause: """
            A member was promoted and archived a new timeline, but the cluster has continued on an earlier one. \
            Restores follow the newest timeline, so they would lack everything that was committed since that promotion.
            """,
        remedy: """
            Run `matriarch apply` or `matriarch backup create`. Before each backup, the leader records in the bucket \
            that the other timeline is abandoned, provided that etcd lists it as the leader under its container's host \
            name. A switchover also ends the conflict. Check that no other PostgreSQL server archives to this prefix.
            """)

    static let backupStalled = Self(
        "backup-stalled", "A backup has been running for more than a day", kinds: [.backup],
        cause: """
            A backup started more than 24 hours ago and has not finished. The current data cannot be restored until \
            it does.
            """,
        remedy: """
            Check the throughput to the object storage, and whether `backups.limits` is too low for the size of the \
            database. `matriarch backup create` waits for the running backup, and starts a new one if that backup \
            fails.
            """)

    static let backupPending = Self(
        "backup-pending", "A required backup is still running",
        cause: """
            The current data has no usable backup yet, and a backup is running. `apply` waits five minutes for a \
            backup; after that, the backup continues in the background.
            """,
        remedy: """
            No action is needed. `matriarch backup list` shows the backup once it has finished.
            """)

    static let backupCleanupFailed = Self(
        "backup-cleanup-failed", "Expired backups could not be deleted",
        cause: """
            The last backup succeeded, but backups older than `backups.retention` could not be deleted afterwards, \
            so the bucket keeps growing. This does not change the status.
            """,
        remedy: """
            Allow the S3 credentials to delete objects, and check that the bucket's Object Lock period is not \
            longer than `backups.retention`. If the credentials must not have delete permission, expire old \
            objects with a lifecycle rule for only the backups' prefix, `[PREFIX/]NAME/`, and set \
            `backups.retention` to a longer period than the rule uses. A rule for the whole bucket would also delete \
            other objects, such as uploaded files. See docs/operate/backups.md#lifecycle-rules.
            """)

    static let backupUnencrypted = Self(
        "backup-unencrypted", "Backups will not be encrypted",
        cause: """
            The manifest omits `backups.encryption`, so anyone who can read the bucket could read all of the data. \
            Plans that only repair the cluster are not blocked.
            """,
        remedy: """
            Declare a secret, set `backups.encryption: { secret: NAME }`, and run `matriarch secrets`. Keep a copy of \
            the secret outside the servers: the backups cannot be restored without it. To decline, write \
            `encryption: none`.
            """)

    static let backupSecretTooShort = Self(
        "backup-secret-too-short", "The backup encryption secret is too short",
        cause: """
            The secret in `backups.encryption` is shorter than 20 bytes, so anyone who can read the bucket could \
            guess it by brute force. A new short secret blocks the plan. A short secret that the servers already \
            use causes only a note, because the existing backups need it.
            """,
        remedy: """
            Generate a secret with `openssl rand -base64 32`. If you replace a secret that is in use, create a \
            backup immediately afterwards, and keep the old secret for the older backups. To use a short secret on \
            new servers because the bucket has backups that need it, pass `--accept data-loss`.
            """)

    static let backupCAFileInvalid = Self(
        "backup-ca-file-invalid", "The object storage's CA file contains no certificate",
        cause: """
            The file that `s3.caFile` names contains no PEM certificate. Only the certificates in that file are sent \
            to the servers.
            """,
        remedy: """
            Set `s3.caFile` to a PEM file with the certificate of the CA that signed the object storage's \
            certificate. The path is relative to the manifest.
            """)

    static let checkBackupArchiving = Self(
        "check-backup-archiving", "WAL is archived within the recovery point objective",
        cause: """
            This check fails if WAL archiving is disabled or overridden, or if a WAL file has been waiting for \
            longer than `backups.rpo` plus one minute. The result is unknown if the leader could not be queried.
            """,
        remedy: """
            Check access to the bucket with `matriarch backup list`. See the codes `backup-archiving-disabled` and \
            `backup-archiving-delayed`.
            """)

    static let checkBackupRecent = Self(
        "check-backup-recent", "There is a recent backup",
        cause: """
            This check fails if the current data has no backup, the last backup failed, the latest backup is \
            overdue, or the WAL archive has a gap. The result is unknown while the backups cannot be listed, and \
            while a required backup is still running. A cluster without backups passes only with `backups: none`.
            """,
        remedy: """
            Run `matriarch backup create`. See the codes `backup-missing`, `backup-wal-gap` and \
            `backup-storage-unavailable`.
            """)
}
