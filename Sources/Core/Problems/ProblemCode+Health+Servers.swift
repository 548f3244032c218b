/// Containers, disks and servers.
extension ProblemCode {
    static let containerMissing = Self(
        "container-missing", "A container has been removed", kinds: [.replica, .part],
        cause: """
            A member, HAProxy or a service had a container on this server, but the container no \
            longer exists.

            `status` reports this as critical.
            """,
        remedy: """
            Run `matriarch apply cluster.yaml` to recreate the container. A member keeps the data \
            in its volume.
            """)

    static let containerUnhealthy = Self(
        "container-unhealthy", "HAProxy or a service is stopped or unhealthy", kinds: [.part],
        cause: """
            The container has exited, is paused, keeps restarting or fails its health check.

            `status` reports this as critical.
            """,
        remedy: """
            Read its log with `matriarch logs cluster.yaml SERVICE@SERVER --errors`, fix the cause \
            and apply. `matriarch start` unpauses a paused container.

            After a power failure, docker may report `port is already allocated` for a port that \
            nothing uses. Put the server into maintenance, run `docker compose down` in the \
            project directory, and restart docker. Then end the maintenance and apply.
            """)

    static let componentFailing = Self(
        "component-failing", "HAProxy or PgBouncer is running but not working", kinds: [.part],
        cause: """
            The cluster has a leader, but this component reports a problem, such as having no \
            server to route writes to.

            `status` reports this as critical.
            """,
        remedy: """
            If PgBouncer refuses logins, its log has the reason. Otherwise, check that the component's \
            server can reach the members' ports. If necessary, restart the component:

                matriarch restart cluster.yaml haproxy@db-1

            If `matriarch verify --write` reports `refused` or `timeout`, check the firewall \
            (docs/operate/network.md). If every check passes, check the network between the client and the \
            servers.
            """)

    static let componentNotAdopted = Self(
        "component-not-adopted", "A manually created container cannot be checked",
        kinds: [.unasked],
        cause: """
            The container was not created by Matriarch and differs from the manifest. Its \
            configuration may use other names or expose no statistics, so Matriarch cannot tell \
            whether it works.

            `status` reports this as a warning.
            """,
        remedy: """
            Complete the remaining takeover steps (docs/setup/takeover.md).
            """)

    static let outOfMemory = Self(
        "out-of-memory", "A process was killed because memory ran out", kinds: [.crash],
        cause: """
            The kernel killed a process in the container because memory ran out. When this happens to a member, \
            PostgreSQL terminates all sessions. This is critical for ten minutes after sessions were terminated, \
            or while the container is not running. It then remains a warning until the container has run for a \
            week without another process being killed.
            """,
        remedy: """
            Raise `resources.memory`, or lower `shared_buffers` and `work_mem`. If the container \
            has no memory limit, run `matriarch status cluster.yaml --detailed` to see what is \
            using the server's memory.
            """)

    static let processCrashed = Self(
        "process-crashed", "A process crashed, or a container keeps restarting", kinds: [.crash],
        cause: """
            A PostgreSQL process was killed or crashed, which terminates all sessions. This is \
            critical for ten minutes, and then a warning until a day has passed. A container is \
            also reported if docker has restarted it at least five times, most recently within the \
            last ten minutes.
            """,
        remedy: """
            Read the container's log with `matriarch logs cluster.yaml NAME --errors`.
            """)

    static let diskSpaceLow = Self(
        "disk-space-low", "A server is running out of disk space", kinds: [.disk],
        cause: """
            This is a warning below 10% free space, with the threshold limited to between 5 and 100 GiB. It is \
            critical below 3%, with the threshold limited to between 1 and 20 GiB. On very small disks, the \
            thresholds are at most 25% and 10%. When the disk is full, a leader rejects writes, and replicas and \
            etcd members stop.
            """,
        remedy: """
            Never delete PostgreSQL's files, especially those in `pg_wal`. If `matriarch status` \
            reports a replication slot or the WAL archive, fix that first. To see what is using \
            the space:

                matriarch run cluster.yaml postgres-1 -- du -xsh \(Spilo.paths.data) \(Spilo.paths.serverLogs)
                matriarch psql cluster.yaml -- -c "SELECT slot_name, active, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) FROM pg_replication_slots"

            `docker image prune -a` removes unused images. `matriarch restore cluster.yaml \
            --forget --accept data-loss` removes old data that `restore` and `recover` kept. Once \
            there is free space, Patroni starts PostgreSQL again, and `matriarch apply` starts \
            anything else that stopped.
            """)

    static let diskFillingWithWal = Self(
        "disk-filling-with-wal", "Unarchived WAL is filling the disk", kinds: [.disk],
        cause: """
            WAL archiving is failing, so PostgreSQL retains all new WAL. This is a warning when the disk will be \
            full within three days at the current rate, and critical when it will be full within four hours.
            """,
        remedy: """
            Fix WAL archiving, or free up disk space as described under `disk-space-low`. Never \
            delete files in `pg_wal`.
            """)

    static let clockSkew = Self(
        "clock-skew", "The servers' clocks are out of sync", kinds: [.clock],
        cause: """
            The clocks of two servers differ by at least 5 seconds.

            `status` reports this as a warning.
            """,
        remedy: """
            Run `timedatectl set-ntp true` on both servers.
            """)

    static let serverInMaintenance = Self(
        "server-in-maintenance", "A server is in maintenance", kinds: [.maintenance],
        cause: """
            The server was put into maintenance with `matriarch maintain`. Every apply skips it, \
            and the other members retain the WAL that its member needs. This warning is a reminder \
            to end the maintenance.
            """,
        remedy: """
            When the work is finished, run `matriarch maintain cluster.yaml SERVER --done`.
            """)

    static let stateUnknown = Self(
        "state-unknown", "A component could not be checked", kinds: [.unseen],
        cause: """
            Matriarch could not read the state of a component, such as an etcd member, HAProxy, \
            the backups or Patroni's configuration. The component may still be working. The \
            message gives the reason.

            `status` reports this as a warning.
            """,
        remedy: """
            Run the command again. If the problem persists, read the component's log, and check \
            the server's load and the network to the component.
            """)

    static let serverLacksResource = Self(
        "server-lacks-resource", "A server lacks something that a container needs to start",
        kinds: [.part],
        cause: """
            The manifest asks for an address that the server does not have, or for more CPUs, memory or huge \
            pages than the server has. A plan that would start or reconfigure the container is blocked.
            """,
        remedy: """
            Follow the message. If the servers were renumbered, put the new addresses into the manifest and run \
            `matriarch plan`.
            """)
}
