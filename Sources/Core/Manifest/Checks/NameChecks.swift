import LibYAML

extension Checks {
    /// Each cluster that is read together with others has a name of its own.
    mutating func isFirstOfItsName() -> Bool {
        guard !desired.name.rawValue.isEmpty else { return true }
        let mark = root["name"].mark
        let first = claims.take(
            .cluster(desired.name),
            for: Claims.Claim(cluster: desired.name, owner: "name", file: file, mark: mark))
        guard let first else { return true }
        error(
            mark, "another cluster is already named \(desired.name)",
            hint: "it is declared at \(first.place(from: file))")
        return false
    }

    /// Every node that is named exists, and no two are one server.
    mutating func nodes() {
        let known = desired.nodes.map(\.name.rawValue)
        var uses = named(in: Self.members).map { (path: "\($0.path).node", view: $0.view["node"]) }
        let lists = components + [("postgres", root["postgres"])]
        for (path, view) in lists + services {
            uses.append(("\(path).node", view["node"]))
            uses += view["nodes"].items.map { ("\(path).nodes", $0) }
            var seen: Set<String> = []
            for item in view["nodes"].items {
                guard let name = item.text, !seen.insert(name).inserted else { continue }
                error(item.mark, "\(path).nodes lists \(name.shown) twice")
            }
        }
        for use in uses where root["nodes"].isMapping {
            guard let name = use.view.text, !known.contains(name), TextRule.name.isMet(by: name)
            else { continue }
            let hint = Suggestion.hint(name, known, kind: "declared nodes")
            error(
                use.view.mark, "\(use.path) refers to \(name.shown), which is not a declared node",
                hint: hint)
        }
        var addresses: [String: String] = [:]
        for (name, view) in root["nodes"].entries {
            guard let address = view["address"].text else { continue }
            let door = "\(address) \(view["ssh"]["port"].port ?? 22)"
            if let other = addresses[door] {
                error(
                    view["address"].mark, "nodes.\(name) has the same address as nodes.\(other)",
                    hint: "declare each server only once")
            }
            addresses[door] = addresses[door] ?? name
        }
    }

    /// Every secret that is named is declared, those of Spilo's users among them.
    mutating func secrets() {
        let known = root["secrets"].entries.map(\.key)
        // Its name says what it is for.
        var used: Set<String> = [Postgres.patroniSecret.rawValue]
        used.formUnion(desired.components.all.flatMap(\.secretNames).map(\.rawValue))
        var named = components.flatMap { ownSecrets($0.view, $0.path) }
        named += ownSecrets(root["postgres"]["roles"], "postgres.roles")
        for (path, view) in parts {
            for (variable, value) in view["environment"].entries {
                named += secretNames(value).map {
                    NamedSecret(
                        name: $0, path: "\(path).environment.\(variable)",
                        mark: value["secret"].mark)
                }
            }
        }
        used.formUnion(named.map(\.name))
        let declared = Set(known)
        for secret in named where !declared.contains(secret.name) {
            error(
                secret.mark,
                "\(secret.path) refers to the secret \(secret.name.shown), which is not declared",
                hint: Suggestion.hint(secret.name, known, kind: "declared secrets"))
        }
        for user in ["superuser", "replication"] where root["postgres"].isMapping {
            let written = root["postgres"]["users"][user]
            let name = written.text ?? user
            used.insert(name)
            guard !known.contains(name) else { continue }
            let mark = written.isPresent ? written.mark : root["secrets"].keyMark
            let near = Suggestion.nearest(to: name, in: known).map { "did you mean \($0)?" }
            error(
                mark, "the secret \(name.shown) for Spilo's \(user) account is not declared",
                expected: "an entry under secrets",
                hint: near ?? "otherwise Spilo would use its publicly known default password")
        }
        // Manifests had to name one once.
        let admin = root["postgres"]["users"]["admin"]
        if admin.isPresent {
            warn(
                admin.keyMark, "postgres.users.admin has no effect",
                hint: "remove it: Spilo's admin user cannot log in with Patroni 4 or later")
        }
        if root["supabase"].isPresent {
            // Secrets named like a role of Supabase give that role its password.
            used.formUnion(DatabaseText.loginRoleNames)
            for service in desired.services {
                used.formUnion(service.environment.values.flatMap(\.secretNames).map(\.rawValue))
            }
        }
        warnOfUnused(root["secrets"].entries.filter { !used.contains($0.key) })
    }

    /// One warning for all: a manifest that shares its secrets with another names many at once.
    private mutating func warnOfUnused(_ secrets: [(key: String, view: View)]) {
        guard let first = secrets.first else { return }
        let names = secrets.map(\.key.shown).joined(separator: ", ")
        warn(
            first.view.keyMark,
            secrets.count == 1
                ? "the secret \(names) is not used"
                : "\(secrets.count) secrets are not used: \(names)",
            hint: "remove unused secrets, or refer to them where they are needed")
    }

    private struct NamedSecret {
        var name: String
        var path: String
        var mark: YAMLMark
    }

    /// Those in keys of a part's own, such as `accessKey: { secret: NAME }`.
    private func ownSecrets(_ view: View, _ path: String) -> [NamedSecret] {
        view.entries.flatMap { key, inner -> [NamedSecret] in
            if key == "environment" { return [] }
            guard key == "secret", let name = inner.text else {
                return ownSecrets(inner, "\(path).\(key)")
            }
            return [NamedSecret(name: name, path: path, mark: inner.mark)]
        }
    }

    private func secretNames(_ value: View) -> [String] {
        if let name = value["secret"].text { return [name] }
        guard let text = value.text, case .success(let template) = Template.read(text) else {
            return []
        }
        return template.secretNames.map(\.rawValue)
    }

    /// Every compose service has a name of its own, now and after scaling.
    mutating func serviceNames() {
        var owners = Dictionary(
            uniqueKeysWithValues: desired.components.namesTaken.map {
                ($0.service.rawValue, $0.title)
            })
        for (path, name, entry) in named(in: Self.members + ["supabase", "services"]) {
            if let owner = owners[name] {
                error(
                    entry.keyMark, "\(path) has the same name as \(owner)",
                    expected: "a name that is unique in the Compose project")
            } else if !path.hasPrefix("postgres."), isMemberName(name) {
                error(
                    entry.keyMark, "\(path) has a name that is reserved for PostgreSQL members",
                    expected: "a name other than \(desired.postgres.memberPrefix)-NUMBER")
            }
            owners[name] = owners[name] ?? path
        }
    }

    /// One compose file for all servers has one name for the members on them. On a server each has its own.
    mutating func composeNames() {
        let members = named(in: Self.members)
        let taken = Set(
            desired.services.map(\.name.rawValue)
                + desired.components.namesTaken.map { $0.service.rawValue })
        var owners: [String: String] = [:]
        for (path, name, entry) in members where [nil, name].contains(entry["service"].text) {
            owners["\(entry["node"].text ?? "") \(name)"] = path
        }
        for (path, name, entry) in members {
            guard let service = entry["service"].text, service != name else { continue }
            let onNode = "\(entry["node"].text ?? "") \(service)"
            if taken.contains(service) {
                error(
                    entry["service"].mark,
                    "\(path).service is \(service.shown), which is already the name of another service",
                    expected: "a service name that only members use")
            } else if let other = owners[onNode] {
                error(
                    entry["service"].mark, "\(path) has the same service as \(other)",
                    expected: "at most one member per service on each node")
            }
            owners[onNode] = path
        }
        let network = root["project"]["network"]
        guard let name = network.text, ["host", "none", "bridge"].contains(name) else { return }
        error(
            network.mark, "project.network is \(name.shown)",
            expected: "a user-defined network, in which containers resolve each other by name")
    }

    /// Of the form that members without a pin are given.
    func isMemberName(_ name: String) -> Bool {
        let prefix = "\(desired.postgres.memberPrefix)-"
        let number = name.utf8.dropFirst(prefix.utf8.count)
        return name.hasPrefix(prefix) && !number.isEmpty && number.first != 0x30
            && number.allSatisfy(\.isDigit)
    }

    /// Dependencies lead to services of the project and never back.
    mutating func dependencies() {
        let earlier = named(in: Self.members).map(\.name) + components.map(\.path)
        let known = desired.services.map(\.name.rawValue)
        for (path, view) in services {
            for item in view["dependsOn"].items {
                guard let name = item.text, !known.contains(name), !earlier.contains(name) else {
                    continue
                }
                error(
                    item.mark,
                    "\(path).dependsOn refers to \(name.shown), which is not a declared service",
                    hint: Suggestion.hint(name, known, kind: "services"))
            }
        }
        let dependencies = Dictionary(
            desired.services.map { ($0.name, $0.dependsOn) }, uniquingKeysWith: { a, _ in a })
        guard
            let cycle = firstCycle(
                from: desired.services.map(\.name), edges: { dependencies[$0] ?? [] })
        else { return }
        let mark = services.first { $0.path.hasSuffix(".\(cycle[0])") }?.view["dependsOn"].mark
        let words = describe(cycle: cycle.map(\.rawValue))
        error(mark ?? root.mark, "services have a circular dependency: \(words)")
    }
}
