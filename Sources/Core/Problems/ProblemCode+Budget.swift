/// The findings of the budget of memory and connections.
extension ProblemCode {
    static let serverTooSmall = Self(
        "server-too-small", "A server has too little memory for its containers",
        cause: """
            PostgreSQL with all connections in use, the declared services, etcd and the proxies together need more \
            memory than the server has. The kernel may kill processes under load. The total is an estimate, which \
            docs/setup/sizing.md explains.
            """,
        remedy: """
            Use a larger server, move services to another server, or lower `max_connections`, `work_mem` or \
            `maintenance_work_mem`.
            """)

    static let sharedMemoryTooSmall = Self(
        "shared-memory-too-small", "A member has too little shared memory for its parameters",
        cause: """
            Parallel operations allocate their memory in the container's /dev/shm, and fail with "could not resize \
            shared memory segment" when it is full. An index build or VACUUM can allocate `maintenance_work_mem`, \
            and a hash join six times `work_mem`.
            """,
        remedy: """
            Set `postgres.resources.sharedMemory` to the value in the note, which recreates the members one at a \
            time. Alternatively, lower the parameter, which needs no restart.
            """)

    static let connectionsOvercommitted = Self(
        "connections-overcommitted", "Connection pools can exceed max_connections",
        cause: """
            PgBouncer and the declared services together can open more connections than the leader allows, or a \
            service has no limit at all. Under load, the leader refuses logins.
            """,
        remedy: """
            Add the line from the note to the manifest, and apply. You can also lower the services' pools in their \
            `environment`.
            """)

    static let poolSmallerThanPossible = Self(
        "pool-smaller-than-possible", "PgBouncer's pools are much smaller than the leader allows",
        cause: """
            The manifest does not declare `max_connections`, so the pools are sized for 100 connections, although \
            the leader allows many more. Clients wait for a connection unnecessarily.
            """,
        remedy: """
            Declare `max_connections` with the value from the note, and apply. PostgreSQL already uses that value, so \
            only PgBouncer is reloaded.
            """)
}
