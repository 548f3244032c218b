extension ProblemCode {
    static let removal = Topic(
        title: "Removing a cluster", codes: [.removalCheckFailed, .keptByDestroy])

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
            need it (docs/destroy.md).
            """)
}
