/// What Supabase's services are not told, and start without. `validate` says nothing of it: a manifest that it
/// found right stays so with a newer version.
extension AdviceStage {
    func addSupabase() {
        let desired = situation.desired
        guard !desired.isStandbySite else { return }
        if let uploads = desired.unprotectedUploads {
            draft.advise(
                code: .supabaseUploads,
                "\(uploads). Keep them in object storage (docs/setup/supabase.md)"
            )
        }
        // GoTrue takes a mail client that sends nothing, and waits for people to follow the link in the mail.
        let ways = [
            "GOTRUE_SMTP_HOST", "GOTRUE_MAILER_AUTOCONFIRM", "GOTRUE_HOOK_SEND_EMAIL_ENABLED",
            "GOTRUE_EXTERNAL_EMAIL_ENABLED",
        ]
        if let auth = desired.service(.auth), ways.allSatisfy({ auth.environment[$0] == nil }) {
            draft.advise(
                code: .supabaseNoMailServer,
                "Supabase Auth cannot send email, so users who sign up cannot log in: set"
                    + " GOTRUE_SMTP_HOST and GOTRUE_SMTP_ADMIN_EMAIL, or GOTRUE_MAILER_AUTOCONFIRM:"
                    + " true to skip email confirmation")
        }
        // Storage else makes addresses of what the gateway tells it, which behind a proxy for HTTPS is `http`.
        if desired.service(.gateway) != nil, let storage = desired.service(.storage),
            storage.environment["STORAGE_PUBLIC_URL"] == nil
        {
            draft.advise(
                code: .supabaseNoPublicUrl,
                "Supabase Storage does not know its public URL, so large uploads fail behind an HTTPS"
                    + " proxy: set publicURL: https://… under supabase")
        }
        let urls = desired.services.flatMap { service in
            ["API_EXTERNAL_URL", "STORAGE_PUBLIC_URL", "SUPABASE_PUBLIC_URL"]
                .compactMap { service.environment[$0]?.segments.first }
        }
        if desired.service(.gateway) != nil, urls.contains(where: \.isPublicPlainURL) {
            draft.advise(
                code: .supabasePlainGateway,
                "Supabase's public URL uses http, so passwords and tokens cross the network unencrypted:"
                    + " put an HTTPS proxy in front of the gateway, and set publicURL: https://…")
        }
        if let server = desired.nodes.first(where: { node in
            urls.contains { desired.isUnserved($0, on: node) }
        }) {
            draft.advise(
                code: .supabaseUrlNotServed,
                "Supabase's public URL names \(server.name), where HAProxy does not serve the gateway, so"
                    + " links in emails and to uploads will fail: change publicURL under supabase")
        }
        if let other = desired.otherSite, !desired.isStandbySite,
            other.nodes.contains(where: { node in
                urls.contains { desired.namesGateway($0, on: node) }
            })
        {
            draft.advise(
                code: .supabaseUrlNotServed,
                "Supabase's public URL names a server of the standby site \(other.name), where the services do not"
                    + " run: set publicURL under supabase to a DNS name that you move with the primary site"
            )
        }
        if let studio = desired.service(.studio), studio.defaults.contains("POSTGRES_PASSWORD"),
            let user = studio.environment["POSTGRES_USER_READ_WRITE"], user != "supabase_admin"
        {
            draft.advise(
                code: .supabaseStudioPassword,
                "Supabase Studio uses the password of supabase_admin to log in as a different role:"
                    + " remove POSTGRES_USER_READ_WRITE, or also set POSTGRES_PASSWORD")
        }
    }
}

extension Desired {
    /// Whether the URL names HAProxy's gateway port on this server.
    fileprivate func namesGateway(_ url: Template.Segment, on node: Node) -> Bool {
        guard case .literal(let text) = url, let endpoint = Endpoint(written: text) else {
            return false
        }
        return endpoint.port == haproxy?.gatewayPort
            && [node.address, node.advertisedAddress].contains(endpoint.host)
    }

    /// Whether the URL names HAProxy's gateway port on a server that has no HAProxy or no gateway.
    fileprivate func isUnserved(_ url: Template.Segment, on node: Node) -> Bool {
        guard let haproxy, namesGateway(url, on: node) else { return false }
        return !haproxy.nodes.contains(node.name)
            || service(.gateway)?.nodes.contains(node.name) != true
    }
}

extension Template.Segment {
    /// Whether this is an `http` URL of a domain name or a public address.
    fileprivate var isPublicPlainURL: Bool {
        guard case .literal(let url) = self, url.hasPrefix("http://"),
            let host = Endpoint(written: url, orPort: 80)?.host
        else { return false }
        return NetworkAddress(host) == .everyones
            || NetworkAddress(host) == .name && host.holds(".")
    }
}
