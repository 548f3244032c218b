extension ProblemCode {
    static let regions = Topic(
        title: "Regions and zones",
        codes: [
            .publicAddressWithoutSystemd, .publicAddressBeforeTLS, .publicAddressUnprotected,
            .publicAddressOnBridge,
            .zoneLossStopsWrites,
            .zoneLossSurvived, .timingsTooTight, .synchronousCommitDelay, .checkZoneLoss,
            .checkRoundTrips, .checkLargePackets,
        ])

    static let publicAddressWithoutSystemd = Self(
        "public-address-without-systemd", "A server on a public address has no systemd",
        cause: """
            The servers connect over public addresses, so only the firewall keeps the internet away from the \
            cluster's ports. A systemd unit loads the rules before Docker starts. Without systemd, the ports would \
            be open after a reboot.
            """,
        remedy: """
            Use an operating system with systemd. Alternatively, connect the servers with a VPN such as WireGuard, \
            and declare its addresses as `privateAddress`.
            """)

    static let publicAddressBeforeTLS = Self(
        "public-address-before-tls",
        "The cluster would move to public addresses before it requires TLS",
        cause: """
            TLS is enabled one member at a time, and connections without TLS are accepted until the last member has \
            changed. If the addresses changed in the same apply, those connections would cross the internet.
            """,
        remedy: """
            Keep the present addresses, set `tls.clients: require`, and apply with `--accept close-ports`. Then \
            change the addresses in a second apply.
            """)

    static let publicAddressUnprotected = Self(
        "public-address-unprotected",
        "A port would be open on a public address without the firewall",
        cause: """
            The plan would start a container on a server whose firewall rules are not loaded, or would remove the \
            rules while the cluster still listens on public addresses.
            """,
        remedy: "Keep the `firewall` block in the manifest, and run `matriarch apply` first.")

    static let zoneLossStopsWrites = Self(
        "zone-loss-stops-writes", "The cluster does not survive the loss of a zone",
        cause: """
            If all servers of this zone fail, clients cannot write until the zone returns or an operator runs \
            `matriarch recover`. The message names what would be missing.
            """,
        remedy: """
            Use three zones, with one etcd member in each. Run members, HAProxy and PgBouncer in at least two. In \
            synchronous mode, give a zone no more members than `synchronous.nodeCount`.
            """)

    static let zoneLossSurvived = Self(
        "zone-loss-survived", "The cluster survives the loss of a zone",
        cause: """
            Without any one of the listed zones, etcd keeps its quorum, a member can be promoted, and clients still \
            have a way to connect. Without synchronous replication, a failover can lose the latest commits.
            """,
        remedy: "No action is required.")

    static let timingsTooTight = Self(
        "timings-too-tight", "A timeout is too short for the distance between the servers",
        cause: """
            etcd's election timeout should be at least ten round trips. Patroni's `retry_timeout` has to cover two \
            election timeouts and ten round trips. With shorter values, a brief delay in the network causes an \
            unnecessary failover.
            """,
        remedy: "Set the values that the message names, and apply (docs/setup/regions.md).")

    static let synchronousCommitDelay = Self(
        "synchronous-commit-delay", "Each commit waits for a round trip to another server",
        cause: """
            In synchronous mode, the leader confirms a commit only after a replica has stored it. The message gives \
            the measured round trips. The replica's disk adds to that time.
            """,
        remedy: """
            If that is too slow, use the default mode, which waits for the nearest replica.
            """)

    static let checkZoneLoss = Self(
        "check-zone-loss", "The cluster survives the loss of each zone",
        cause: """
            `matriarch verify` counts the healthy members and etcd members outside the zone. The check fails if \
            they could not elect a leader that accepts writes, or if HAProxy or PgBouncer runs only in that zone.
            """,
        remedy: """
            If a member is down, repair it. Otherwise, spread the cluster over three zones (docs/setup/regions.md).
            """)

    static let checkRoundTrips = Self(
        "check-round-trips", "Timeouts allow for the round trips between the servers",
        cause: """
            `matriarch verify` times TCP handshakes between the servers, and compares the longest with the timings \
            of etcd, Patroni and HAProxy. The result is unknown if a handshake gets no answer within two seconds, \
            or if a server does not have bash.
            """,
        remedy: "Set the values that the message names, and apply (docs/setup/regions.md).")

    static let checkLargePackets = Self(
        "check-large-packets", "Large packets pass between the containers",
        cause: """
            `matriarch verify` sends 60 kB from a member's container to Patroni on each other server. If the \
            connection opens and the request then stalls, the path drops large packets. Docker's networks have an \
            MTU of 1500, while WireGuard usually has 1420 and Tailscale has 1280. Health checks then succeed, but \
            replication and large queries hang.
            """,
        remedy: """
            Allow ICMP between the servers, or limit the size of TCP segments on every server. Add the rule to the \
            VPN's startup commands, with its interface in place of `wg0`:

                iptables -t mangle -A FORWARD -o wg0 -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --set-mss 1200
            """)

    static let publicAddressOnBridge = Self(
        "public-address-on-bridge", "The firewall cannot protect a public address on a bridge",
        cause: """
            The firewall admits everything that arrives on an interface whose name begins with `br-`, because Docker \
            names its own networks that way. The server's public address is on such an interface.
            """,
        remedy: """
            Give the bridge another name, or connect the servers with a VPN.
            """)
}
