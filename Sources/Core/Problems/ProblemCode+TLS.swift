extension ProblemCode {
    static let tls = Topic(
        title: "TLS",
        codes: [
            .certificateExpiring, .certificateExpired, .certificateNotYetValid, .certificateInvalid,
            .certificateNameMissing, .certificateNameUndeclared, .certificateOutage,
            .certificateInMaintenance, .certificateBlocksStart, .certificateRenewalOnly,
            .certificateClockSkew, .certificatePathOccupied, .tlsNeedsEtcd, .tlsRemoved,
            .checkCertificateRenewal, .checkMemberTLS, .checkClientTLS, .certificateCAMismatch,
            .caExpiring, .caSecretWeak, .caRotation, .caRotationBlocked, .caPreviousTrusted,
            .checkSingleCA,
        ])

    static let certificateExpiring = Self(
        "certificate-expiring", "A certificate expires soon", kinds: [.certificate],
        cause: """
            A certificate is valid for `tls.lifetime`, 90 days by default. It is due for renewal after two thirds of \
            its lifetime, but has not been renewed. The status turns yellow after three quarters of the lifetime. It \
            turns red after nine tenths, once at most 30 days are left. This code also reports a certificate that \
            was issued before `tls.lifetime` was raised above 90 days.
            """,
        remedy: """
            Run `matriarch renew`, which renews the certificate without a restart, and schedule that command \
            (docs/operate/tls.md). After a change to `tls.lifetime`, run `matriarch apply` instead.
            """)

    static let certificateExpired = Self(
        "certificate-expired", "A certificate has expired", kinds: [.certificate],
        cause: """
            The certificate was not renewed in time. The other members and Matriarch reject connections to this \
            server, and logs show `certificate has expired`.
            """,
        remedy: """
            Run `matriarch renew`, which issues new certificates and changes nothing else.
            """)

    static let certificateNotYetValid = Self(
        "certificate-not-yet-valid", "A certificate is not valid yet", kinds: [.certificate],
        cause: """
            The certificate's validity starts in the future: it was issued while a clock was ahead, or the \
            server's clock is behind. It is rejected just as an expired certificate would be.
            """,
        remedy: """
            Correct the clock with `timedatectl set-ntp true`. If the certificate is still not valid, run `matriarch \
            apply` to replace it.
            """)

    static let certificateInvalid = Self(
        "certificate-invalid", "A certificate is missing or is not trusted", kinds: [.certificate],
        cause: """
            A certificate file is missing or damaged, does not match its private key, or was not signed by a CA that \
            the server trusts. The status is red if the file belongs to the PostgreSQL and etcd members, because the \
            other members then reject them.
            """,
        remedy: """
            Run `matriarch apply`, which issues a new certificate. If the file was modified, find out who changed \
            it.
            """)

    static let certificateNameMissing = Self(
        "certificate-name-missing", "A certificate does not cover a required name or address",
        kinds: [.certificate],
        cause: """
            A certificate must be valid for `tls.names`, for its own server's addresses, and for the addresses \
            of the servers that run HAProxy or PgBouncer. One of these names is missing, so clients that connect \
            using that name with `sslmode=verify-full` reject the certificate.
            """,
        remedy: """
            Run `matriarch apply`, which issues a certificate with all names without a restart.
            """)

    static let certificateNameUndeclared = Self(
        "certificate-name-undeclared", "Certificates include a name that is not in the manifest",
        cause: """
            The current certificates are valid for a name or address that the manifest no longer lists. The next \
            certificates that `apply` issues will omit it, and clients that connect using that name with \
            `sslmode=verify-full` will then fail.
            """,
        remedy: """
            If clients use that name or address, add it to `tls.names`. Otherwise, no action is needed.
            """)

    static let certificateOutage = Self(
        "certificate-outage", "Invalid certificates make the members unreachable",
        kinds: [.cluster],
        cause: """
            No leader was found, and running members do not respond because their certificates have expired or are \
            not valid yet. The members reject each other, so writes may be failing.
            """,
        remedy: """
            Run `matriarch renew`, which issues new certificates and changes nothing else. If a clock is wrong, \
            correct the clock first.
            """)

    static let certificateInMaintenance = Self(
        "certificate-in-maintenance", "A server in maintenance needs a new certificate",
        kinds: [.certificate],
        cause: """
            `apply` skips a server in maintenance, so its certificate is not renewed. The status turns yellow after \
            three quarters of the certificate's lifetime, and red once the certificate is invalid. The server's \
            containers cannot be started with an invalid certificate.
            """,
        remedy: """
            When your work on the server is done, run this command on a machine that has the CA's secret. It \
            renews the certificate, and then puts the server back into service:

                matriarch maintain cluster.yaml SERVER --done
            """)

    static let certificateBlocksStart = Self(
        "certificate-blocks-start", "Containers cannot be started with an invalid certificate",
        cause: """
            `start` or `maintain --done` would start containers on a server whose certificate has expired or is not \
            valid yet, and the other members would reject them. The certificate could not be renewed first, usually \
            because the CA's secret was not provided or a clock is wrong.
            """,
        remedy: """
            Provide the secret of the CA that signed the certificate, correct the clock if the message says so, and \
            run the command again.

            If the secret is lost, rotate the CA (docs/operate/tls.md). For a server in maintenance, first run `docker \
            compose start` in the project directory on that server. This ends the maintenance, so that `apply` \
            includes the server.
            """)

    static let certificateRenewalOnly = Self(
        "certificate-renewal-only", "The plan issues certificates and omits all other changes",
        cause: """
            Certificates are past nine tenths of their lifetime, or are already invalid, which prevents \
            Matriarch from checking the members' state. The plan omits all other changes, so that nothing delays \
            the renewal.
            """,
        remedy: """
            Apply this plan. Then plan and apply again for the remaining changes.
            """)

    static let certificateClockSkew = Self(
        "certificate-clock-skew", "A certificate cannot be issued because of clock skew",
        cause: """
            The server's clock differs from the other servers' clocks by a tenth of the certificate's lifetime or \
            more, so a new certificate might not be valid on all servers. The limit is at least 30 seconds and at \
            most one day. If only two servers are reachable and their clocks differ that much, neither gets a \
            certificate.

            A routine renewal is postponed with a note. If the server needs a certificate for any other reason, the \
            plan is blocked.
            """,
        remedy: """
            Correct the clock with `timedatectl set-ntp true` on that server, and run the command again.
            """)

    static let certificatePathOccupied = Self(
        "certificate-path-occupied", "Another file already exists at a certificate's path",
        cause: """
            The project directory contains a file that Matriarch did not write, at a path that is needed for a \
            certificate. Matriarch does not overwrite it.
            """,
        remedy: """
            Move the file out of the project directory, and apply again.
            """)

    static let tlsNeedsEtcd = Self(
        "tls-needs-etcd", "TLS cannot be enabled while etcd is down",
        cause: """
            Enabling TLS on an existing cluster recreates the etcd members one at a time, which requires a working \
            etcd cluster. Otherwise, the members would contact each other over HTTP while all of them serve HTTPS.
            """,
        remedy: """
            Apply the manifest without `tls` until etcd works again (docs/repair/runbook.md). Then add `tls` and apply.
            """)

    static let tlsRemoved = Self(
        "tls-removed", "TLS cannot be disabled",
        cause: """
            The cluster's containers use TLS, but the manifest has no `tls` block. Matriarch cannot disable TLS once \
            a cluster uses it.
            """,
        remedy: """
            Add the `tls` block to the manifest again. To allow clients to connect without TLS, set `tls.clients: \
            allow`.
            """)

    static let checkCertificateRenewal = Self(
        "check-certificate-renewal", "Certificates are renewed in time",
        cause: """
            This check fails if a certificate is past three quarters of its lifetime, is missing or invalid, or \
            lacks a required name.
            """,
        remedy: """
            Run `matriarch apply`, which issues new certificates. For a server in maintenance, see the code \
            `certificate-in-maintenance`.
            """)

    static let checkMemberTLS = Self(
        "check-member-tls", "Every member uses TLS",
        cause: """
            This check fails if the container of a PostgreSQL member was created without certificates. This happens \
            when the apply that enables TLS has not been run or did not finish.
            """,
        remedy: """
            Run `matriarch apply`, which recreates those members one at a time.
            """)

    static let checkClientTLS = Self(
        "check-client-tls", "Clients can verify the certificate",
        cause: """
            From a member's container, this check opens a TLS connection to each HAProxy and PgBouncer, and verifies \
            the certificate and the host name as `sslmode=verify-full` does. It fails if the handshake or the \
            verification fails.
            """,
        remedy: """
            Run `matriarch plan` to see whether certificates need to be replaced. If there was no response, check \
            with `matriarch status` that the proxy is running and that the cluster has a leader.
            """)
}
