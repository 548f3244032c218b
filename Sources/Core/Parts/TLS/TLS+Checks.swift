import LibYAML

extension Checks {
    /// What `tls` needs of the rest of the manifest.
    mutating func tls() {
        let view = root[TLS.service.rawValue]
        gatewayByTLS()
        guard let tls = desired.tls else { return }
        if view["ca"].text == "managed", desired.secrets[TLS.secret] == nil {
            error(
                view["ca"].mark, "the secret \(TLS.secret) is not declared",
                expected:
                    "an entry under secrets, such as \(TLS.secret): { env: \(TLS.secret.variable) }",
                hint: "the CA's private key is derived from this secret. Generate it with openssl"
                    + " rand -hex 24")
        }
        refuseOtherUses(of: tls.keySecret)
        if let tag = desired.etcd.image.tag?.drop(while: { $0 == "v" }), tag.hasPrefix("3."),
            !Oldest.etcdWithTLS.isMet(by: String(tag))
        {
            error(
                root["etcd"]["image"].mark, "etcd \(tag) is too old for Matriarch's TLS setup",
                expected: "\(Oldest.etcdWithTLS.rawValue) or later")
        }
        let postgres = root["postgres"]
        for (name, value) in postgres["environment"].entries {
            if name.hasPrefix("SSL_") || name == PlainConnections.variable && tls.isRequired {
                error(
                    value.keyMark, "postgres.environment.\(name) cannot be combined with tls",
                    hint: "remove it; the tls block manages this setting")
            } else if name.hasSuffix("_PREFIX") || name.hasSuffix("_BUCKET"), Backups.replaces(name)
            {
                warn(
                    value.keyMark,
                    "with TLS enabled, Spilo skips its initial backup because it polls Patroni over"
                        + " plain HTTP. There is no backup until the first scheduled one",
                    hint:
                        "use the backups block, or create a"
                        + " backup manually")
            }
        }
    }

    /// Rejects any use of the CA's secret outside `tls`. Other uses would send the secret to the servers, and anyone
    /// who has it can issue certificates.
    private mutating func refuseOtherUses(of secret: SecretName) {
        guard desired.parts.contains(where: { !($0 is TLS) && $0.secretNames.contains(secret) })
        else { return }
        var uses = root.entries.filter { !["secrets", TLS.service.rawValue].contains($0.key) }
            .flatMap { Self.uses(of: secret, in: $0.view, at: $0.key) }
        // Some secrets, such as patroni, are used implicitly by name, so the manifest has no reference to report.
        if uses.isEmpty {
            uses = [("another part of the cluster", root["secrets"][secret.rawValue].keyMark)]
        }
        for (path, mark) in uses {
            error(
                mark, "\(path) uses the secret \(secret), which is the CA's private key",
                expected: "a separate secret",
                hint:
                    "anyone who has the CA's secret can issue certificates, so only tls may use it")
        }
    }

    private static func uses(
        of secret: SecretName, in view: View, at path: String
    ) -> [(path: String, mark: YAMLMark)] {
        if view["secret"].text == secret.rawValue { return [(path, view["secret"].mark)] }
        guard let text = view.text else {
            return view.entries.flatMap { uses(of: secret, in: $0.view, at: "\(path).\($0.key)") }
                + view.items.flatMap { uses(of: secret, in: $0, at: path) }
        }
        let isUse =
            path.hasPrefix("postgres.users.")
            ? text == secret.rawValue
            : (try? Template.read(text).get())?.secretNames.contains(secret) == true
        return isUse ? [(path, view.mark)] : []
    }

    private mutating func gatewayByTLS() {
        let port = root[HAProxy.service.rawValue]["ports"]["gateway"]
        guard port.isPresent, let proxy = desired.haproxy else { return }
        let isNear = desired.service(.gateway)?.nodes.contains(where: proxy.nodes.contains) == true
        guard desired.tls == nil || !isNear else { return }
        error(
            port.keyMark,
            "haproxy.ports.gateway is set, but HAProxy cannot route to a Supabase gateway",
            expected: "a tls block, and supabase.gateway on a node that runs HAProxy")
    }
}
