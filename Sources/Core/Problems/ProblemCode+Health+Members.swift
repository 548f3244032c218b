/// Members and their replication.
extension ProblemCode {
    static let memberStarting = Self(
        "member-starting", "A member is starting or being cloned", kinds: [.replica],
        cause: """
            The member is not streaming yet, but it is being cloned, is starting, is replaying its \
            local WAL, or started less than a minute ago. This is a warning.
            """,
        remedy: """
            Leave the member alone; `matriarch status` shows its progress. If you are sure that it is stuck, run \
            `docker compose restart MEMBER` in the project directory on its server.
            """)

    static let memberDown = Self(
        "member-down", "A member is not running", kinds: [.replica],
        cause: """
            The member's container has exited, is paused or keeps restarting, or its server is \
            unreachable and Patroni no longer lists it as running.
            """,
        remedy: """
            Read the member's log with `matriarch logs cluster.yaml MEMBER --errors`. `matriarch \
            apply` starts a stopped member with its existing data, and `matriarch start` unpauses \
            a paused container. If the problem began with a new image or setting, first revert \
            that change.

            If the server is down, bring it back or replace it (docs/repair/replace-server.md).
            """)

    static let patroniNotResponding = Self(
        "patroni-not-responding", "A member's Patroni is not responding", kinds: [.replica],
        cause: """
            The container is running, but Patroni's REST API is not responding. PostgreSQL may \
            still work: the member may be a busy leader that HAProxy still reaches. If the member \
            is still streaming from the leader, this is only a warning.
            """,
        remedy: """
            Read the member's log, and check the server's load and the network to Patroni's port. \
            If the member is streaming, close idle connections to its port 8008. Patroni 4.1.1 \
            serves five connections at a time. `restapi.thread_pool_size` in \
            `postgres.spiloConfiguration` raises that limit; changing it recreates the members.
            """)

    static let replicaNotStreaming = Self(
        "replica-not-streaming", "A replica is not streaming from the leader", kinds: [.replica],
        cause: """
            Patroni responds, but the replica is not streaming, has failed to start, or has been \
            starting for more than five minutes without replaying WAL. The message quotes the \
            reason from the replica's log if there is one.
            """,
        remedy: """
            Check that the replica's server can reach the leader's port and that no disk is full. \
            If the problem began with a new image or setting, restore the old value. Fix the \
            cause, then try a restart, and a rebuild if that does not help:

                matriarch restart cluster.yaml postgres-3
                matriarch rebuild cluster.yaml postgres-3

            `rebuild` replaces the replica's data with a copy from the leader, which fixes \
            "requested WAL segment has already been removed". It deletes nothing unless the \
            replica can log in to the leader. If the old data may hold rows that no other member \
            has, it requires `--accept data-loss`; to keep such rows, use `matriarch recover` \
            instead.

            For "can no longer access replication slot", `matriarch apply` replaces the \
            invalidated slot.

            "password authentication failed" means that someone changed the replication password \
            manually. Open `matriarch psql cluster.yaml`, run `\\password standby`, and enter the \
            value of the manifest's secret.
            """)

    static let memberCannotReachEtcd = Self(
        "member-cannot-reach-etcd", "A replica cannot reach etcd", kinds: [.etcd],
        cause: """
            The replica is streaming, but its Patroni has not reached etcd for more than 25 \
            seconds and more than two `loop_wait` cycles. It cannot be promoted, and changes to \
            the cluster wait for it.
            """,
        remedy: """
            Check that etcd is running, and check the network from the member's server to etcd. \
            Patroni does not reconnect to a recreated etcd by itself: in that case, run `docker \
            compose restart MEMBER` in the project directory on the member's server.
            """)

    static let noFailoverCandidate = Self(
        "no-failover-candidate", "No replica can be promoted if the leader fails",
        kinds: [.successor],
        cause: """
            No replica is eligible for failover, or the replicas' servers could not be checked. The message \
            gives the reason for each replica: it is unhealthy, it cannot reach etcd or use its required watchdog, \
            it is not the synchronous standby, or it lags by more than `maximum_lag_on_failover`. This is a warning while a replica is starting or its state is \
            unknown, and critical otherwise.
            """,
        remedy: """
            Repair a replica, let it catch up, or raise `postgres.replicas`. `matriarch plan` \
            shows the repair.
            """)

    static let frequentLeaderChanges = Self(
        "frequent-leader-changes", "The leader changes frequently", kinds: [.lead],
        cause: """
            The leader has changed at least 6 times in the last 3 hours (24 or more is critical), including \
            planned switchovers. Each change terminates all sessions. The most common cause is slow disk I/O for \
            etcd; others are network problems and too few CPUs.
            """,
        remedy: """
            Check the logs around the changes:

                matriarch logs cluster.yaml postgres etcd --grep leader --since 24h

            Give etcd its own disk, or set `rollout.failover: conservative` (docs/operate/failover.md). You \
            can also set `ETCD_HEARTBEAT_INTERVAL: 500` and `ETCD_ELECTION_TIMEOUT: 5000` in \
            `etcd.environment`. With `failsafe_mode: true` in `postgres.configuration`, the leader \
            keeps running without etcd while it can reach every replica.

            If the wrong member is the leader, run `matriarch switchover cluster.yaml --to \
            MEMBER`. The next apply follows `rollout.preferredLeader` again.
            """)

    static let dataNotInVolume = Self(
        "data-not-in-volume", "A member's data is not in a volume", kinds: [.data],
        cause: """
            The data directory, the WAL or a tablespace is in the container's own file system, a tmpfs or an \
            anonymous volume. Recreating or removing the container, as `docker compose up` or `down` does, would \
            delete the data. A member whose tablespace has already lost its files is reported too.

            `status` reports this as critical.
            """,
        remedy: """
            Move the data into a volume mounted at `\(Spilo.paths.volume)`, one member at a time, ending with \
            the leader. For a tablespace, see docs/setup/sizing.md#tablespaces. Until then, do not run \
            `docker compose up` or `down` on that server.
            """)

    static let scaleDownPending = Self(
        "scale-down-pending", "A member is waiting to be removed", kinds: [.undeclared],
        cause: """
            Matriarch created this member, and the manifest no longer has it. This is expected between lowering \
            `postgres.replicas` and applying the change. `status` reports it as a warning.
            """,
        remedy: """
            Run `matriarch apply`. If you did not mean to scale down, check that your copy of the manifest is current.
            """)

    static let memberUndeclared = Self(
        "member-undeclared", "A member is not in the manifest", kinds: [.undeclared],
        cause: """
            The cluster has a member that the manifest does not declare. An intended scale-down, in which the \
            plan removes a member that Matriarch created, is `scale-down-pending`. This code means that the \
            member was created in another way, that no other server knows about it, or that the current plan \
            does not remove it.

            `status` reports this as a warning.
            """,
        remedy: """
            To keep the member, raise `postgres.replicas`. Otherwise run `matriarch plan` to see \
            how it is removed, or what blocks its removal.
            """)
}
