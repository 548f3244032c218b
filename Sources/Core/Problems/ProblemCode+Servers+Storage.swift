/// Problems with volumes, data directories and disks.
extension ProblemCode {
    static let dataNotMounted = Self(
        "data-not-mounted", "A container's data would be lost if it were recreated",
        cause: """
            The plan has to remove or recreate a PostgreSQL or etcd container, but some of its data is not in a \
            mount that would be kept, or the locations of its data could not be read. The data directory, the WAL \
            and every tablespace count. A tmpfs or an anonymous volume is not kept, nor is a mount that has left \
            `postgres.volumes`. PostgreSQL's data directory must be in the mount at `\(Spilo.paths.volume)`, and \
            `PGROOT` and `PGDATA` must not change. For etcd, the data directory itself must be a mount.
            """,
        remedy: """
            For a tablespace, declare its mount again, or move the tablespace (docs/setup/sizing.md#tablespaces). \
            For a data directory, switch over first if the member is the leader. Stop the container, move the data \
            into a dedicated volume, and start the container manually with that volume at the path in the message. \
            Then apply again.
            """)

    static let externalVolume = Self(
        "external-volume", "A data volume does not belong to the compose project",
        cause: """
            Compose names a project's volumes `PROJECT_NAME`. This container uses a volume with another name, \
            typically because its compose file has `external:` or `name:`. A container that Matriarch creates \
            would get a new, empty volume.
            """,
        remedy: """
            If the member is the leader, switch over first. Stop the container, and copy the data into the \
            project's volume with the commands in the message. Remove the volume's `external:` and `name:` keys \
            from the compose file, start the container from that file, and apply again.
            """)

    static let dataInUse = Self(
        "data-in-use", "A new member's data directory is in use by another container",
        cause: """
            The plan would create a member on a volume or directory that another database container has mounted \
            read-write. That container may be the same member under another name. Two containers writing to the \
            same data directory would corrupt it.
            """,
        remedy: """
            If the container is this member, declare the member by its service name. `matriarch import` writes a \
            manifest with the existing names (docs/setup/takeover.md).
            """)

    static let dataDirectoryNotEmpty = Self(
        "data-directory-not-empty", "A new member's directory contains old data",
        cause: """
            The directory that a new member would use under `dataPath` or `walPath` still contains the data of an \
            earlier member with the same name.
            """,
        remedy: """
            Move the old data elsewhere. If the earlier member's docker volume still exists, remove that too. Then \
            apply again.
            """)

    static let dataDiskMissing = Self(
        "data-disk-missing", "A data disk is not mounted",
        cause: """
            The path in `postgres.dataPath`, `postgres.walPath` or `etcd.dataPath` does not exist on the server, \
            so members cannot be created there. Alternatively, an existing member has stopped and its directory \
            under that path is empty or missing. The usual cause is a disk that was not mounted after a reboot.
            """,
        remedy: """
            Mount the disk at that path, and apply again (docs/setup/sizing.md). Do not create a plain directory \
            instead: the data would be stored on the root file system.
            """)

    static let dataOnRootDisk = Self(
        "data-on-root-disk", "A data path is on the root file system",
        cause: """
            The path in `postgres.dataPath`, `postgres.walPath` or `etcd.dataPath` exists, but no separate disk is \
            mounted there. The new member's data will be stored on the server's root file system.
            """,
        remedy: """
            If you intended to use a separate disk, mount it before you apply.
            """)

    static let dataPathNotApplied = Self(
        "data-path-not-applied", "Existing members do not move to a new data path",
        cause: """
            `postgres.dataPath`, `postgres.walPath` and `etcd.dataPath` apply only to members that are created \
            afterward. Matriarch never moves the data of an existing member.
            """,
        remedy: """
            To move a member, remove it and its data, and apply so that it is created again; docs/setup/sizing.md has \
            the commands. Move one member at a time, and switch over before you move the leader. Never remove the \
            data of an etcd member unless etcd has at least three members and all are healthy.
            """)

    static let leftoverData = Self(
        "leftover-data", "A removed member's data is still on disk",
        cause: """
            The deletion of a member's data was interrupted, and left a directory whose name ends in `.deleted`. \
            No later plan removes it.
            """,
        remedy: """
            Delete the directory manually to free the disk space.
            """)

    static let fileTooLarge = Self(
        "file-too-large", "A generated file would be too large",
        cause: """
            Every observation reads the generated files back, and accepts at most 1 MiB for each.
            """,
        remedy: """
            Put large values into files on the server, and mount those under `volumes`.
            """)
}
