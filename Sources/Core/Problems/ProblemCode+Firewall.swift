extension ProblemCode {
    static let firewall = Topic(
        title: "Firewall",
        codes: [
            .firewallNotLoaded, .firewallNotPersistent, .firewallUnreadable, .nftablesMissing,
            .hostFirewallPresent, .ufwBlocksContainers, .addressInDockerRange, .checkFirewallLoaded,
            .checkFirewallPorts,
        ])

    static let addressInDockerRange = Self(
        "address-in-docker-range", "A declared address is inside Docker's own network",
        cause: """
            A server or a network in the `firewall` block has addresses that Docker uses for the project's network. \
            The server sends its replies to these addresses into Docker's bridge, so their connections time out. \
            A wider network, such as 10.0.0.0/8, is not reported, because most of its addresses still work.
            """,
        remedy: """
            Set `default-address-pools` in `/etc/docker/daemon.json` to a range that your network does not use. \
            Existing networks keep their range, so also create a Docker network with a free `--subnet` on each \
            server, and set `project.network` to it. The plan then says how to connect the running containers.
            """)

    static let firewallNotLoaded = Self(
        "firewall-not-loaded", "The firewall rules are not loaded", kinds: [.firewall],
        cause: """
            The nftables table `inet matriarch_PROJECT` is missing on the server, or differs from the rules that \
            Matriarch wrote. The cluster's ports may be open to anyone who can reach the server. The status is red.
            """,
        remedy: """
            Run `matriarch apply`, which reloads the rules. Find out what changed them: `nft flush ruleset`, for \
            example, deletes all tables.
            """)

    static let firewallNotPersistent = Self(
        "firewall-not-persistent", "The firewall rules would not survive a reboot",
        kinds: [.firewall],
        cause: """
            The rules are loaded, but no systemd unit is enabled to load them at boot. The status is yellow. On a \
            server without systemd it stays yellow by default, because Matriarch cannot check other boot mechanisms.
            """,
        remedy: """
            Run `matriarch apply`, which installs and enables the unit. Without systemd, configure the server to run \
            `nft -f` with the file `firewall/rules.nft` in the project directory at boot, and then set \
            `firewall.boot: manual`.
            """)

    static let firewallUnreadable = Self(
        "firewall-unreadable", "A server's firewall could not be checked",
        cause: """
            Matriarch could not list the server's nftables tables, so it cannot tell which rules are loaded. The \
            message gives the reason.
            """,
        remedy: """
            Connect as root or set `ssh.sudo`, and check that the kernel supports nftables. `nft list tables` must \
            succeed on the server.
            """)

    static let nftablesMissing = Self(
        "nftables-missing", "nftables is not installed",
        cause: """
            The manifest has a `firewall` block, which requires the `nft` program on every server.
            """,
        remedy: """
            Install the `nftables` package on the server, or run `matriarch prepare` (docs/start/first-cluster.md).
            """)

    static let hostFirewallPresent = Self(
        "host-firewall-present", "The server has another firewall",
        cause: """
            ufw, firewalld or `nftables.service` is enabled on the server. Matriarch does not change that \
            firewall. The cluster's ports are not protected by it, because connections to ports that docker \
            publishes bypass its input rules.
            """,
        remedy: """
            No action is needed. Use the manifest's `firewall` block for the cluster's ports (docs/operate/network.md).
            """)

    static let ufwBlocksContainers = Self(
        "ufw-blocks-containers",
        "ufw prevents containers from connecting to members on the same server",
        kinds: [.firewall],
        cause: """
            By default, ufw prevents a container from connecting to the ports that its own server publishes, \
            with or without a `firewall` block. In a cluster of several servers, HAProxy then cannot reach a \
            PostgreSQL member on the same server, and Patroni cannot reach the etcd member there.

            A plan shows a note before it creates containers on such a server. Once an HAProxy is affected, the \
            status is yellow, or red if the unreachable member is the leader.
            """,
        remedy: """
            Matriarch never changes ufw. Run the command from the message on that server, for example:

                ufw allow in on br-+ to any port 2379,2380,5433,8008 proto tcp
            """)

    static let checkFirewallLoaded = Self(
        "check-firewall-loaded", "The firewall rules are loaded",
        cause: """
            This check fails if a server's rules are missing or were modified, or if ufw prevents an HAProxy \
            from reaching the leader. The result is unknown if the rules could not be confirmed on every server.
            """,
        remedy: """
            Run `matriarch apply`. See the codes `firewall-not-loaded` and `ufw-blocks-containers`.
            """)

    static let checkFirewallPorts = Self(
        "check-firewall-ports", "The ports are closed to unlisted addresses",
        cause: """
            This check connects to each server's ports from another server with `curl`. It uses a source port \
            from 900 to 999, which the rules treat as an unlisted address. Every connection must time out. A \
            connection that is accepted or refused was not blocked by the firewall.
            """,
        remedy: """
            Run `matriarch plan`, and apply any changes to the firewall. If there are none, check whether the \
            traffic arrives on a network interface named `br-…`. The rules treat such an interface as a docker \
            bridge and allow its traffic.
            """)
}
