extension ProblemCode {
    static let certificateCAMismatch = Self(
        "certificate-ca-mismatch", "A certificate was not signed by the manifest's CA",
        cause: """
            The controller, `start` and `maintain --done` renew a certificate only with the CA that signed it. The \
            manifest's CA did not sign this certificate: either the CA's secret has the wrong value, or a CA \
            rotation has not been applied yet.
            """,
        remedy: """
            Check the value of the secret that `tls.ca` uses. If you intend to rotate the CA, see the code \
            `ca-rotation`.
            """)

    static let caExpiring = Self(
        "ca-expiring", "The CA's certificate expires too soon",
        cause: """
            A certificate must not outlive the CA that signed it. The certificate of your own CA, or a certificate \
            in its chain, expires within the lifetime of a new server certificate, so the renewal is skipped.
            """,
        remedy: """
            Renew the CA's certificate or shorten `tls.lifetime`, and apply. A new CA certificate for the same key \
            recreates the etcd members.
            """)

    static let caSecretWeak = Self(
        "ca-secret-weak", "The CA's secret is easy to guess",
        cause: """
            The private key of a managed CA is derived from the secret `authority`, and any client can test guesses \
            against a certificate. This secret is repetitive, is an ascending sequence, or has fewer than eight \
            distinct characters. Such a secret blocks the creation of a new CA. An existing CA keeps working, and \
            every plan shows a note.
            """,
        remedy: """
            Generate the secret with `openssl rand -hex 24`. On an existing cluster, a new secret rotates the CA: \
            see the code `ca-rotation`.
            """)

    static let caRotation = Self(
        "ca-rotation", "The plan rotates the CA",
        cause: """
            The CA in the manifest differs from the CA that signed the servers' certificates. If you did not change \
            `tls.ca` or its secret, the secret has the wrong value.
            """,
        remedy: """
            If the change is unintended, correct the secret, and do not accept the plan. To rotate the CA, first \
            give your applications a file with both the old and the new CA certificate:

                matriarch ca cluster.yaml --declared > ca.crt

            Then apply with `--accept authority`: the servers trust both CAs and get new certificates. Apply with \
            that flag once more to stop trusting the old CA. Each of these applies recreates the etcd members one at \
            a time. The old CA's key is not needed. See docs/operate/tls.md.
            """)

    static let caRotationBlocked = Self(
        "ca-rotation-blocked", "A server needs a certificate before the CA can be rotated",
        cause: """
            A server has no valid certificate, and the manifest also changes the CA. The other servers do not trust \
            the new CA yet, so they would reject a certificate that it signs.
            """,
        remedy: """
            Apply with the previous CA first, and then rotate the CA. If the previous CA is lost, remove the server \
            from the manifest, rotate the CA, and add the server again.
            """)

    static let caPreviousTrusted = Self(
        "ca-previous-trusted", "A previous CA is still trusted",
        cause: """
            The CA was rotated, but the servers still trust the previous CA. Anyone who has its key, or a \
            certificate that it signed, can still authenticate to etcd.
            """,
        remedy: """
            Finish the rotation with `matriarch apply --accept authority`, which recreates the etcd members one at a \
            time.
            """)

    static let checkSingleCA = Self(
        "check-single-ca", "Only the current CA is trusted",
        cause: """
            This check is listed only while a rotation of the CA is unfinished. Until then, the certificates that the \
            previous CA signed remain valid, including those of a server that was removed or compromised.
            """,
        remedy: """
            Give your applications the new CA's certificate. Then run `matriarch apply --accept authority` until the \
            plan is empty (docs/operate/tls.md).
            """)
}
