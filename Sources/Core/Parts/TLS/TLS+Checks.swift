import LibYAML

extension Checks {
    /// What `tls` needs of the rest of the manifest.
    mutating func tls() {
        let view = root[TLS.service.rawValue]
        gatewayByTLS()
        guard let tls = desired.tls else { return }
        if view["authority"].text == "managed", desired.secrets[TLS.secret] == nil {
            error(
                view["authority"].mark, "the secret \(TLS.secret) is not declared",
                expected: "it under secrets: \(TLS.secret): { env: \(TLS.secret.variable) }",
                hint: "the authority's key is made from it. Make one: openssl rand -hex 24")
        }
        if let tag = desired.etcd.image.tag?.drop(while: { $0 == "v" }), tag.hasPrefix("3."),
            !Oldest.etcdWithTLS.isMet(by: String(tag))
        {
            error(
                root["etcd"]["image"].mark, "etcd \(tag) is too old for tls",
                expected: "\(Oldest.etcdWithTLS.rawValue) or later")
        }
        let postgres = root["postgres"]
        for (name, value) in postgres["environment"].entries {
            if name.hasPrefix("SSL_") || name == PlainConnections.variable && tls.isRequired {
                error(
                    value.keyMark, "postgres.environment.\(name) cannot be declared beside tls",
                    hint: "take it out: tls sees to that")
            } else if name.hasSuffix("_PREFIX") || name.hasSuffix("_BUCKET"), Backups.replaces(name)
            {
                warn(
                    value.keyMark, "with tls, Spilo makes no backup before its first scheduled one",
                    hint: "it waits for Patroni by plain HTTP. Use backups, or make one by hand")
            }
        }
    }

    private mutating func gatewayByTLS() {
        let port = root[HAProxy.service.rawValue]["ports"]["gateway"]
        guard port.isPresent, let proxy = desired.haproxy else { return }
        let isNear = desired.service(.gateway)?.nodes.contains(where: proxy.nodes.contains) == true
        guard desired.tls == nil || !isNear else { return }
        error(
            port.keyMark, "haproxy.ports.gateway leads to nothing",
            expected: "tls, and supabase.gateway on a node of haproxy")
    }
}
