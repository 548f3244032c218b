/// Problems with databases that already exist on the servers.
extension ProblemCode {
    static let existingCluster = Self(
        "existing-cluster", "A Patroni cluster already exists on these servers",
        cause: """
            Another compose project on these servers, or a container outside compose, belongs to a Patroni \
            cluster that may be the one you intend to manage. It may be running or stopped. Applying the \
            manifest would create a second, empty cluster alongside it.
            """,
        remedy: """
            To manage the existing cluster, set the `name` and `project` that the message shows, or generate a \
            manifest with `matriarch import` (docs/setup/takeover.md). Only containers that compose created can be \
            adopted.

            To create a separate cluster, give it a different name, set `project: { name: NAME }`, and use free \
            ports.
            """)

    static let undeclaredDatabase = Self(
        "undeclared-database", "The project contains a database that the manifest does not declare",
        cause: """
            The plan would create a new cluster, but the compose project already has a container that looks like \
            PostgreSQL or Patroni. It may be a member of the cluster that you intend to manage.
            """,
        remedy: """
            If it is a member, declare it under `postgres.members` as the message shows, or run `matriarch import` \
            (docs/setup/takeover.md). Otherwise declare it under `services`, or move it to another compose project.
            """)

    static let otherDatabases = Self(
        "other-databases", "Other databases are already running on these servers",
        cause: """
            The servers run PostgreSQL or etcd containers without Patroni. The new cluster would start empty and \
            would not contain their data, so Matriarch asks you to confirm that you want a separate cluster.
            """,
        remedy: """
            To confirm, set `project: { name: NAME }` in the manifest. The other databases are not affected. A \
            PostgreSQL server without Patroni cannot be adopted: dump its data, and load it into the new cluster \
            with `matriarch backup load`.
            """)

    static let unrecognizedPatroni = Self(
        "unrecognized-patroni",
        "Patroni responds on a server, but its container was not recognized",
        cause: """
            The plan would create a new cluster, but a Patroni instance already responds on the first Patroni port \
            of this server, and none of the containers that were found accounts for it.
            """,
        remedy: """
            If Patroni runs in a container of the compose project, declare that service under `postgres.members`, \
            or run `matriarch import` (docs/setup/takeover.md). A Patroni instance outside docker cannot be adopted; use \
            other servers.
            """)

    static let existingEtcdMember = Self(
        "existing-etcd-member", "A server already runs an etcd member under a different name",
        cause: """
            The manifest declares an etcd member that does not exist yet, on a server that already runs an etcd \
            member that Matriarch did not create.
            """,
        remedy: """
            To keep the existing member, use its name under `etcd.members`.
            """)

    static let serviceNameMismatch = Self(
        "service-name-mismatch", "A member's compose service name does not match the manifest",
        cause: """
            The container's compose service has a different name than the manifest specifies. This is typical when \
            the same compose file is used on every server, so that all members share a service name. Matriarch \
            cannot match such containers to members, and compose would start a second container for the other \
            name.
            """,
        remedy: """
            Declare each member with its `service` key under `postgres.members` or `etcd.members`, as the message \
            shows. No container has to be stopped. A running service cannot be renamed.
            """)
}
