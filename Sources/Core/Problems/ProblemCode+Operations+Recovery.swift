/// Problems that block `start` and `recover`.
extension ProblemCode {
    static let startNeedsLeader = Self(
        "start-needs-leader",
        "A single server's members cannot be started while there is no leader",
        cause: """
            The cluster has no leader. A member that starts on its own could become the leader with older data \
            than the other members have.
            """,
        remedy: """
            Start the whole cluster with `matriarch start`. The member with the newest data becomes the leader.
            """)

    static let unsafeStartOrder = Self(
        "unsafe-start-order", "The member with the most recent data must be started first",
        cause: """
            There is no leader, and the running members have lost their connection to etcd. The member that \
            becomes the leader keeps its data, and the others discard any rows that it lacks. The member with the \
            newest data must therefore start first.
            """,
        remedy: """
            If etcd has lost all its data, run `matriarch apply`, which recreates etcd and starts the members in \
            the right order. Otherwise run `matriarch recover`, which compares the members' data and lets you \
            choose (docs/repair/recover.md). Do not start members manually.
            """)

    static let cannotKeepMember = Self(
        "cannot-keep-member", "The member chosen for recovery cannot become the leader",
        cause: """
            `recover` makes the chosen member the leader. This member has no container, or its tags (`nofailover`, \
            `nostream` or a `failover_priority` of 0) prevent promotion.
            """,
        remedy: """
            Choose another member with `--keep`. `matriarch recover --dry-run` compares the members' data.
            """)

    static let recoveryStateChanged = Self(
        "recovery-state-changed", "The cluster changed after the members' data was compared",
        cause: """
            A member became the leader, or the chosen member stopped being the only leader, after `recover` \
            compared the members' data. The comparison may no longer be accurate.
            """,
        remedy: """
            Run `matriarch recover` again.
            """)

    static let etcdNotResponding = Self(
        "etcd-not-responding", "No etcd member is available to recover from",
        cause: """
            `recover` restores etcd's quorum from a member that is running and still has its data. No such member \
            responds.
            """,
        remedy: """
            Start the stopped containers with `matriarch start`, then run `matriarch recover` again if it is still \
            needed.
            """)

    static let etcdRecoveryNotNeeded = Self(
        "etcd-recovery-not-needed",
        "etcd does not need recovery because most members still have their data",
        cause: """
            `recover` restarts etcd from a single member only if most members have lost their data. Here enough \
            members still have their data, so the quorum is missing for another reason.
            """,
        remedy: """
            Do not recover etcd. Check that its members are running and can reach each other. Run `matriarch \
            start`, then `matriarch apply`.
            """)

    static let etcdMustBeRecreated = Self(
        "etcd-must-be-recreated", "etcd must be recreated before a member can become the leader",
        cause: """
            etcd is gone, together with its data. Patroni cannot elect a leader without etcd, and `recover` does \
            not create it.
            """,
        remedy: """
            Run `matriarch apply`, which recreates etcd. The running member with the newest data becomes the \
            leader.
            """)
}
