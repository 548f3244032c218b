extension ProblemCode {
    static let upgrades = Topic(
        title: "Major upgrades",
        codes: [
            .upgradeBlocked, .upgradeExtensions, .upgradeDiskSpace, .upgradeNotChecked,
            .upgradeNotRehearsed, .upgradeDuration, .upgradeSideEffects, .upgradeUndo,
            .upgradeDifferences, .builtImageMissing,
        ])

    static let upgradeBlocked = Self(
        "upgrade-blocked", "The cluster cannot be upgraded in its current state",
        cause: """
            The manifest declares a later `postgres.version`, but the cluster has tablespaces, \
            prepared transactions or Spilo's own WAL archive, or the same plan would add a member.
            """,
        remedy: """
            Remove the cause that the message names. To apply other changes first, set \
            `postgres.version` to the running version (docs/change/upgrades.md).
            """)

    static let upgradeExtensions = Self(
        "upgrade-extensions", "The new version needs every installed extension",
        cause: """
            pg_upgrade fails if the image lacks an installed extension for the new version. If the \
            members do not run the new image yet, `apply` checks the image after pulling it.
            """,
        remedy: """
            Drop the extension in every database that has it, or build an image that includes it \
            (examples/image).
            """)

    static let upgradeDiskSpace = Self(
        "upgrade-disk-space", "There is not enough disk space for the upgrade",
        cause: """
            Each replica keeps its old data while it clones the upgraded leader, so it needs free \
            space for a second copy. The leader's server needs that space too, because the leader can change before the upgrade.
            """,
        remedy: """
            Free up or add disk space. `matriarch restore --forget --accept data-loss` deletes data \
            that earlier restores and upgrades have set aside.
            """)

    static let upgradeNotChecked = Self(
        "upgrade-not-checked", "The upgrade's preflight checks did not run",
        cause: """
            The leader's catalog could not be read, or the plan was made from a saved observation \
            that does not include it.
            """,
        remedy:
            "Make sure that the leader is healthy, and run `matriarch plan` against the servers.")

    static let upgradeNotRehearsed = Self(
        "upgrade-not-rehearsed", "The upgrade has no recent rehearsal",
        cause: """
            No server has a result of a rehearsal with the declared image and version from the last \
            \(Rehearsal.validDays) days. Only a rehearsal runs pg_upgrade on your schema beforehand.
            """,
        remedy: "Run `matriarch upgrade --rehearse`. It does not change the cluster.")

    static let upgradeDuration = Self(
        "upgrade-duration", "How long the upgrade affects the cluster",
        cause: """
            Writes wait while the leader is upgraded. After that, the leader has the only copy of \
            the data until a replica has cloned it.
            """,
        remedy: """
            Make sure that the timeouts of your applications allow for the pause, and choose a \
            quiet time (docs/change/upgrades.md).
            """)

    static let upgradeSideEffects = Self(
        "upgrade-side-effects", "The upgrade needs manual work or loses something",
        cause: """
            pg_upgrade does not carry over everything. The message names the affected slots, \
            subscriptions, roles or databases.
            """,
        remedy: """
            Follow the advice in the message. Losing a subscription's position, or a slot that \
            `postgres.disposable.slots` does not list, requires `--accept data-loss`.
            """)

    static let upgradeUndo = Self(
        "upgrade-undo", "Undoing an upgrade needs a replica's old data",
        cause: """
            `matriarch upgrade --undo` returns to the data that the replicas had at the upgrade. \
            That data no longer exists after `matriarch restore --forget`, and a cluster without \
            replicas never has it.
            """,
        remedy: """
            If no member has the data, restore a backup from before the upgrade (docs/change/upgrades.md).
            """)

    static let upgradeDifferences = Self(
        "upgrade-differences", "The upgrade has changed more than the version",
        cause: """
            A setting, definition, privilege or role differs from just before the upgrade, or an extension could \
            not be updated. DDL that applications ran during the upgrade is reported too. Plans show this note \
            for a day.
            """,
        remedy: """
            Check each item. Declare a lost setting under `postgres.configuration`, and apply.
            """)

    static let builtImageMissing = Self(
        "built-image-missing", "No server has the image that was built",
        cause: """
            `matriarch image build` keeps its images only on the cluster's servers, and no reachable server has \
            this one.
            """,
        remedy: """
            Make a server that has the image reachable. Otherwise run `matriarch image build` with the options \
            in the manifest's comment, and declare the new image.
            """)
}
