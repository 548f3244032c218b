/// The optional features that `init` writes into a new manifest.
package struct NewFeatures: Sendable {
    package var hasPooler = false
    /// The networks of the clients that the firewall admits; empty for no firewall.
    package var clients: [String] = []
    package var storage: Storage?
    package var hasSupabase = false
    package var dnsName: String?
    /// The zone of each server, in their order; empty for none.
    package var zones: [String] = []
    /// The variable that holds the secret of the managed CA.
    package var authorityVariable = "AUTHORITY_SECRET"
    /// The servers have no private network. That requires a firewall, and rules out Realtime.
    var usesPublicAddresses = false

    package init() {}

    /// The object storage for backups.
    package struct Storage: Sendable {
        var bucket: String
        var prefix: String?
        package var endpoint: String?
        package var region: String?
        package var usesIAMRole = false

        /// The variables that hold the S3 credentials.
        package static let variables = ["BACKUP_ACCESS_KEY", "BACKUP_SECRET_KEY"]

        /// Supabase's Storage allows no slash in this name.
        func uploadsDirectory(of cluster: String) -> String {
            (prefix.map { $0.replacing("/", with: "-") + "-" } ?? "") + "\(cluster)-uploads"
        }

        /// Parses `s3://BUCKET` or `s3://BUCKET/PREFIX`.
        package init?(url: String) {
            let parts = url.dropFirst("s3://".count).split(separator: "/")
            guard url.hasPrefix("s3://"), let first = parts.first else { return nil }
            bucket = String(first)
            prefix = parts.count > 1 ? parts.dropFirst().joined(separator: "/") : nil
        }
    }

    /// The names of the secrets that these features need, each with its variable.
    var secrets: [(name: String, variable: String)] {
        var secrets: [(name: String, variable: String)] = []
        if hasPooler { secrets.append(("pooler", "POOLER_PASSWORD")) }
        if let storage {
            if !storage.usesIAMRole {
                secrets += zip(["backup-access-key", "backup-secret-key"], Storage.variables).map {
                    (name: $0, variable: $1)
                }
            }
            secrets.append(("backup-encryption", "BACKUP_ENCRYPTION_KEY"))
        }
        if hasSupabase {
            let names = [
                "supabase_admin", "authenticator", "supabase_auth_admin", "supabase_storage_admin",
                "jwt", "anon-key", "service-role-key", "secret-key-base", "realtime-encryption",
                "dashboard-password",
            ]
            let forRealtime = usesPublicAddresses ? ["secret-key-base", "realtime-encryption"] : []
            secrets += names.filter { !forRealtime.contains($0) }.map {
                (name: $0, variable: SecretName($0).variable)
            }
        }
        return secrets
    }

    var firewall: ManifestTree.Field? {
        clients.isEmpty && !usesPublicAddresses
            ? nil : .init("firewall", [.init(key: "clients", value: .words(clients))])
    }

    var backups: ManifestTree.Field? {
        guard let storage else { return nil }
        func secret(_ key: String, _ name: String) -> ManifestTree.Field {
            .init(key, line: [.init("secret", name)])
        }
        let keys = [
            ("bucket", storage.bucket), ("prefix", storage.prefix), ("endpoint", storage.endpoint),
            ("region", storage.region),
        ]
        let bucket = keys.compactMap { key, value in value.map { ManifestTree.Field(key, $0) } }
        let login =
            storage.usesIAMRole
            ? [ManifestTree.Field(key: "iamRole", value: .literal("true"))]
            : [secret("accessKey", "backup-access-key"), secret("secretKey", "backup-secret-key")]
        return .init(
            "backups",
            [
                .init("storage", [.init("s3", line: bucket)] + login),
                secret("encryption", "backup-encryption"),
            ])
    }

    /// The lines of Supabase's Storage that say where it runs and keeps its files.
    private func uploads(of cluster: String) -> [String] {
        guard let storage else {
            return [
                "ONE_NODE",
                "# Uploads exist only in this volume, on this node. The cluster's backups do not include them.",
                #"volumes: ["storage:/var/lib/storage"]"#,
            ]
        }
        // Storage puts its tenant's name in front of every object's key.
        let variables: KeyValuePairs<String, String?> = [
            "STORAGE_BACKEND": "s3", "GLOBAL_S3_BUCKET": storage.bucket,
            "TENANT_ID": storage.uploadsDirectory(of: cluster),
            "REGION": storage.region ?? "us-east-1", "GLOBAL_S3_ENDPOINT": storage.endpoint,
            "GLOBAL_S3_FORCE_PATH_STYLE": storage.endpoint == nil ? nil : "true",
            "AWS_ACCESS_KEY_ID": storage.usesIAMRole ? nil : "${secret.backup-access-key}",
            "AWS_SECRET_ACCESS_KEY": storage.usesIAMRole ? nil : "${secret.backup-secret-key}",
        ]
        return ["EVERY_NODE", "environment:"]
            + variables.compactMap { name, value in
                value.map { "  \(name): \(JSONValue.quote($0))" }
            }
    }

    /// What the user has to know about Supabase's uploads.
    func uploadsNote(of cluster: String) -> String? {
        guard hasSupabase else { return nil }
        guard let storage else {
            return
                "Supabase's uploads have one copy and no backup. With --backups, they go to object storage"
        }
        return
            "Supabase's uploads go to s3://\(storage.bucket)/\(storage.uploadsDirectory(of: cluster)), which verify does not test. Give Storage"
            + " S3 credentials of its own, because those of the backups can delete backups"
    }

    /// The `supabase` block as text. The gateway's routes are part of the manifest, so that no file has to be
    /// copied to a server.
    /// - Parameters:
    ///   - url: the address at which HAProxy serves the gateway.
    ///   - nodes: the servers with HAProxy.
    func supabase(of cluster: String, at url: String, on nodes: [NodeName]) -> String {
        guard hasSupabase else { return "" }
        let routes = String(decoding: PackageResources.kong_yml, as: UTF8.self)
            .split(separator: "\n").filter { !$0.hasPrefix("#") }
            .map { "        \($0)" }.joined(separator: "\n")
        var services = String(decoding: PackageResources.supabase_yaml, as: UTF8.self)
        if usesPublicAddresses { services.replace(#/  realtime:\n(?:    .*\n)+/#, with: "") }
        let names = nodes.map { JSONValue.quote($0.rawValue) }
        services.replace("UPLOADS", with: uploads(of: cluster).joined(separator: "\n    "))
        services.replace("EVERY_NODE", with: "nodes: [\(names.joined(separator: ", "))]")
        services.replace("ONE_NODE", with: "node: \(names.first ?? "")")
        return "\n"
            + services.replacing("PUBLIC_URL", with: JSONValue.quote(url))
            .replacing("KONG_ROUTES", with: routes)
    }
}
