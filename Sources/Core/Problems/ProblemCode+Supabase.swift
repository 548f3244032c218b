extension ProblemCode {
    static let supabase = Topic(
        title: "Supabase",
        codes: [
            .supabaseNoMailServer, .supabaseNoPublicUrl, .supabasePlainGateway,
            .supabaseUrlNotServed, .supabaseStudioPassword, .supabaseUploads, .uploadsNotBackedUp,
            .unfilteredWrites, .checkRowSecurity, .checkSupabaseAPI, .checkServicePlacement,
        ])

    static let supabaseNoMailServer = Self(
        "supabase-no-mail-server", "Supabase Auth cannot send email",
        cause: """
            `supabase.auth` has no mail server. Users who sign up must confirm their address, but never receive the \
            confirmation email, so they cannot log in.
            """,
        remedy: """
            Set `GOTRUE_SMTP_HOST` and `GOTRUE_SMTP_ADMIN_EMAIL` under `supabase.auth.environment`. To skip email \
            confirmation instead, set `GOTRUE_MAILER_AUTOCONFIRM: true`.
            """)

    static let supabaseNoPublicUrl = Self(
        "supabase-no-public-url", "Supabase Storage has no public URL configured",
        cause: """
            Without a public URL, Storage builds URLs from the request that the gateway forwards. Behind an HTTPS \
            proxy these URLs begin with `http`, so large uploads fail.
            """,
        remedy: """
            Set `supabase.publicURL` to the URL at which browsers reach the gateway, such as \
            `https://api.example.com` (docs/setup/supabase.md).
            """)

    static let supabasePlainGateway = Self(
        "supabase-plain-gateway", "Supabase's gateway is reached without TLS",
        cause: """
            `supabase.publicURL` begins with `http://`, and names a public address or a domain. Anyone on the network \
            path can read the users' passwords, their tokens and the API keys.
            """,
        remedy: """
            Put a reverse proxy with a publicly trusted certificate in front of the gateway, and set \
            `supabase.publicURL` to its `https://` URL (docs/setup/supabase.md).
            """)

    static let supabaseUrlNotServed = Self(
        "supabase-url-not-served", "Supabase's public URL names a server without the gateway",
        cause: """
            `supabase.publicURL` has the address of one server, which does not run both HAProxy and the gateway. \
            Auth and Storage put that URL into emails, tokens and links to uploads.
            """,
        remedy: """
            Set `supabase.publicURL` to a load balancer or DNS name for all servers, and give your applications \
            that URL (docs/setup/supabase.md).
            """)

    static let supabaseStudioPassword = Self(
        "supabase-studio-password", "Supabase Studio uses the password of a different role",
        cause: """
            `POSTGRES_USER_READ_WRITE` makes Studio log in as a role other than `supabase_admin`, but \
            `POSTGRES_PASSWORD` still has its default value, which is the password of `supabase_admin`.
            """,
        remedy: """
            Under `supabase.studio.environment`, either remove `POSTGRES_USER_READ_WRITE`, or set \
            `POSTGRES_PASSWORD` to the password of that role.
            """)

    static let supabaseUploads = Self(
        "supabase-uploads-unprotected", "Supabase's uploads have one copy and no backup",
        cause: """
            Storage keeps uploaded files on one server's disk. Neither replication nor the cluster's backups \
            include them.
            """,
        remedy: """
            Back up that volume yourself, or keep the uploads in object storage (docs/setup/supabase.md).
            """)

    static let uploadsNotBackedUp = Self(
        "uploads-not-backed-up", "Backups do not include Storage's files",
        cause: """
            Supabase's Storage keeps uploaded files in a volume on its server, and only their metadata in \
            PostgreSQL. If that server is lost, the files are lost.
            """,
        remedy: """
            Back up the volume separately, or configure Storage's S3 backend before the first upload. See \
            docs/setup/supabase.md.
            """)

    static let unfilteredWrites = Self(
        "unfiltered-writes", "PostgREST accepts DELETE and UPDATE without a filter",
        cause: """
            Supabase relies on the `safeupdate` library to reject such requests, but the Spilo image does not \
            include it. A request without a filter changes every row that the role can access.
            """,
        remedy: """
            Use a current gateway configuration from `examples/supabase`, which refuses such requests, or an image \
            that includes `safeupdate`. The note remains if the gateway's rules are in a mounted file. To accept \
            the risk instead, set `allowUnfilteredWrites: true` under `supabase.rest` (docs/setup/supabase.md).
            """)

    static let checkRowSecurity = Self(
        "check-row-security", "Row security protects the tables of Supabase's API",
        cause: """
            The anon key is public. The check fails if the role `anon` can read or change a table that has no \
            row security, or can call a SECURITY DEFINER function that belongs to a superuser. It also \
            names the views and other functions that `anon` can use with their owner's privileges.
            """,
        remedy: """
            Run `ALTER TABLE … ENABLE ROW LEVEL SECURITY`, and create policies for the intended access. Or run \
            `REVOKE ALL ON … FROM anon, authenticated`. Give a function another owner, or revoke it from `PUBLIC` too.
            """)

    static let checkSupabaseAPI = Self(
        "check-supabase-api", "Supabase's API answers",
        cause: """
            On each server with a gateway, Auth, REST, Realtime and Storage must answer a request with the anon \
            key. Auth, REST and Realtime must refuse a request without a key.
            """,
        remedy: """
            Status 502 or 503 means that the gateway cannot reach the service, or the service cannot reach the \
            database. Status 400, 401 or 403 usually means that the anon key was not signed with the secret \
            `jwt`. Check the logs of the gateway and the service.
            """)

    static let checkServicePlacement = Self(
        "check-service-placement", "Services that depend on one server",
        cause: """
            This check never fails. It names the services that the loss of one server would stop, and uploads \
            that have no backup.
            """,
        remedy: """
            List several servers under each service's `nodes` (docs/setup/supabase.md).
            """)
}
