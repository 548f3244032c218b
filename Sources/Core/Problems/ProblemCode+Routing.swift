extension ProblemCode {
    static let routing = Topic(
        title: "HAProxy and server setup",
        codes: [
            .proxyWouldLoseLeader, .proxyPortClosed, .serviceBrieflyUnavailable,
            .checkHaproxyRouting, .checkPrivatePorts, .checkDNSName, .setupCheckFailed,
            .osUnsupported, .dockerIsSnap,
            .rootRequired, .systemdMissing, .dockerSwarmMember,
        ])

    static let checkDNSName = Self(
        "check-dns-name", "The cluster's DNS name resolves to its servers",
        cause: """
            `verify` resolves the manifest's `dnsName` on one of the servers. The name must resolve to every server \
            that runs the pooler, or HAProxy if there is no pooler, and to no other address. A missing record \
            reduces redundancy, and an outdated record sends clients to the wrong server.
            """,
        remedy: """
            Print the records with `matriarch connect --format dns`, and update your DNS zone to match them.
            """)

    static let proxyWouldLoseLeader = Self(
        "proxy-would-lose-leader",
        "HAProxy would be unable to reach the new leader during the apply",
        cause: """
            The plan switches over to a member that is new or has a new address, and it also changes HAProxy's \
            ports or mounts. HAProxy then has to be recreated, which happens last. Between the switchover and \
            that step, clients would be unable to reach the leader.
            """,
        remedy: """
            Apply the two changes separately: first without HAProxy's new ports and mounts, and then with them.
            """)

    static let proxyPortClosed = Self(
        "proxy-port-closed", "The plan closes a port that clients may use",
        cause: """
            HAProxy or the connection pooler is recreated without a port that it publishes now. Clients that \
            connect to this port will be refused.
            """,
        remedy: """
            Move the clients to a port that the manifest declares, or keep the port in the manifest. Apply \
            during a quiet period.
            """)

    static let serviceBrieflyUnavailable = Self(
        "service-briefly-unavailable", "A service will be unavailable while it restarts",
        cause: """
            The plan restarts or recreates a service that runs on only one server, so the service does not \
            respond for a few seconds. PostgreSQL is not affected.
            """,
        remedy: "Apply at a time with little traffic, or run the service on more than one server.")

    static let checkHaproxyRouting = Self(
        "check-haproxy-routing", "HAProxy routes writes to the leader",
        cause: """
            `matriarch verify` reads the statistics of each HAProxy. The check fails unless the leader is the \
            only server that is up in the `pg_write` backend. HAProxy finds the leader by polling each member's \
            Patroni port. The result is unknown if HAProxy does not respond.
            """,
        remedy: """
            Read HAProxy's log, and check that its server can reach the members' PostgreSQL and Patroni ports.

                matriarch logs cluster.yaml haproxy@SERVER
            """)

    static let checkPrivatePorts = Self(
        "check-private-ports", "Private ports are closed on public addresses",
        cause: """
            `matriarch verify` connects from another server of the cluster to each server's public address, on the \
            ports that should be reachable only in the private network. The check fails if one of these ports \
            accepts a connection. The result is unknown if a server could not run the test, which requires bash.
            """,
        remedy: """
            Run `matriarch plan`, which lists open ports. If it lists none, give the servers a `privateAddress`, \
            or check the firewall (docs/operate/network.md).
            """)

    static let setupCheckFailed = Self(
        "setup-check-failed", "A server's prerequisites could not be checked",
        cause: """
            `matriarch prepare` runs a read-only script on each server to find out what is missing. On this \
            server, the script failed or did not finish within 60 seconds.
            """,
        remedy: """
            The message gives the reason. Check that you can log in with `ssh`, and run the command again.
            """)

    static let osUnsupported = Self(
        "os-unsupported", "prepare does not support the server's operating system",
        cause:
            "`matriarch prepare` installs packages with apt, so it supports only Debian and Ubuntu.",
        remedy: "Prepare the server manually. docs/start/first-cluster.md lists the requirements.")

    static let dockerIsSnap = Self(
        "docker-is-snap", "Docker is installed as a snap",
        cause: """
            The snap reads another `daemon.json`, has no `docker.service`, and can read project files only in a \
            home directory.
            """,
        remedy: """
            Run `snap remove docker`, which also deletes the snap's containers and volumes. Then run \
            `matriarch prepare` again.
            """)

    static let rootRequired = Self(
        "root-required", "prepare needs root privileges",
        cause: """
            `matriarch prepare` installs packages and changes system settings, but its commands do not run as root \
            on this server.
            """,
        remedy: """
            Log in as root, or set `sudo: true` under `nodes.NAME.ssh` for a user who can run sudo without a \
            password.
            """)

    static let systemdMissing = Self(
        "systemd-missing", "A server does not run systemd",
        cause: """
            Without systemd, `matriarch prepare` cannot enable docker at boot, the handover before a shutdown, time synchronization or automatic \
            security updates. It skips these steps.
            """,
        remedy: """
            Use the server's own init system to start docker at boot, keep the clock synchronized, and install \
            security updates.
            """)

    static let dockerSwarmMember = Self(
        "docker-swarm-member", "live-restore cannot be enabled on a server in a docker swarm",
        cause: """
            The server is a member of a docker swarm, where dockerd does not start with `live-restore`. \
            `matriarch prepare` skips that step, so restarting docker on this server also restarts PostgreSQL.
            """,
        remedy: """
            If /etc/docker/daemon.json enables `live-restore`, remove the setting before the next reboot. Before \
            you restart docker on this server, put it into maintenance with `matriarch maintain`.
            """)
}
