/// The output of `connect` for people and for programs.
extension ClientConnection {
    /// The URLs for libpq, with explanations.
    package func summary(of desired: Desired) -> String {
        let target = isForReplicas ? "the replicas" : "the leader"
        var sections = ["Connect to the database \(database) as \(role)."]
        if route == .pooler {
            sections += [
                "Pooled, for the application, through PgBouncer to \(target)\n  \(url(.libpq))",
                (sharesSessions
                    ? "Direct, for migrations, dumps and workers that listen or hold locks, because the"
                        + " pooler shares sessions between clients"
                    : "Direct, for migrations and dumps") + "\n  \(direct.url(.libpq))",
            ]
        } else {
            sections.append("Through HAProxy to \(target)\n  \(url(.libpq))")
        }
        if let url = desired.apiURL { sections.append("Supabase's API\n  \(url)") }
        let others =
            "\(route == .pooler ? "These URLs are" : "This URL is") for psql and psycopg. Django, SQLAlchemy, Rails and other clients need"
            + " their own settings: add --for with one of \(ClientProfile.all.map(\.name).joined(separator: ", "))."
        let lines =
            [others] + remarks(desired)
            + [desired.fragileAPIURL.map { $0 + "." }].compactMap(\.self)
        return (sections + [lines.joined(separator: "\n")]).joined(separator: "\n\n")
    }

    /// - Parameter profile: adds the settings for that client.
    package func json(of desired: Desired, for profile: ClientProfile?) -> JSONValue {
        func fields(of connection: ClientConnection) -> [String: JSONValue?] {
            var fields: [String: JSONValue?] = [
                "via": .string(connection.route.rawValue), "hosts": .strings(connection.hosts),
                "port": .int(Int64(connection.port)),
                "url": profile?.url(for: connection).map { .string($0) },
            ]
            for form in Form.allCases where form != .env {
                fields[form.rawValue] = .string(connection.text(form))
            }
            return fields
        }
        let others: [String: JSONValue?] = [
            "format_version": .int(1), "role": .string(role), "database": .string(database),
            "ca_file": caFile.map { .string($0) },
            "password": password.map { .string($0.reveal()) }, "env": .string(text(.env)),
            "direct": .fields(fields(of: direct)), "api_url": desired.apiURL.map { .string($0) },
            "sysctls": profile.map { .strings($0.sysctls) },
            "settings": profile.map { .string($0.settings(for: self)) },
        ]
        return .fields(fields(of: self).merging(others) { $1 })
    }

    /// With Supabase, the application and its migrations have different roles.
    package func roleRemarks(_ desired: Desired) -> [String] {
        let catalog = desired.postgres.catalog
        if catalog.roles[role]?.groups.contains(SupabaseDeveloper.role) == true {
            return [
                "The role \(role) is an administrator, so use it only for migrations (docs/setup/supabase.md)."
            ]
        }
        return migrationRole.map {
            [
                "The role \(role) cannot change the schema. For migrations and dumps, add --role \($0) --direct."
            ]
        } ?? []
    }

    /// What the user has to know with any client.
    package func remarks(_ desired: Desired) -> [String] {
        var remarks = roleRemarks(desired)
        if password == nil {
            remarks.append(
                passwordSecret.map {
                    "The password is the secret \($0). To include it, add --show-password."
                } ?? "The manifest does not manage the password of \(role).")
        }
        if let caFile {
            remarks.append(
                "The CA certificate is in \(caFile). Copy that file to the application's hosts.")
        } else if !usesTLS {
            remarks.append("The server is not verified, because the manifest has no tls block.")
        }
        return remarks
    }
}
