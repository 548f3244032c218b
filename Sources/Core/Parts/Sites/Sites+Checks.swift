import LibYAML

extension Checks {
    mutating func sites() {
        let view = root[Sites.service.rawValue]
        guard let sites = desired.sites, !sites.manifests.isEmpty else { return }
        let names = sites.manifests.keys.map(\.rawValue).sorted()
        for (name, path) in [(desired.name, root["name"]), (sites.primary, view["primary"])]
        where sites.manifests[name] == nil && path.isPresent {
            error(
                path.mark, "\(name) is not among sites.manifests",
                expected: names.joined(separator: " or "))
        }
        if names.count > 2 {
            error(
                view["manifests"].keyMark, "sites.manifests has \(names.count) sites",
                expected: "at most 2")
        }
        for (name, path) in view["manifests"].entries
        where sites.manifests[ClusterName(name)]?.holds("/") == true {
            error(
                path.mark, "the manifest of \(name) is in another directory",
                expected: "a file beside this manifest")
        }
        guard desired.hasOtherSite else { return }
        for (isMet, need) in requirementsOfSites where !isMet {
            error(view.keyMark, "two sites need \(need)")
        }
        guard let other = sites.other else { return }
        let differences = Self.sharedValues.filter { $0.value(desired) != $0.value(other) }
        for key in differences.map(\.key) {
            error(
                view.keyMark, "\(key) differs from the manifest of \(other.name)",
                expected: "the same at both sites, because they hold the same data")
        }
        overlaps(with: other, at: view.keyMark)
    }

    /// Each requirement is a phrase with its reason.
    private var requirementsOfSites: [(isMet: Bool, need: String)] {
        let postgres = desired.postgres
        let hasOnePerServer =
            postgres.memberCount <= desired.memberNodes.count
            && Set(postgres.members.map(\.node)).count == postgres.members.count
            && postgres.members.allSatisfy {
                ($0.ports ?? postgres.firstPorts) == postgres.firstPorts
            }
        let isPublic = desired.nodesOfAllSites.contains {
            NetworkAddress($0.advertisedAddress) == .everyones
        }
        let strictness = StrictMode.setting(in: postgres.configuration)
        let acceptsAnyStandby =
            strictness == StrictMode.ofPatroni
            ? postgres.fence == false
            : strictness != nil
                && postgres.parameter(StrictMode.standbyNames)?.plainText.holds("*") == true
        return [
            (
                !acceptsAnyStandby,
                "synchronous standbys that are chosen by name, or the standby site could confirm commits: keep postgres.fence, and use no * in synchronous_standby_names"
            ),
            (
                desired.hasBackups,
                "backups: a standby that falls behind reads the WAL archive, so the primary keeps no WAL for it"
            ),
            (
                postgres.version != nil,
                "postgres.version: a standby runs the primary's major version"
            ),
            (
                hasOnePerServer,
                "at most one member on each server, on the ports in postgres.ports: Patroni follows several hosts on one port only"
            ),
            (
                desired.nodes.allSatisfy(\.advertisedAddress.isAddressLiteral),
                "an IP address for each server, by which the other site reaches it: set privateAddress"
            ),
            (
                !isPublic || desired.blocksMissingForPublicAddresses.isEmpty,
                "tls and firewall, because they connect over public addresses"
            ),
            (
                !desired.etcd.isOfOthers,
                "etcd.members instead of an external etcd: each site needs an etcd that survives the other's loss"
            ),
            (
                desired.service(.storage)?.environment["STORAGE_BACKEND"] != "file",
                "the S3 backend of supabase.storage: uploaded files on a server are not replicated"
            ),
            (
                !root[Migration.service.rawValue].isMapping,
                "a finished migration: its subscription would not follow a switch. Remove the migration block first"
            ),
            (
                desired.clone == nil,
                "a cluster that is no clone: a refresh would replace only one site"
            ),
        ]
    }

    private static let sharedValues: [(key: String, value: @Sendable (Desired) -> AnyHashable)] = [
        ("sites.identity", { $0.identity }), ("sites.primary", { $0.sites?.primary }),
        ("sites.manifests", { $0.sites?.manifests }),
        ("sites.streaming", { $0.sites?.isStreaming }), ("sites.delay", { $0.sites?.delay }),
        ("project", { [$0.project.name, $0.project.directory] }),
        ("postgres.version", { $0.postgres.version }),
        ("postgres.database", { $0.postgres.database }),
        ("postgres.replicationUser", { $0.postgres.replicationUser }),
        ("postgres.users", { [$0.postgres.superuserSecret, $0.postgres.replicationSecret] }),
        ("postgres.roles or postgres.databases", { $0.postgres.catalog }),
        ("secrets", { $0.secrets }), ("secretsFile", { $0.secretsFile }),
        ("tls.ca", { $0.tls?.source }),
        ("backups.encryption", { $0.components[Backups.self]?.encryption }),
        (
            "the endpoint, bucket or prefix of the backups",
            { $0.components[Backups.self]?.stores.map { [$0.endpoint, $0.bucket, $0.path] } }
        ),
    ]

    private mutating func overlaps(with other: Desired, at mark: YAMLMark) {
        let addresses = Set(other.nodes.map(\.advertisedAddress))
        for node in desired.nodes where addresses.contains(node.advertisedAddress) {
            error(
                mark, "\(node.advertisedAddress) is also a server of \(other.name)",
                expected: "separate servers for each site")
        }
        let pins = [desired, other].map { Set($0.postgres.members.map(\.name)) }
        if desired.postgres.memberPrefix == other.postgres.memberPrefix
            || !pins[0].isDisjoint(with: pins[1])
        {
            error(
                mark, "the members have the same names as those of \(other.name)",
                expected:
                    "other names, because PostgreSQL chooses its synchronous standbys by name",
                hint: "give each site its own postgres.memberPrefix and postgres.members")
        }
    }
}
