extension ProblemCode {
    static let restoreTestDue = Self(
        "restore-test-due", "A restore test is due",
        cause: """
            No backup of the current data has been through a restore test, or the last restore test is older \
            than `backups.verify` (7 days by default). This does not change the status, but `matriarch verify` \
            fails.
            """,
        remedy: """
            Run a restore test at least that often, or let a controller run it (docs/automate/controller.md). The test \
            restores the latest backup into a separate container and checks the data:

                matriarch backup verify cluster.yaml
            """)

    static let restoreTestFailed = Self(
        "restore-test-failed", "The last restore test failed", kinds: [.backup],
        cause: """
            The latest backup could not be restored, or the restored data failed its checks. The message ends with \
            the backup program's own report, in which "the store" means the object storage.

            `status` reports this as critical until there is a newer backup. If the data failed its checks, it stays \
            critical until a restore test passes, because newer backups probably have the same damage. A test that \
            was interrupted or lacked disk space does not change the status. In every case, `matriarch verify` fails.
            """,
        remedy: """
            Fix the cause that the backup program reports, and run `matriarch backup verify` again.

            "The encryption key is not that of the backup": set the encryption secret back to its previous value, or \
            create a new backup.

            "The backup is damaged", "The WAL archive lacks": create a new backup, and find out what is modifying \
            the bucket.

            "The restored data has errors": the message names the relations. The member that took the backup probably \
            has the same corruption. Check it with `matriarch verify --checksums MEMBER`, and see the code \
            `data-corruption`. If the report mentions the collation version, the indexes may only need to be rebuilt \
            (docs/change/image-updates.md). Then create a new backup.

            For errors in accessing the bucket, see `matriarch explain backup-storage-unavailable`.
            """)

    static let restoreNoMembers = Self(
        "restore-no-members", "There is no member to restore into",
        cause: """
            An in-place restore replaces the data of an existing member, but the cluster has no members yet.
            """,
        remedy: """
            Create the cluster with `matriarch apply`, and run the restore again.
            """)

    static let restoreUndeclaredMember = Self(
        "restore-undeclared-member", "An undeclared member blocks the restore",
        cause: """
            A member that is not in the manifest is running. An in-place restore stops only the declared members, so \
            this member could become the leader with the data from before the restore.
            """,
        remedy: """
            Run `matriarch apply`, which removes the member, and run the restore again.
            """)

    static let restoreStateUnknown = Self(
        "restore-state-unknown", "The leader did not report whether the restore has already run",
        cause: """
            Before an in-place restore, Matriarch asks the leader whether the same restore has already been \
            completed, because repeating it would discard everything written since. The leader did not respond.
            """,
        remedy: """
            Try again in a minute. If the leader still does not respond, stop the cluster with `matriarch stop`, and \
            run the restore again. Without a leader, the current logins cannot be saved: see the code \
            `restore-logins-unknown`.
            """)

    static let restoreAlreadyDone = Self(
        "restore-already-done", "The restore has already been completed",
        cause: """
            The cluster's data already comes from an in-place restore to the same target. Running the command again \
            only resumes an interrupted restore, so nothing is left to do.
            """,
        remedy: """
            To restore to the same target again, and lose everything written since the last restore, pass `--accept \
            data-loss,repeat`.
            """)

    static let restoreLoginsUnknown = Self(
        "restore-logins-unknown", "The current logins cannot be saved before the restore",
        cause: """
            An in-place restore normally saves which roles can log in, with their password hashes, and applies that \
            state to the restored data. This requires a leader. Without one, roles get their passwords from the \
            backup, and dropped roles can log in again, unless an interrupted restore already saved the logins. \
            If `restore --undo` uses the data that was set aside, that data has the logins from before the restore.
            """,
        remedy: """
            If possible, run `matriarch start` and restore while the cluster is running, especially after a security \
            incident. Otherwise, review the roles that `restore` lists when it finishes: drop them, or set new \
            passwords. The next apply sets the passwords of declared roles.
            """)

    static let restoreDiskSpace = Self(
        "restore-disk-space", "There is not enough disk space for the restore",
        cause: """
            An in-place restore keeps the current data in `data.aside-TIME` next to the restored data. Each \
            member therefore needs free disk space for 1.25 times the size of the backup, plus 1 GiB.
            """,
        remedy: """
            Free up disk space on the server. `matriarch restore --forget --accept data-loss` deletes the data that \
            earlier restores and recoveries kept. Alternatively, omit `--in-place` to restore a copy on another \
            server (docs/repair/restore.md).
            """)

    static let restoreUndoImpossible = Self(
        "restore-undo-impossible", "The data from before the restore cannot be found",
        cause: """
            `restore --undo` returns from an unfinished restore by renaming the directories that the restore has set \
            aside. A member could not list its directories, or no member has one that the restore has marked. They \
            may have been deleted, or set aside without a mark.
            """,
        remedy: """
            If a server is unreachable, make it reachable. Otherwise, restore the previous data from object storage \
            with `matriarch restore --to latest --in-place --from DATA`, or undo the restore manually (docs/repair/restore.md).
            """)

    static let checkRestoreTest = Self(
        "check-restore-test", "A recent restore test passed",
        cause: """
            This check fails if there has been no restore test of the current data, if the last test failed, or if \
            it is older than `backups.verify` (7 days by default). The result is unknown while the backups cannot be \
            listed.
            """,
        remedy: """
            Run `matriarch backup verify`. See the codes `restore-test-due` and `restore-test-failed`.
            """)
}
