/// The optional features that `init` writes into a new manifest.
package struct NewFeatures: Sendable {
    /// `nil` for no pooler.
    package var poolMode: PoolMode?
    /// The networks of the clients that the firewall admits; empty for no firewall.
    package var clients: [String] = []
    package var storage: Storage?
    /// Whether the user has said that the cluster needs no backups.
    package var declinesBackups = false
    /// The bucket for Supabase's uploads; `nil` keeps them in a volume.
    package var uploads: Storage?
    package var hasSupabase = false
    /// `nil` for no monitoring block.
    package var monitoring: NewMonitoring?
    /// Declines synchronous replication, which is otherwise chosen where there is a replica.
    package var isAsynchronous = false
    package var dnsName: String?
    /// Whether the secrets file is encrypted.
    package var usesSOPS = false
    /// The zone of each server, in their order; empty for none.
    package var zones: [String] = []
    /// The start of the name of every secret's variable, so that no other cluster has the same variables.
    package var variablePrefix = ""
    /// The only server has no private address, so that a firewall has to keep the internet out.
    var isOnlyServerPublic = false
    /// The servers have no private network. That requires a firewall, and rules out Realtime.
    var usesPublicAddresses = false

    package init() {}

    /// The indices of this many servers, with one server of each zone before any second.
    func spreadOverZones(_ count: Int) -> [Int] {
        guard zones.count == count else { return Array(0..<count) }
        func number(_ index: Int) -> Int { zones[..<index].count { $0 == zones[index] } }
        return zones.indices.sorted { number($0) < number($1) }
    }

    /// A bucket, and how to reach it.
    package struct Storage: Sendable {
        var bucket: String
        var prefix: String?
        package var endpoint: String?
        package var region: String?
        package var usesIAMRole = false

        /// The start of the names of the secrets with the S3 credentials.
        package var credentials = "backup"

        /// The names of the secrets with the access key and the secret key; empty with an IAM role.
        var secrets: [String] {
            usesIAMRole ? [] : ["\(credentials)-access-key", "\(credentials)-secret-key"]
        }

        /// The variables that hold those secrets.
        package var variables: [String] { secrets.map { SecretName($0).variable } }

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
        if poolMode != nil { secrets.append(("pooler", "POOLER_PASSWORD")) }
        if let monitoring { secrets.append(monitoring.secret) }
        for name in [storage, uploads].flatMap({ $0?.secrets ?? [] })
        where !secrets.contains(where: { $0.name == name }) {
            secrets.append((name, SecretName(name).variable))
        }
        if storage != nil { secrets.append(("backup-encryption", "BACKUP_ENCRYPTION_KEY")) }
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

    /// Realtime cannot connect to the database with TLS.
    var hasRealtime: Bool { hasSupabase && !usesPublicAddresses }

    var firewall: ManifestTree.Field? {
        clients.isEmpty && !usesPublicAddresses && !isOnlyServerPublic
            ? nil : .init("firewall", [.init(key: "clients", value: .words(clients))])
    }

    var backups: ManifestTree.Field? {
        guard let storage else {
            return declinesBackups
                ? .init(declining: .backups, "See docs/operate/backups.md.") : nil
        }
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
    private func uploadSettings(of cluster: String) -> [String] {
        guard let storage = uploads else {
            return [
                "ONE_NODE",
                "# Uploads exist only in this volume, on this node. The cluster's backups do not include them.",
                #"volumes: ["storage:/var/lib/storage"]"#,
                "environment:",
            ]
        }
        // Storage puts its tenant's name in front of every object's key.
        let variables: KeyValuePairs<String, String?> = [
            "STORAGE_BACKEND": "s3", "GLOBAL_S3_BUCKET": storage.bucket,
            "TENANT_ID": storage.uploadsDirectory(of: cluster),
            "REGION": storage.region ?? "us-east-1", "GLOBAL_S3_ENDPOINT": storage.endpoint,
            "GLOBAL_S3_FORCE_PATH_STYLE": storage.endpoint == nil ? nil : "true",
            // Resumable uploads tag their objects by default, which Cloudflare R2 and Backblaze B2 refuse.
            "TUS_ALLOW_S3_TAGS": storage.endpoint == nil ? nil : "false",
            "AWS_ACCESS_KEY_ID": storage.secrets.first.map { "${secret.\($0)}" },
            "AWS_SECRET_ACCESS_KEY": storage.secrets.last.map { "${secret.\($0)}" },
        ]
        return ["EVERY_NODE", "environment:"]
            + variables.compactMap { name, value in
                value.map { "  \(name): \(JSONValue.quote($0))" }
            }
    }

    /// What the user has to know about Supabase's uploads.
    func uploadNotes(of cluster: String) -> [String] {
        guard hasSupabase else { return [] }
        guard let place = uploads else {
            return [
                "Supabase's uploads have one copy and no backup. With --uploads, they go to object storage"
            ]
        }
        var notes = [
            "Supabase's uploads go to s3://\(place.bucket)/\(place.uploadsDirectory(of: cluster))/,"
                + " which has no backup and which verify does not test"
        ]
        if place.bucket == storage?.bucket {
            notes.append(
                "the uploads share their bucket with the backups, so a lifecycle rule for the whole bucket would"
                    + " delete them. To give them a bucket of their own, add --uploads s3://BUCKET")
        }
        return notes
    }

    /// The `supabase` block as text. The gateway's routes are part of the manifest, so that no file has to be
    /// copied to a server.
    /// - Parameters:
    ///   - url: the address at which HAProxy serves the gateway.
    ///   - nodes: the servers with HAProxy.
    ///   - poolSize: the connections of each instance of Auth, PostgREST and Storage.
    func supabase(of cluster: String, at url: String, on nodes: [NodeName], poolSize: Int)
        -> String
    {
        guard hasSupabase else { return "" }
        let routes = String(decoding: PackageResources.kong_yml, as: UTF8.self)
            .split(separator: "\n").filter { !$0.hasPrefix("#") }
            .map { "        \($0)" }.joined(separator: "\n")
        var services = String(decoding: PackageResources.supabase_yaml, as: UTF8.self)
        if usesPublicAddresses { services.replace(#/  realtime:\n(?:    .*\n)+/#, with: "") }
        let names = nodes.map { JSONValue.quote($0.rawValue) }
        services.replace("POOL_LIMIT", with: "\(poolSize)")
        services.replace("UPLOADS", with: uploadSettings(of: cluster).joined(separator: "\n    "))
        services.replace("EVERY_NODE", with: "nodes: [\(names.joined(separator: ", "))]")
        services.replace("ONE_NODE", with: "node: \(names.first ?? "")")
        return "\n"
            + services.replacing("PUBLIC_URL", with: JSONValue.quote(url))
            .replacing("KONG_ROUTES", with: routes)
    }
}
