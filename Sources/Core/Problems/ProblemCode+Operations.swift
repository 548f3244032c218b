extension ProblemCode {
    static let operations = Topic(
        title: "Operations",
        codes: [
            .unknownMember, .containerNotCreated, .undeclaredMemberRunning, .candidateNotEligible,
            .noSwitchoverCandidate, .switchoverWaiting, .replicaDiskFull, .preferredLeaderReturns,
            .preferredLeaderUnknown, .memberNotStarted, .cannotRebuildLeader, .rebuildNeedsPatroni,
            .patroniConfigUnreadable, .maintenanceBreaksQuorum, .startNeedsLeader,
            .unsafeStartOrder, .cannotKeepMember, .recoveryStateChanged, .etcdNotResponding,
            .etcdRecoveryNotNeeded, .etcdMustBeRecreated, .replayPaused, .extensionsOutdated,
            .md5Passwords, .extensionsUpdated,
        ])

    static let unknownMember = Self(
        "unknown-member", "The command names a member that does not exist",
        cause: """
            The name is not one of the cluster's PostgreSQL members.
            """,
        remedy: """
            Use one of the names in the message. `matriarch status` also lists them.
            """)

    static let containerNotCreated = Self(
        "container-not-created", "A declared container does not exist",
        cause: """
            The manifest declares the member or service, but it has no container. Commands such as `start`, \
            `restart`, `switchover` and `rebuild` act only on existing containers. To rebuild an etcd member, \
            its container must also match the manifest.
            """,
        remedy: """
            Run `matriarch apply`, which creates or updates the container.
            """)

    static let undeclaredMemberRunning = Self(
        "undeclared-member-running", "A running member is not in the manifest",
        cause: """
            The cluster has more members than the manifest declares. `stop`, `maintain` and `recover` act only \
            on declared members, so this member would keep running and could become the leader.
            """,
        remedy: """
            To remove the member, run `matriarch apply` first. To keep it, add it to the manifest or raise \
            `postgres.replicas`. Before `recover`, add the member to the manifest if it belongs to the cluster; \
            otherwise move it to another compose project.
            """)

    static let candidateNotEligible = Self(
        "candidate-not-eligible", "The chosen member cannot be promoted",
        cause: """
            A switchover needs a healthy, streaming replica whose tags allow promotion. The tags `nofailover`, \
            `nostream` and a `failover_priority` of 0 prevent it. In synchronous mode, Patroni switches over only \
            to a synchronous standby.
            """,
        remedy: """
            Choose another member with `--to`, or wait until this member is eligible. The message gives the \
            reason.
            """)

    static let noSwitchoverCandidate = Self(
        "no-switchover-candidate", "No replica is eligible for a switchover",
        cause: """
            The leader has to be replaced by a switchover, for example before it is recreated, removed or stopped \
            for maintenance, but no replica can be promoted. A candidate must be a healthy, streaming replica \
            whose tags allow promotion. In synchronous mode, it must also be a synchronous standby. After a \
            leader change, Patroni needs some seconds to choose one.
            """,
        remedy: """
            Repair a replica, or add one by raising `postgres.replicas`. Then run the command again.
            """)

    static let switchoverWaiting = Self(
        "switchover-waiting", "A switchover is waiting for the replica to be ready",
        cause: """
            The replica that the plan promotes is streaming, but is not ready yet, usually because it lags by \
            more than `rollout.maxLag`. The apply waits for the replica before switching over.
            """,
        remedy: """
            Let the replica catch up. If the lag keeps growing, check the load on its server and the network.
            """)

    static let replicaDiskFull = Self(
        "replica-disk-full", "A replica with a full disk blocks the switchover",
        cause: """
            A switchover is complete when the replicas stream from the new leader. This replica is not streaming \
            and its disk is almost full, so the switchover would wait for it without ever completing.
            """,
        remedy: """
            Free up disk space on the replica's server, then run the command again. Never delete PostgreSQL's \
            files, especially those in `pg_wal`.
            """)

    static let preferredLeaderReturns = Self(
        "preferred-leader-returns", "The next apply will reverse this switchover",
        cause: """
            `rollout.preferredLeader` or `rollout.preferredZone` names another member. Each apply switches over to that member as soon as it \
            is eligible.
            """,
        remedy: """
            To keep the new leader, change or remove that key.
            """)

    static let preferredLeaderUnknown = Self(
        "preferred-leader-unknown", "The preferred leader is not a member",
        cause: """
            `rollout.preferredLeader` or `rollout.preferredZone` does not match any member, so it has no effect.
            """,
        remedy: """
            Set it to one of the names in the note, or remove it.
            """)

    static let memberNotStarted = Self(
        "member-not-started", "A member's start time is unknown",
        cause: """
            Matriarch confirms a restart by comparing PostgreSQL's start time before and after. Patroni reports no \
            start time for this member, which may be restarting right now.
            """,
        remedy: """
            Wait until the member has started, then run the command again. If it does not start, restart it.
            """)

    static let cannotRebuildLeader = Self(
        "cannot-rebuild-leader", "The leader cannot be rebuilt",
        cause: """
            `rebuild` replaces a replica's data with a copy of the leader's data, so it cannot be used on the \
            leader itself.
            """,
        remedy: """
            Run `matriarch switchover` first, then rebuild the former leader.
            """)

    static let rebuildNeedsPatroni = Self(
        "rebuild-needs-patroni", "A member cannot be rebuilt because its Patroni is not responding",
        cause: """
            `rebuild` asks the member's own Patroni to reinitialize the data, which is not possible while \
            Patroni is not responding.
            """,
        remedy: """
            Restart the member's container with `matriarch restart`, then run `rebuild` again.
            """)

    static let patroniConfigUnreadable = Self(
        "patroni-config-unreadable", "Patroni's configuration could not be read",
        cause: """
            `pause` and `resume` change Patroni's dynamic configuration, but no member returned it. The members \
            may be stopped or unable to reach etcd.
            """,
        remedy: """
            Run `matriarch status` to find the cause, fix it, and run the command again.
            """)

    static let maintenanceBreaksQuorum = Self(
        "maintenance-breaks-quorum", "etcd would lose its quorum if this server were stopped",
        cause: """
            Without the etcd members on this server, no majority of etcd's members would remain. Patroni needs \
            that quorum to keep a leader.
            """,
        remedy: """
            Run three etcd members, each on a separate server. Alternatively, stop the whole cluster with \
            `matriarch stop` for the duration of the maintenance.
            """)
}
