extension ProblemCode {
    static let removal = Topic(
        title: "Removing a cluster",
        codes: [.removalCheckFailed, .keptByDestroy, .destroyLeavesMember, .keptDataMisplaced])

    static let removalCheckFailed = Self(
        "removal-check-failed", "The cluster's objects on a server could not be listed",
        cause: """
            Before `destroy` removes anything, it lists the cluster's containers, volumes, networks, firewall rules \
            and files on every server. That list could not be read on this server, so nothing was removed.
            """,
        remedy: """
            The message quotes the server's error. Fix that error, for example by starting docker, and run \
            `matriarch destroy` again.
            """)

    static let keptByDestroy = Self(
        "kept-by-destroy", "destroy leaves something in place",
        cause: """
            `destroy` never deletes backups, or containers and files that Matriarch did not create. It deletes the \
            cluster's data only with `--accept data-loss`, and the users and settings from `prepare` only with \
            `--revert-prepare`.
            """,
        remedy: """
            The note says what is kept. Add the option that it names, or remove the object manually if you no longer \
            need it (docs/change/destroy.md).
            """)

    static let keptDataMisplaced = Self(
        "kept-data-misplaced", "A member would be created away from its kept data",
        cause: """
            `destroy` kept the data of this member, but the manifest places the member on another server or no \
            longer declares it. Without a record of the kept data, two servers may also have a volume of the same \
            name.
            """,
        remedy: """
            Pin each member to the server that has its data, under `postgres.members` or `etcd.members`. Move or \
            remove members once the cluster is running again.
            """)

    static let destroyLeavesMember = Self(
        "destroy-leaves-member", "A member runs on a server that the manifest does not list",
        cause: """
            Patroni lists a member on a server that is not under `nodes`. `destroy` would leave that member running, \
            possibly as the leader.
            """,
        remedy: """
            Use the current manifest, or add the server to `nodes`.
            """)
}
