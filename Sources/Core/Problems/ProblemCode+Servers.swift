extension ProblemCode {
    static let servers = Topic(
        title: "Servers and containers",
        codes: [
            .serverUnreachable, .duplicateServer, .dockerMissing, .composeOutdated, .portInUse,
            .portSwap, .memberOutsideNodes, .duplicateMember, .memberCannotMove,
            .duplicateContainer, .noRestartPolicy, .removalDeferred, .imageDigestUnknown,
            .imageTagIgnored, .imageRecordMissing, .memoryOvercommitted, .sharedBuffersUnchanged,
            .dataNotMounted, .externalVolume, .dataInUse, .dataDirectoryNotEmpty, .dataDiskMissing,
            .dataOnRootDisk, .dataPathNotApplied, .leftoverData, .existingCluster,
            .undeclaredDatabase, .otherDatabases, .unrecognizedPatroni, .existingEtcdMember,
            .serviceNameMismatch, .projectNetworkMismatch, .networkNotConnected,
            .addressNotOnServer, .hostNetwork,
            .hostNetworkPorts, .etcdLoopbackOnly, .portsExposed, .plaintextAllowed,
            .plaintextRestricted, .plaintextStillAccepted, .portsStillOpen, .dockerUserNamespace,
            .fenceNeedsRoot,
            .removedServerCredentials, .fileTooLarge,
        ])

    static let serverUnreachable = Self(
        "server-unreachable", "A server could not be checked", kinds: [.unseen],
        cause: """
            Matriarch could not log in to the server over SSH, or docker did not respond there. The state of the \
            server is unknown: its containers may still be running. Matriarch plans nothing for that server, and \
            does not take a healthy member down elsewhere. Changes that depend on the server's state are blocked. \
            `status` reports a warning.
            """,
        remedy: """
            The message gives the reason, such as an SSH timeout or a missing route. Check that `ssh SERVER \
            docker ps` works, and run the command again. If the server is permanently lost, make sure that it \
            stays powered off, and replace it in the manifest (docs/repair/replace-server.md).
            """)

    static let duplicateServer = Self(
        "duplicate-server", "Two nodes in the manifest refer to the same server",
        cause: """
            Two entries under `nodes` lead to the same machine, for example because of a DNS alias, a copied \
            line or an address that has moved. A plan would mistake one node's containers for the other's and \
            remove them, so nothing is planned. A clone of a running virtual machine also looks like the \
            original until it is rebooted.
            """,
        remedy: """
            Correct the address in the manifest, in DNS or in `~/.ssh/config`, or remove one of the entries. If \
            one server is a clone of the other, reboot the clone.
            """)

    static let dockerMissing = Self(
        "docker-missing", "Docker or its compose plugin is not installed",
        cause: """
            Every server needs docker and version 2 of the docker compose plugin.
            """,
        remedy: """
            Install both on the server, or run `matriarch prepare` (docs/start/first-cluster.md).
            """)

    static let fenceNeedsRoot = Self(
        "fence-needs-root", "The fence needs an image that starts as root",
        cause: """
            The members' image sets a `USER` other than root. With the fence's mount, Spilo could not register \
            Patroni as a service in such a container, and the member would not start.
            """,
        remedy: """
            Build the image without `USER`. Spilo runs Patroni and PostgreSQL as `postgres` in either case. To keep \
            the image, set `postgres.fence: false`.
            """)

    static let dockerUserNamespace = Self(
        "docker-user-namespace", "Docker remaps the user IDs of containers",
        cause: """
            The server's Docker daemon runs with `userns-remap`. The TLS keys and the backup settings are readable \
            only by the host's user IDs 101 and 99, which no container has under that setting. The members would not \
            start, or would not archive WAL.
            """,
        remedy: """
            Use a server whose Docker daemon does not set `userns-remap`. Removing the setting from a server hides its \
            existing containers and volumes, so treat that as replacing the server (docs/repair/replace-server.md).
            """)

    static let removedServerCredentials = Self(
        "removed-server-credentials", "A removed server still has the cluster's credentials",
        cause: """
            Matriarch cannot delete anything on a server that is no longer in the manifest. Its disks hold the data, \
            the passwords, the S3 credentials and, with `tls`, certificates that etcd and Patroni accept until they \
            expire.
            """,
        remedy: """
            Erase the server's disks. If you cannot, or if the server was compromised, revoke its credentials as \
            docs/repair/replace-server.md describes.
            """)

    static let composeOutdated = Self(
        "compose-outdated", "The docker compose plugin is too old",
        cause: """
            The server's compose plugin is older than the oldest version that Matriarch supports. The message \
            names both versions.
            """,
        remedy: """
            Update the compose plugin on that server. docs/reference/compatibility.md lists the supported versions.
            """)

    static let portInUse = Self(
        "port-in-use", "A port is already in use",
        cause: """
            Another container or program on the server is using a host port that the manifest assigns to one of \
            the cluster's containers. Docker would reject the container partway through the apply, so the plan is \
            blocked. For a container that exists and is stopped, this is only a note, so that the other containers \
            can still start.
            """,
        remedy: """
            Stop whatever is using the port, or assign a different port in the manifest.
            """)

    static let portSwap = Self(
        "port-swap", "A port would be reassigned while it is still in use",
        cause: """
            The manifest gives a container a host port that another container of the cluster would still be using \
            at that point in the plan. This happens, for example, when two services swap ports.
            """,
        remedy: """
            Apply the change in two steps. First move the container to an unused port, then move it to its final \
            port.
            """)

    static let memberOutsideNodes = Self(
        "member-outside-nodes", "A member has a container on a server outside postgres.nodes",
        cause: """
            A PostgreSQL member has a container on a server that is not allowed to run members. Matriarch does \
            not accept a member merely because a server reports one, since that server could be compromised.
            """,
        remedy: """
            If you do not know who created the container, investigate the server first. To keep the member there, \
            add the server to `postgres.nodes`. To move the member, add the server, pin a new member to another \
            node, apply, and then remove the server from `postgres.nodes` again.
            """)

    static let duplicateMember = Self(
        "duplicate-member", "Several servers have a container for the same member",
        cause: """
            Each member must exist on exactly one server. A duplicate usually comes from a copied compose file or \
            from an old container that was never removed. It can also indicate a compromised server.
            """,
        remedy: """
            If one container is stopped and not needed, remove it with the `docker rm` command in the message; \
            its volume is kept. If Patroni lists the containers under different names, stop neither, and declare \
            them under `postgres.members` as the message shows. Otherwise run `patronictl list`, keep the \
            container that it lists, and stop the other.
            """)

    static let memberCannotMove = Self(
        "member-cannot-move", "A member is pinned to one server but runs on another",
        cause: """
            The manifest pins an existing member to another node. A member's data is stored on its server, so the \
            member cannot be moved.
            """,
        remedy: """
            Pin a member with a new name to the target node, and apply. Then remove the old member from the \
            manifest, and apply again.
            """)

    static let duplicateContainer = Self(
        "duplicate-container", "A service has a duplicate container",
        cause: """
            An apply was interrupted while it recreated the container, or someone started a second instance \
            manually.
            """,
        remedy: """
            No action is required. The duplicate is removed when the service is next recreated.
            """)

    static let noRestartPolicy = Self(
        "no-restart-policy", "A container would not start after a reboot",
        cause: """
            The container has no restart policy that starts it together with docker. This is common when it comes \
            from a compose file without a `restart` key.
            """,
        remedy: """
            Run the `docker update` command from the note on each affected server. It does not restart anything.
            """)

    static let removalDeferred = Self(
        "removal-deferred", "An undeclared container cannot be removed yet",
        cause: """
            The container is no longer in the manifest, but removing it is not safe yet. Either a server could not \
            be checked or is in maintenance, so the state of the replacement is unknown, or the container is an \
            etcd member and etcd's member list cannot be read.
            """,
        remedy: """
            Apply again when all servers are reachable and etcd is healthy.
            """)

    static let imageDigestUnknown = Self(
        "image-digest-unknown", "An image's digest could not be determined",
        cause: """
            A plan records the digest of each image that it uses, so that a reviewed plan deploys exactly that \
            image. The registry returned no digest for this image, so apply pulls whichever image has that name at \
            the time.
            """,
        remedy: """
            Check the image name, and that the server can reach the registry. For a private registry, the server \
            needs a docker login and docker's `buildx` plugin. You can also pin the digest in the manifest.
            """)

    static let imageTagIgnored = Self(
        "image-tag-ignored", "A new image tag has no effect because the digest is unchanged",
        cause: """
            The image reference has both a tag and a digest, and only the tag was changed. Docker selects the \
            image by its digest, so the old image keeps running.
            """,
        remedy: """
            Specify the digest of the new tag, or remove the digest from the reference.
            """)

    static let imageRecordMissing = Self(
        "image-record-missing", "A container's image has been deleted",
        cause: """
            The image was deleted, for example with `docker image rm -f`, while the container still exists. \
            Without the image, Matriarch cannot distinguish settings that were removed from the manifest from the \
            image's defaults, and does not report them as drift.
            """,
        remedy: """
            No action is required. Such settings are removed when the container is next recreated.
            """)

    static let memoryOvercommitted = Self(
        "memory-overcommitted",
        "Several members share a server, but each sizes its memory as if it ran alone",
        cause: """
            Without a memory limit, Spilo sets `shared_buffers` to a quarter of the server's memory. This \
            applies to three or more members on this server, which leaves little memory for anything else.
            """,
        remedy: """
            Set `postgres.resources.memory` to no more than the value in the note, and apply.
            """)

    static let sharedBuffersUnchanged = Self(
        "shared-buffers-unchanged", "A new memory limit does not change shared_buffers yet",
        cause: """
            A higher memory limit is applied to the running container without a restart. Spilo calculates \
            `shared_buffers` from the limit, and the value stays as it is until the container is next recreated.
            """,
        remedy: """
            No action is required. The value is recalculated at the next change that recreates the member, such as \
            a new image.
            """)

    static let portsStillOpen = Self(
        "ports-still-open", "Ports are open although the manifest no longer exposes them",
        cause: """
            Containers still publish ports on all addresses, although `exposeClients`, `exposeStats` or \
            `exposePatroni` is off. Clients may rely on these ports, so closing them needs consent. Until then, the \
            difference counts as drift.
            """,
        remedy: """
            Apply with `--accept close-ports`, or set the key to `true` to keep the ports open.
            """)
}
