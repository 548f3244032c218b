extension ManifestTree.Field {
    /// `nil` where there is nothing to say.
    init?(_ key: String, optional fields: [String: JSONValue]) {
        guard !fields.isEmpty else { return nil }
        self.init(key: key, value: .init(.object(fields)), isOptional: true)
    }
}

/// What Patroni was told: its dynamic configuration, and what is local to members.
extension ManifestDraft {
    mutating func configuration() -> ManifestTree.Field? {
        guard var settings = observed.configuration?.value?.object else {
            note(
                "postgres.configuration was not imported, because no member returned Patroni's"
                    + " dynamic configuration", at: ["postgres"])
            return nil
        }
        settings = withoutArchiveSettings(settings, isDynamic: true)
        // A pause is over some day, and so is a maintenance.
        settings["pause"] = nil
        // A site's role is state, too.
        for key in [SiteRecord.key, Sites.standbyKey] { settings[key] = nil }
        settings["postgresql"] = settings["postgresql"]?.setting(Sites.copyMethod, to: nil)
        for key in PermanentSlots.keys {
            guard let slots = settings[key]?.object else { continue }
            let others = slots.filter { !MaintenanceSlots.has($0.value) }
            if others.count < slots.count { settings[key] = others.isEmpty ? nil : .object(others) }
        }
        // Without a null, a default would set what the cluster does not have.
        let hasTiming = FailoverDefaults.timingKeys.contains { settings[$0] != nil }
        for key in FailoverDefaults.timingKeys where recovery != nil || !hasTiming {
            settings[key] = settings[key] ?? .null
        }
        var postgresql = settings["postgresql"]?.object ?? [:]
        postgresql["parameters"] = .object(
            FailoverDefaults.keepalives.mapValues { _ in .null }
                .merging(postgresql["parameters"]?.object ?? [:]) { $1 })
        settings["postgresql"] = .object(postgresql)
        return .init(
            "configuration",
            optional: plain(
                settings, "postgres.configuration", left: "The cluster keeps the setting"))
    }

    /// A cluster that was never told a mode is asynchronous, which a manifest has to say.
    func declinedSynchronous(members: Int) -> ManifestTree.Field? {
        guard members > 1, let settings = observed.configuration?.value?.object,
            settings["synchronous_mode"] == nil
        else { return nil }
        return .init(
            key: "synchronous", value: .literal("false"),
            comments: [
                "A failover can lose the most recent commits. Remove this key to prevent that."
            ])
    }

    /// Without texts that have a secret in them.
    /// - Parameter left: what becomes of these.
    private mutating func plain(
        _ fields: [String: JSONValue], _ path: String, left: String
    ) -> [String: JSONValue] {
        var result = fields
        let declared = Set(observed.nodes.values.flatMap { $0.value?.declaredKeys ?? [] })
        for (key, inner) in fields.sorted(by: { $0.key < $1.key }) {
            // A manifest has had this key in plain text, and a plan without the key would reset it.
            let wasDeclared = declared.contains("\(path).\(key)")
            let isSuspect =
                SecretLooks.kind(ofName: key.utf8) == .password || mayHaveSecret(key, inner)
            if inner.object == nil,
                isSuspect && !wasDeclared || inner.containsText(where: isSecret)
            {
                note(
                    "\(path).\(key) was omitted, because it may contain a secret. "
                        + (wasDeclared ? "The next apply resets it unless you add it" : left),
                    at: path.split(separator: ".").map(String.init))
                result[key] = nil
            } else if let inner = inner.object {
                result[key] = .object(plain(inner, "\(path).\(key)", left: left))
            }
        }
        return result
    }

    /// Postgres takes any text for a parameter that an application made up: `app.seed`.
    private func mayHaveSecret(_ parameter: String, _ value: JSONValue) -> Bool {
        guard members.values.contains(where: { $0.container.managedBy == nil }),
            let text = value.string
        else { return false }
        if parameter.hasSuffix("_command") { return plainTexts.doubt(in: [text]) != nil }
        let owner = parameter.prefix { $0 != "." }
        return owner != parameter && !Self.extensions.contains(String(owner))
            && !plainTexts.has(text, as: parameter)
    }

    /// Their parameters hold no secrets.
    private static let extensions: Set = [
        "auto_explain", "bg_mon", "cron", "extwlist", "pg_partman_bgw", "pg_stat_kcache",
        "pg_stat_statements", "pgaudit", "plpgsql", "timescaledb",
    ]

    /// SPILO_CONFIGURATION, which is JSON or YAML.
    func settings(of place: Place) -> JSONValue {
        guard case .plain(let text)? = place.container.environment[Spilo.variables.configuration]
        else {
            return .object([:])
        }
        return JSONValue(spiloConfiguration: text.reveal()) ?? .object([:])
    }

    mutating func localSettings(of places: [Place]) -> ManifestTree.Field? {
        guard let blueprint else { return nil }
        let all = places.map { place -> [String: JSONValue] in
            var base: JSONValue?
            if case .known(let text)? = blueprint.spec(place.address)?.environment[
                Spilo.variables.configuration]
            {
                base = try? JSONText.value(of: text.reveal().utf8)
            }
            var fields =
                EffectiveVariables.removed(from: settings(of: place)).additions(to: base)?.object
                ?? [:]
            fields["tags"] = nil
            // It says how a cluster is made, and where a member is.
            fields["bootstrap"] = nil
            for block in ["restapi", "postgresql"] {
                guard var inner = fields[block]?.object else { continue }
                inner["connect_address"] = nil
                // Its next container publishes that port.
                if place.container.isOnServersNetwork { inner["listen"] = nil }
                // Its password is a secret of its own.
                if let login = inner["authentication"], block == "restapi" {
                    inner["authentication"] = login["username"].map { .object(["username": $0]) }
                }
                fields[block] = inner.isEmpty ? nil : .object(inner)
            }
            return withoutArchiveSettings(fields, isDynamic: false)
        }
        guard let common = same(all) else {
            note(
                "SPILO_CONFIGURATION differs between members, but postgres.spiloConfiguration"
                    + " applies to all of them. The key was omitted, and new containers will not have"
                    + " these settings",
                at: ["postgres"])
            return nil
        }
        return .init(
            "spiloConfiguration",
            optional: plain(
                common, "postgres.spiloConfiguration",
                left: "New containers will not have the setting"))
    }
}
