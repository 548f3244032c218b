/// Running members that do not match the cluster in the manifest.
extension ProblemCode {
    static let clusterNameMismatch = Self(
        "cluster-name-mismatch", "The members belong to a cluster with a different name",
        cause: """
            The members' `SCOPE` differs from the manifest's `name`. A member that is recreated \
            under a different name would not find its cluster in etcd and would become the leader \
            of a new one. Matriarch therefore never renames a cluster.
            """,
        remedy: """
            Set `name` and `project` to the values of the running cluster; `matriarch import` \
            shows them (docs/setup/takeover.md). If the manifest describes a different cluster, give it \
            a different `project.name`.
            """)

    static let namespaceMismatch = Self(
        "namespace-mismatch", "The members use a different etcd namespace",
        cause: """
            The members store their state under a different namespace than the manifest declares. \
            Recreated members would not find their cluster.
            """,
        remedy: """
            Set `namespace` in `postgres.spiloConfiguration` to the value that the members currently use.
            """)

    static let etcdNotDeclared = Self(
        "etcd-not-declared", "The members use an etcd that the manifest does not declare",
        cause: """
            The members' `ETCD3_HOSTS` names none of the declared etcd servers, or a leader is \
            running although the project has no etcd. Recreated members would not find their \
            cluster in a different etcd.
            """,
        remedy: """
            Declare the etcd that the members use: in `etcd.members` under its existing names, or \
            in `etcd.endpoints` if it is external. `matriarch import` writes these keys \
            (docs/setup/takeover.md).
            """)

    static let etcdV3Required = Self(
        "etcd-v3-required", "The members do not use etcd's v3 API",
        cause: """
            A member runs without `ETCD3_HOSTS`, so it uses etcd's v2 API or another configuration \
            store. If Matriarch recreated the members one by one, they would not find each other.
            """,
        remedy: """
            Manage the cluster without Matriarch until all members use `ETCD3_HOSTS`.
            """)

    static let unsupportedUsers = Self(
        "unsupported-users", "The members use an unsupported superuser or replication user name",
        cause: """
            Matriarch requires the superuser `postgres` and a single replication user for all \
            replicas. These names cannot be changed one member at a time, because Spilo writes \
            them into each member's `pg_hba.conf`.
            """,
        remedy: """
            If only the replication user differs, set `postgres.replicationUser` to its name. \
            Otherwise create a new cluster with `matriarch init`, and migrate the data with \
            `pg_dump` and `matriarch backup load`.
            """)

    static let systemIdentifierMismatch = Self(
        "system-identifier-mismatch", "The members have different system identifiers",
        cause: """
            The members report different system identifiers, so they are not copies of the same \
            database.
            """,
        remedy: """
            Do not delete anything. Run `patronictl list` to see which cluster each member belongs \
            to, and give the members of another cluster their own compose project.
            """)

    static let memberOnUndeclaredServer = Self(
        "member-on-undeclared-server", "A member runs on a server that is not in the manifest",
        cause: """
            Patroni lists a member whose container is not on any server in the manifest. Matriarch would be \
            unable to stop or move that member, and HAProxy would stop routing to it, even if it is the leader.
            """,
        remedy: """
            If the server has just been shut down for good, wait until Patroni forgets the member. This happens \
            when the member's `ttl` expires, after 30 seconds by default (docs/repair/replace-server.md).

            Otherwise, add the server back to `nodes`. Pin the members to the other servers or lower \
            `postgres.replicas`, and apply to remove the member. Then remove the server from \
            `nodes`.
            """)

    static let projectDirectoryMismatch = Self(
        "project-directory-mismatch", "The cluster runs from a different project directory",
        cause: """
            The containers were started from a directory other than the manifest's project \
            directory. The old compose file would remain in effect alongside the new one.
            """,
        remedy: """
            Set `project.name` and `project.directory` to the values in the message.
            """)

    static let oldComposeFiles = Self(
        "old-compose-files", "Old compose files may remain on the servers",
        cause: """
            Some containers were started from compose files outside the project directory. Running \
            `docker compose up` with those files would bring the old containers back.
            """,
        remedy: """
            After the apply, remove the compose files in the directories that the note lists.
            """)

    static let dataLocationChanged = Self(
        "data-location-changed", "The members' data is not where compose.yaml specifies",
        cause: """
            Someone ran docker compose with a different file, possibly an old one, so every member \
            now uses a different volume or directory. Applying would hide the data that was \
            written before.
            """,
        remedy: """
            To return to the previous data, run `docker compose stop` in the project directory on \
            every server. Only when all members are down, run `docker compose up -d` on each \
            server; a member that starts earlier loses the previous data. If you do not need the previous data, \
            leave the containers as they are, and remove the `compose.yaml` that the message names.
            """)

    static let unknownVolumes = Self(
        "unknown-volumes", "The project has unused volumes that may hold a cluster's data",
        cause: """
            The plan would create a new cluster, but the compose project has volumes that no \
            container uses. They may hold an existing cluster's data under other names.
            """,
        remedy: """
            If the volumes hold a cluster's data, start its containers, and Matriarch adopts the \
            cluster. Otherwise remove them with `docker volume rm`.
            """)
}
