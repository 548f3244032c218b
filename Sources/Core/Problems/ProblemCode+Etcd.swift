extension ProblemCode {
    static let etcd = Topic(
        title: "etcd",
        codes: [
            .etcdMemberUnhealthy, .etcdMemberNotListed, .etcdMemberInAnotherCluster,
            .externalEtcdUnhealthy,
            .etcdDatabaseNearlyFull, .etcdDatabaseFull, .etcdCompactionDisabled, .etcdJoinDeferred,
            .etcdAllDataLost, .etcdDataDirectoryStale, .etcdMemberListsDiffer,
            .etcdMemberNameMismatch, .etcdPeerAddressInUse, .etcdPeerAddressChanged,
            .etcdCannotBecomeExternal, .etcdVersionChangeUnsupported, .etcdVersionVulnerable,
            .etcdRebuildNeedsQuorum, .lastServerAddress,
        ])

    static let etcdMemberUnhealthy = Self(
        "etcd-member-unhealthy", "An etcd member is down or unhealthy", kinds: [.etcd],
        cause: """
            An etcd member has no container, is not running, does not respond, or reports that it is unhealthy. \
            PostgreSQL keeps running as long as a majority of etcd's members (a quorum) is healthy. The problem \
            is a warning while etcd can tolerate another failure, and critical when one more failure may stop \
            writes.
            """,
        remedy: """
            Read the member's log, fix the cause, and apply. The apply starts or recreates the container. A member \
            that has lost its data is removed from etcd and rejoins as a new member.

                matriarch logs cluster.yaml etcd --errors
                matriarch apply cluster.yaml

            If most members have lost their data, run `matriarch recover`, which restarts etcd from a member that \
            still has its data, and then apply. If all members have lost their data, see `etcd-all-data-lost`.
            """)

    static let etcdMemberNotListed = Self(
        "etcd-member-not-listed", "An etcd container is not in etcd's member list", kinds: [.etcd],
        cause: """
            The manifest declares this member and its container exists, but etcd does not list it as a voting \
            member. The member was removed manually, or an apply was interrupted. The problem is critical when one \
            more failure may stop writes.
            """,
        remedy: """
            Run `matriarch apply`. It discards the member's old data, adds the member as a learner, and promotes \
            it once it has caught up.
            """)

    static let externalEtcdUnhealthy = Self(
        "external-etcd-unhealthy", "A member of an external etcd is unhealthy", kinds: [.etcd],
        cause: """
            An endpoint in `etcd.endpoints` does not respond, or reports that it is unhealthy. The problem is \
            critical when one more failure may stop writes.
            """,
        remedy: """
            Check and repair that member manually. Matriarch reports the health of an external etcd, but never \
            starts, stops or changes its members.
            """)

    static let etcdDatabaseNearlyFull = Self(
        "etcd-database-nearly-full", "etcd's database is close to its quota", kinds: [.etcdSpace],
        cause: """
            The database of an etcd member has reached 80% of its quota, which is 2 GiB by default. At the quota, \
            etcd rejects writes, and Patroni can no longer renew the leader lock. Patroni writes every few seconds, \
            so the database keeps growing unless its history is compacted.
            """,
        remedy: """
            Run `matriarch apply`. It compacts the history and defragments one member at a time, ending with \
            etcd's leader. With fewer than three members, this requires `--accept outage`.

            If the space is in use and cannot be reclaimed, raise `ETCD_QUOTA_BACKEND_BYTES` in \
            `etcd.environment`, and apply. For the manual procedure, see `etcd-database-full`.
            """)

    static let etcdDatabaseFull = Self(
        "etcd-database-full", "etcd's database is full", kinds: [.etcdSpace],
        cause: """
            etcd has reached its quota and raised the NOSPACE alarm. It rejects writes, so no PostgreSQL member can \
            hold the leader lock. This problem is always critical.
            """,
        remedy: """
            Run `matriarch apply`. It compacts the history, defragments one member at a time, and disarms the \
            alarm. If the space is in use and cannot be reclaimed, raise `ETCD_QUOTA_BACKEND_BYTES` in \
            `etcd.environment`, and apply.

            To do this manually, work in the project directory. Compact once, using the revision that the first \
            command prints. Then defragment each member on its own server and under its own name, ending with \
            etcd's leader. Continue with the next member only when `etcdctl endpoint health` succeeds. Disarm \
            the alarm once, at the end.

                docker compose exec etcd-1 etcdctl endpoint status -w fields
                docker compose exec etcd-1 etcdctl --command-timeout=10m compact --physical REVISION
                docker compose exec etcd-1 etcdctl --command-timeout=10m defrag
                docker compose exec etcd-1 etcdctl alarm disarm
            """)

    static let etcdCompactionDisabled = Self(
        "etcd-compaction-disabled", "etcd does not compact its history",
        cause: """
            An etcd member runs without automatic compaction. Patroni writes every few seconds, so the database \
            reaches its quota after some months, and writes to PostgreSQL then fail. Containers that Matriarch \
            creates have compaction enabled.
            """,
        remedy: """
            Set `ETCD_AUTO_COMPACTION_RETENTION: 1h` in `etcd.environment`, and apply. The members are recreated \
            one at a time. With fewer than three members, this requires `--accept outage`.
            """)

    static let etcdJoinDeferred = Self(
        "etcd-join-deferred", "An etcd member cannot join until the etcd cluster responds",
        cause: """
            The member has no data, so it has to join the existing etcd cluster, but that cluster does not \
            respond. Matriarch does not start the member now, because it could form a second, separate cluster.
            """,
        remedy: """
            Bring the other etcd members back, and apply again. If most of them have lost their data, run \
            `matriarch recover` first.
            """)

    static let etcdAllDataLost = Self(
        "etcd-all-data-lost", "The data directories of all etcd members are empty",
        cause: """
            The volumes of all etcd members exist, but their directories are empty. Either a disk is not mounted, \
            or the data was deleted. Matriarch does not create a new etcd cluster while the old volumes exist.
            """,
        remedy: """
            If the data is on a disk that is not mounted, mount the disk. If the data is lost, remove each \
            member's container and volume with the commands in the message, and apply to create a new etcd cluster.

            Patroni's state is lost with etcd's data. If Matriarch cannot tell which PostgreSQL member has the \
            newest data, the apply requires `--accept data-loss`.
            """)

    static let etcdDataDirectoryStale = Self(
        "etcd-data-directory-stale", "An etcd member needs an empty data directory to rejoin",
        cause: """
            The member was removed from etcd or has lost its data, so it has to rejoin as a new member with an \
            empty data directory. Its data directory is a bind mount, which Matriarch does not empty.
            """,
        remedy: """
            Remove the member's container, give the member a new name in `etcd.members`, and apply. The new \
            member keeps its data in a volume, so you can then delete the directory.
            """)

    static let etcdMemberInAnotherCluster = Self(
        "etcd-member-in-another-cluster", "An etcd member belongs to another cluster",
        kinds: [.etcd],
        cause: """
            The member lists only itself, or none of the members that the majority lists. It was probably started \
            with an empty data directory as a cluster of its own. It reports that it is healthy, but does not count \
            toward the quorum, and a Patroni that connects to it does not see the leader.
            """,
        remedy: """
            On that member's server, remove its container with `docker rm -f`, and then its data \
            volume or directory. Then run `matriarch apply`, which adds the member again.
            """)

    static let etcdMemberListsDiffer = Self(
        "etcd-member-lists-differ", "etcd members report different member lists",
        cause: """
            Two healthy etcd members disagree about who belongs to the cluster. This can happen briefly during a \
            membership change. Matriarch cannot tell which list is correct, so it does not change etcd.
            """,
        remedy: """
            Run `matriarch plan` again. If the lists still differ, run `etcdctl member list` on each server and \
            compare the results. A member that lists only itself was started as a separate cluster: see \
            `matriarch explain etcd-member-in-another-cluster`. Otherwise, a server whose list differs from all \
            others may be compromised.
            """)

    static let etcdMemberNameMismatch = Self(
        "etcd-member-name-mismatch", "An etcd member has a different name in the manifest",
        cause: """
            Matriarch identifies etcd members by name, and this member's name in etcd differs from its name in the \
            manifest. Applying the manifest would treat the running member as undeclared and create a second one.
            """,
        remedy: """
            Declare the member under `etcd.members` with the name that etcd uses, and set `service` to its compose \
            service. This does not restart anything. `matriarch import` shows the names.

            If etcd's name is not valid in a manifest, change `ETCD_NAME` in the member's compose file and \
            recreate its container, as the message describes.
            """)

    static let etcdPeerAddressInUse = Self(
        "etcd-peer-address-in-use", "A new etcd member's peer address is already in use",
        cause: """
            A new member would use the peer address of a member that etcd still lists. This usually happens when a \
            member is renamed in the manifest. The old member is removed only after the new one has joined, so the \
            two cannot share an address.
            """,
        remedy: """
            Give the new member different ports (`ports: { client, peer }`) or another server, or keep the old name.
            """)

    static let lastServerAddress = Self(
        "last-server-address", "The last server of a cluster needs its address",
        cause: """
            A cluster that has shrunk to one server keeps publishing the ports of etcd and Patroni, because its \
            running containers use them. As with several servers, that takes an IP address which is either private, \
            or protected by `tls` and `firewall`.
            """,
        remedy: """
            Keep the server's `privateAddress`, and the `tls` and `firewall` blocks, when you remove the other servers.
            """)

    static let etcdPeerAddressChanged = Self(
        "etcd-peer-address-changed", "An etcd member's peer address would change",
        cause: """
            The manifest changes the address or the peer port of an etcd member. Members find each other through \
            the URLs in etcd's member list, so the others would be unable to reach this member once it is \
            recreated.
            """,
        remedy: """
            While etcd has a quorum, run the `etcdctl member update` command from the message for each affected \
            member, and apply again. If most servers have already lost their old addresses, run `matriarch stop` \
            and then `matriarch apply --accept data-loss`. That plan restarts etcd from one member's data and \
            discards the other copies. It does not touch PostgreSQL's data.
            """)

    static let etcdCannotBecomeExternal = Self(
        "etcd-cannot-become-external", "A running cluster cannot move to an external etcd",
        cause: """
            The manifest declares `etcd.endpoints`, but the project contains etcd members that Matriarch created. \
            Removing them would delete the state that Patroni depends on.
            """,
        remedy: "Declare the members under `etcd.members` again, and remove `etcd.endpoints`.")

    static let etcdVersionChangeUnsupported = Self(
        "etcd-version-change-unsupported", "etcd cannot move directly to the declared version",
        cause: """
            etcd is upgraded one minor version at a time. Every member must run 3.5.32 or later before an upgrade \
            to 3.6, and 3.6.11 or later before an upgrade to 3.7. An image of an older minor version cannot be \
            used with data that a newer version has written.
            """,
        remedy: """
            To upgrade, set `etcd.image` to the intermediate version that the message names, and apply. Then set \
            the target version, and apply again (docs/change/image-updates.md).

            If the manifest's image is older than the data, keep the newer image. To downgrade, run \
            `etcdctl downgrade enable VERSION`, manually switch one member to the older image, and apply.
            """)

    static let etcdVersionVulnerable = Self(
        "etcd-version-vulnerable", "The declared etcd version is vulnerable or unsupported",
        cause: """
            etcd 3.4 no longer receives fixes. In 3.5 before 3.5.33, 3.6 before 3.6.14 and 3.7 before 3.7.1, anyone \
            who can reach etcd's ports can stop it with requests that exhaust its memory.
            """,
        remedy: "Set `etcd.image` to the version that the note names, and apply.")

    static let etcdRebuildNeedsQuorum = Self(
        "etcd-rebuild-needs-quorum", "An etcd member cannot be rebuilt without the others",
        cause: """
            A rebuilt member gets its data from the other members, so they must be healthy and have a quorum.
            """,
        remedy: """
            Repair the other members first. If a majority is damaged, remove the containers and volumes of the \
            damaged members, and run `matriarch recover` and then `matriarch apply`. If no intact member is \
            left, `matriarch apply` alone creates a new etcd.
            """)
}
