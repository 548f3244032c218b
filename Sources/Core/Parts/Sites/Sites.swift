/// The manifest's `sites` block: this cluster and one at another site hold the same data, and only one accepts writes.
///
/// Each site has its own manifest, servers and etcd, so that either can be operated while the other is lost. The
/// standby site streams from the primary site, and fills gaps from the WAL archive that they share.
package struct Sites: DeclaredPart {
    package static let service: ServiceName = "sites"
    package static let title = "Sites"
    package static let summary =
        "Pairs the cluster with one at another site. One of them accepts writes, and the other is its standby."

    /// The name from which both sites derive their CA, passwords, compose project and backup location.
    var identity: ClusterName
    var primary: ClusterName
    /// The file of each site, in the directory of this manifest.
    var manifests: [ClusterName: String]
    /// Otherwise the standby site follows only the WAL archive, and the sites need no network between them.
    var isStreaming = true
    /// How long the standby site's leader waits before it replays a commit.
    var delay: Duration?
    /// What the other site's manifest declares. It has no `other` itself.
    var other: Desired?

    package static let keys = [
        Key(
            "identity", .name, isRequired: true,
            "The name of the cluster that had the data first. Both sites derive their CA, passwords, Compose project and backup location from it, so it never changes."
        ),
        Key(
            "primary", .name, isRequired: true,
            "The site that accepts writes. Changing it plans a switch."),
        Key(
            "manifests", .map(keys: .name, values: .text(.localPath), atLeast: 1), isRequired: true,
            "The manifest of each site, by the name of its cluster. The files are in one directory."
        ),
        Key(
            "streaming", .boolean, default: true,
            "Whether the standby site connects to the primary site. Otherwise it follows only the WAL archive, and a planned switch is not possible."
        ),
        Key(
            "delay", .duration,
            "How long the standby site's leader waits before it replays a commit. Default: no delay."
        ),
    ]

    package init(_ view: View) {
        identity = ClusterName(view["identity"].text ?? "")
        primary = ClusterName(view["primary"].text ?? "")
        manifests = view["manifests"].entries.reduce(into: [:]) {
            $0[ClusterName($1.key)] = $1.view.text.map(RelativePath.normalized)
        }
        delay = view["delay"].duration
        isStreaming = view["streaming"].bool ?? isStreaming
    }

    package func nodes(in _: Desired) -> [NodeName] { [] }

    package static func plan(_ draft: Draft, at moment: PlanMoment) {
        switch moment {
        case .beforeContainers: SiteStage(draft)?.prepare()
        case .afterMembers: break
        case .last:
            if let stage = SiteStage(draft) { return stage.switchSites() }
            draft.removeRecords(
                FenceMember.note.path, on: draft.situation.fencedNodes,
                because: "the manifest declares no other site")
        }
    }

    package static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field? {
        if draft.observed.isStandby {
            draft.note(
                "this cluster is a standby of another cluster, and accepts no writes. Import that"
                    + " cluster too, and declare both as sites before you apply (docs/setup/sites.md)",
                at: ["name"])
        } else if draft.observed.configuration?.value?[SiteRecord.key] != nil {
            draft.note(
                "this cluster was promoted as one of two sites. Restore its sites block before you"
                    + " apply (docs/setup/sites.md)", at: ["name"])
        }
        return nil
    }
}

extension Desired {
    var sites: Sites? { components[Sites.self] }

    /// The name from which the CA, made passwords and the backup location are derived.
    var identity: ClusterName { sites?.identity ?? name }

    /// Whether the manifest declares this cluster the standby. It may still be the primary until the next apply.
    package var isStandbySite: Bool { sites.map { $0.primary != name } ?? false }

    var hasOtherSite: Bool { sites.map { $0.manifests.count > 1 } ?? false }

    package var otherSite: Desired? {
        get { sites?.other }
        set { components[Sites.self]?.other = newValue }
    }

    /// How the other site calls one of this site's servers. Both sites may have a `node-1`.
    func qualified(_ node: NodeName) -> NodeName { NodeName("\(name):\(node)") }

    /// The servers of the other site, under their qualified names.
    var nodesOfOtherSite: [Node] {
        guard let other = otherSite else { return [] }
        return other.nodes.map {
            var node = $0
            node.name = other.qualified(node.name)
            return node
        }
    }

    /// Every server that Matriarch connects to for this cluster.
    package var nodesOfAllSites: [Node] { nodes + nodesOfOtherSite }

    /// Where the other site finds this site's members. Each of these servers has at most one, on the first ports.
    var placesForOtherSite: [ListedMember] {
        memberNodes.compactMap(node).map {
            ListedMember(
                name: MemberName(qualified($0.name).rawValue), host: $0.advertisedAddress,
                ports: postgres.firstPorts, usesTLS: tls != nil)
        }
    }

    /// Services write, or would serve stale data, so the standby site runs none.
    mutating func removeServicesAtStandbySite() {
        guard isStandbySite else { return }
        for index in services.indices { services[index].nodes = [] }
    }

    func causeOfRemoval(of service: ServiceName) -> Cause {
        isStandbySite && services.contains { $0.name == service }
            ? .topology("services run only at the primary site") : .leftManifest
    }

    /// Whether this is a standby site whose clients cannot reach the primary.
    var followsOnlyArchive: Bool { isStandbySite && sites?.isStreaming == false }

    /// The `standby_cluster` of Patroni's dynamic configuration.
    var standbySettings: JSONValue? {
        guard let sites, let other = sites.other else { return nil }
        let stream: [String: JSONValue] = [
            "host": .string(other.placesForOtherSite.map(\.host).joined(separator: ",")),
            "port": .int(Int64(other.postgres.firstPorts.postgres)),
            // Only with this key does Patroni have libpq choose the primary among the hosts. An empty name is no slot.
            "primary_slot_name": .string(""),
        ]
        let archive: [String: JSONValue] = [
            "restore_command": .string(Backups.restoreCommand),
            "create_replica_methods": .strings([Sites.copyMethod]),
        ]
        let (used, unused) = sites.isStreaming ? (stream, archive) : (archive, stream)
        var settings = used.merging(unused.mapValues { _ in .null }) { $1 }
        settings[Sites.delayKey] = sites.delay.map { .string("\($0.wholeSeconds)s") } ?? .null
        return .object(settings)
    }

    /// What a plan keeps up to date at the standby site. Only a switch or a promotion adds or removes the whole key.
    func siteSettings(for observed: Observed) -> JSONValue {
        guard isStandbySite, observed.isStandby, let standbySettings else { return .object([:]) }
        return .object([Sites.standbyKey: standbySettings])
    }
}

extension Sites {
    static let standbyKey = "standby_cluster"
    /// The name under `postgresql` of the way in which Patroni copies the newest backup.
    static let copyMethod = "matriarch_archive"
    static let delayKey = "recovery_min_apply_delay"
}

extension ListedMember {
    var isAtOtherSite: Bool { name.rawValue.holds(":") }
}

extension JSONValue {
    /// Whether this dynamic configuration makes Patroni's leader a replica of another cluster.
    var declaresStandby: Bool { self[Sites.standbyKey]?.object != nil }
}

extension Observed {
    var isStandby: Bool { configuration?.value?.declaresStandby == true }
}

extension Topology {
    /// Where the declared standby routes writes. The primary site never routes to the other one, which may be an old
    /// primary that has come back.
    var placesAtPrimarySite: [ListedMember] {
        desired.isStandbySite && !desired.followsOnlyArchive
            ? desired.otherSite?.placesForOtherSite ?? [] : []
    }
}
