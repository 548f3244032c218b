/// The checks of `verify` that concern logins and parameters.
extension ProblemCode {

    static let checkLogins = Self(
        "check-logins", "Declared roles can log in",
        cause: """
            The check fails if a role that members or services use has another password or may not \
            log in. It also fails if a declared role is missing, may not log in or has an expired password, or if a \
            declared database refuses connections.
            """,
        remedy: """
            Run the command from the message. See `matriarch explain login-refused`.
            """)

    static let checkPasswordRequired = Self(
        "check-password-required", "Logins over the network need a password",
        cause: """
            A member has a `pg_hba` rule with the method `trust` or `ident` for other hosts. Anyone who can reach \
            the port from such a host can log in as the rule's roles. The check appears only while it fails.
            """,
        remedy: """
            Make sure that the rule's clients have passwords. Then change its method to `scram-sha-256` in \
            `postgres.spiloConfiguration`, and apply.
            """)

    static let operationalCheckFailed = Self(
        "operational-check-failed", "A check of verify fails", kinds: [.check],
        cause: """
            `status` runs the checks of `verify` that need no further access to the servers. One of them found \
            something that has stopped working, such as a replica that is far behind, and no other concern reports it.
            """,
        remedy: """
            Run `matriarch explain` with the check that the message names.
            """)

    static let checkTuning = Self(
        "check-tuning", "Parameters suit the servers' size",
        cause: """
            This check never fails. It suggests values for the size-dependent parameters that are not set, based \
            on the smallest server that runs a member.
            """,
        remedy: """
            Add the values under `postgres.configuration.postgresql.parameters`, and apply. None of them needs a \
            restart. A parameter that you declare is no longer suggested.
            """)

    static let checkBudget = Self(
        "check-budget", "The budget of memory and connections",
        cause: """
            This check never fails. It shows how many of the leader's connections the pools can open, and the memory \
            that the fullest server needs. It warns if memory, shared memory or connections are overcommitted, or \
            if PgBouncer's pools could be much larger.
            """,
        remedy: """
            Add the line from the warning to the manifest, and apply. docs/setup/sizing.md explains the calculation.
            """)

    static let checkReboot = Self(
        "check-reboot", "Servers are ready for a reboot",
        cause: """
            Containers publish their ports on the server's private address. At boot, an address from DHCP or a VPN \
            can appear after docker has started. Docker then fails to start the containers, and does not try again. \
            The check fails unless the kernel setting `ip_nonlocal_bind` is enabled now and in a file in \
            /etc/sysctl.d. In a cluster with several servers, it also fails if a server has systemd and \
            `matriarch-handover.service` is not enabled. A reboot is then no better than a power cut for clients.
            """,
        remedy: """
            Run `matriarch prepare`, which restarts nothing. docs/operate/operations.md shows how to install the unit \
            manually. To change only the kernel setting, on any system, run as root \
            (with `ipv6` for an IPv6 address):

                echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/90-nonlocal-bind.conf
                sysctl -p /etc/sysctl.d/90-nonlocal-bind.conf
            """)
}
