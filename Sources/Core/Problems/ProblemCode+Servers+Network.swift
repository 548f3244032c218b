/// Problems with docker networks and published ports.
extension ProblemCode {
    static let projectNetworkMismatch = Self(
        "project-network-mismatch", "The containers' docker network does not match the manifest",
        cause: """
            All existing containers share a docker network that is not the project's network. The services on a \
            server find each other by name, so a recreated container would be cut off from the others.
            """,
        remedy: """
            Set `project.network` to the existing network, as the message shows. This does not restart anything.
            """)

    static let networkNotConnected = Self(
        "network-not-connected", "A container is not connected to the project's network",
        kinds: [.part],
        cause: """
            Matriarch creates containers on the project's docker network, where the services on a server find \
            each other by name. New containers would be unable to reach this one. Matriarch itself \
            reconnects only a container that it created and that has no network at all.
            """,
        remedy: """
            If the plan has a step that reconnects the container, apply it. Otherwise run the `docker network \
            connect` command from the message, which needs no restart. If the network does \
            not exist, create it first with the second command.
            """)

    static let addressNotOnServer = Self(
        "address-not-on-server", "A port is published on an address that no server has",
        cause: """
            The server allows ports to be bound to any address, so the container starts. However, no server of the \
            cluster has this address, so nobody can reach the port.
            """,
        remedy: """
            Correct the address in the manifest. Ignore the note for a floating address that is assigned later.
            """)

    static let hostNetwork = Self(
        "host-network", "A container uses the host network",
        cause: """
            The container runs with `network_mode: host`, but other containers have to find it by name on the \
            project's docker network. Docker cannot connect such a container to another network.
            """,
        remedy: """
            Recreate the container manually on the project's network, with its ports published. Do this on one \
            server at a time, and wait until all members are healthy before you continue. If the data is stored \
            inside the container, move it into a volume first. Switch over before you recreate the leader.
            """)

    static let hostNetworkPorts = Self(
        "host-network-ports",
        "Moving a container off the host network would bypass the server's firewall",
        cause: """
            The plan recreates a container that uses the host network and listens on all addresses. The new \
            container would publish those ports through docker, and published ports bypass the input rules of the \
            server's own firewall.
            """,
        remedy: """
            Apply with `--accept close-ports`, which publishes the ports on the private address only \
            (docs/operate/network.md).
            """)

    static let etcdLoopbackOnly = Self(
        "etcd-loopback-only", "A member would lose its connection to etcd",
        cause: """
            The member connects to etcd only through the loopback address. The plan moves the etcd container on \
            that server from the host network to the project's network, where it no longer listens on that \
            address.
            """,
        remedy: """
            Recreate the member in the same apply: add `--accept close-ports`, or change the members' image or \
            environment in the same edit.
            """)

    static let portsExposed = Self(
        "ports-exposed", "Cluster ports are more exposed than the manifest allows",
        cause: """
            Containers that were created manually or by an older version publish ports on all addresses, or run \
            Patroni's API without a password. Anyone who can reach etcd or Patroni without a password can take \
            over or delete the cluster. Clients may depend on these ports, so Matriarch does not close them \
            without your consent.
            """,
        remedy: """
            Review the plan with `--accept close-ports`, then apply it with that flag. The affected containers are \
            recreated one at a time (docs/operate/network.md).
            """)

    static let plaintextAllowed = Self(
        "plaintext-allowed", "Clients on any network can connect without TLS",
        cause: """
            The running containers accept connections without TLS from any address, although the manifest does not \
            ask for that. Existing clients may depend on it, so Matriarch does not change it without your consent.
            """,
        remedy: """
            To allow connections without TLS only from private networks, apply with `--accept close-ports`. To \
            keep the current behavior, set `ALLOW_NOSSL: true` under `postgres.environment`.
            """)

    static let plaintextRestricted = Self(
        "plaintext-restricted", "The plan allows non-TLS connections only from private networks",
        cause: """
            With `--accept close-ports`, the listed services stop accepting connections without TLS from outside \
            private networks.
            """,
        remedy: """
            Before you apply, make sure that clients outside your private networks use TLS.
            """)

    static let plaintextStillAccepted = Self(
        "plaintext-still-accepted", "The manifest requires TLS, but that is not enforced yet",
        cause: """
            The manifest has `tls.clients: require` or `ALLOW_NOSSL: false`, but the running containers still \
            accept connections without TLS. Spilo treats any non-empty value of `ALLOW_NOSSL` as true. Existing \
            clients may depend on such connections, so Matriarch does not refuse them without your consent.
            """,
        remedy: """
            Switch all clients to TLS, then apply with `--accept close-ports` (docs/operate/network.md).
            """)
}
