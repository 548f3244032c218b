/// One site, as its members report it.
struct SiteState {
    enum Role {
        /// It accepts writes, or would if its members were running.
        case primary
        case standby
        /// Every server was observed, and none has a member or its data.
        case empty
    }

    typealias Located = (node: NodeName, member: SiteMember)

    let name: ClusterName
    let members: [Located]
    /// The members that have data, if no server has a container. Nothing then shows which role the site would start in.
    let bareData: [Located]
    /// Where a fence can be noted: at the members, or else on the servers that have the project's directory.
    let fenceable: [Located]
    /// The servers that could not be observed, with the reason.
    let unseen: [(node: NodeName, reading: Reading<[SiteMember]>)]
    let settings: SiteSettings?

    /// - Parameter configuration: stands in for the members' answers in an observation that has none.
    init(
        _ name: ClusterName, on nodes: [NodeName], _ observed: Observed,
        configuration: JSONValue? = nil
    ) {
        let readings = nodes.map { (node: $0, reading: observed.siteMembers(on: $0)) }
        self.name = name
        let found = readings.flatMap { node, reading in
            (reading.value ?? []).map { (node: node, member: $0) }
        }
        members = found.filter { $0.member.container != nil }
        bareData = members.isEmpty ? found.filter { $0.member.isVacant != true } : []
        let holders = members + bareData
        fenceable = holders.isEmpty ? found : holders
        unseen = readings.filter { $0.reading.value == nil }
        let all = members.map(\.member)
        // A replica reads a change one loop after the leader. A stopped member may have missed several.
        let live = all.puttingLast { !$0.isWritable && !$0.isStandbyLeader }.compactMap(\.settings)
        let saved = all.compactMap(\.savedSettings).max {
            ($0.isStandby ? -1 : $0.record.promotedAt) < ($1.isStandby ? -1 : $1.record.promotedAt)
        }
        settings = live.first ?? SiteSettings(configuration) ?? saved
    }

    /// `nil` if it is not known.
    var role: Role? {
        if writer != nil { return .primary }
        if let settings { return settings.isStandby ? .standby : .primary }
        return members.isEmpty && unseen.isEmpty && bareData.isEmpty ? .empty : nil
    }

    var record: SiteRecord { settings?.record ?? SiteRecord(in: nil) }
    var writer: Located? { members.first { $0.member.isWritable } }
    var standbyLeader: Located? { members.first { $0.member.isStandbyLeader } }

    /// A member through whose Patroni the site's configuration can be changed.
    var contact: Located? { writer ?? standbyLeader ?? members.first { $0.member.settings != nil } }

    /// The leader's, or else what all members with data agree on.
    var lineage: String? { agreed(\.lineage) }
    var system: String? { agreed(\.system) }

    private func agreed(_ value: KeyPath<SiteMember, String?>) -> String? {
        if let leader = writer ?? standbyLeader { return leader.member[keyPath: value] }
        let values = Set(members.compactMap { $0.member[keyPath: value] })
        return values.count == 1 ? values.first : nil
    }

    /// Why the role is not known, as a clause.
    var whyUnknown: String {
        unseen.first.map { "\($0.node) could not be checked: \($0.reading.reason ?? "")" }
            ?? (bareData.isEmpty
                ? "no member of \(name) reports its configuration"
                : "\(name) has data, but no containers")
    }

    /// How to learn the role of a site that has only data.
    var remedyForBareData: String {
        "Create the containers of \(name) without starting them (docker compose create, in the project's"
            + " directory on its servers), and plan again. If the data of one site is not needed, delete it"
            + " with matriarch destroy --accept data-loss."
    }
}

/// Both sites in one observation. The rules that keep at most one of them writable are here (S20).
struct SitePair {
    let own: SiteState
    let other: SiteState
    let isDeclaredStandby: Bool
    /// `backups.rpo`, if the standby site follows only the archive.
    private let archiveDelay: Duration?

    init?(_ desired: Desired, _ observed: Observed) {
        guard let site = desired.otherSite else { return nil }
        own = SiteState(
            desired.name, on: desired.nodes.map(\.name), observed,
            configuration: observed.configuration?.value)
        other = SiteState(site.name, on: desired.nodesOfOtherSite.map(\.name), observed)
        isDeclaredStandby = desired.isStandbySite
        archiveDelay =
            desired.sites?.isStreaming == false ? desired.components[Backups.self]?.maxLoss : nil
    }

    subscript(name: ClusterName) -> SiteState { name == own.name ? own : other }
    func opposite(_ name: ClusterName) -> SiteState { name == own.name ? other : own }

    /// The site that is a primary, although the other one was promoted later.
    var superseded: SiteState? {
        guard own.role == .primary, other.role == .primary,
            own.record.promotedAt != other.record.promotedAt
        else { return nil }
        return own.record.promotedAt < other.record.promotedAt ? own : other
    }

    /// The site that a switch has stopped, while the other one has not been promoted.
    var stoppedBySwitch: SiteState? {
        guard own.role == .standby, other.role == .standby else { return nil }
        return [own, other].filter { $0.record.finalPosition != nil }.max {
            $0.record.finalPosition ?? 0 < $1.record.finalPosition ?? 0
        }
    }

    /// Names the member that is carrying out a switch, unless this site has already got the writes as declared.
    var runningSwitch: String? {
        let isDone = own.role == .primary && !isDeclaredStandby && other.record.finalPosition != nil
        return (own.members + (isDone ? [] : other.members)).first { $0.member.runsSwitch == true }
            .map { "\($0.member.name) is still switching the sites" }
    }

    /// Whether the sites may have been read on either side of a promotion, which would show two standbys.
    var mayBeTorn: Bool { own.role == .standby && other.role == .standby && stoppedBySwitch == nil }

    /// Why the opposite site may still accept writes; `nil` if every one of its servers shows that it does not.
    func obstacle(toPromoting site: ClusterName) -> String? {
        let former = opposite(site)
        guard former.unseen.isEmpty else { return former.whyUnknown }
        return former.role == .standby ? nil : "\(former.name) is not a standby"
    }

    /// Why writes cannot move from this site to the other one now; `nil` if they can.
    var obstacleToSwitch: String? {
        guard archiveDelay == nil else { return "sites.streaming is false" }
        guard other.unseen.isEmpty else { return other.whyUnknown }
        guard other.role == .standby, let leader = other.standbyLeader else {
            return "\(other.name) has no standby leader"
        }
        if other.settings?.isPaused == true { return "Patroni is paused at \(other.name)" }
        return hasOtherLineage || !leader.member.isStreaming && !own.record.isSwitching
            ? "\(other.name) is not streaming from \(own.name)" : nil
    }

    var hasOtherLineage: Bool {
        own.lineage != nil && other.lineage != nil && own.lineage != other.lineage
    }

    /// The site that is a standby now, whatever the manifest says.
    var standby: SiteState? {
        let found = [own, other].filter { $0.role == .standby }
        return found.count == 1 ? found[0] : nil
    }

    /// How much of the primary's WAL the standby site has not replayed.
    var lagBytes: ByteCount? {
        guard let standby, let here = standby.standbyLeader?.member.position,
            let end = opposite(standby.name).writer?.member.position, !hasOtherLineage
        else { return nil }
        return ByteCount(max(0, end.distance(since: here)))
    }

    /// The age of the newest commit that the standby site has replayed, or 0 if there is no newer one.
    var lagSeconds: Int64? {
        guard let leader = standby?.standbyLeader?.member else { return nil }
        // The sites are read moments apart, and archiving moves an idle primary to its next segment.
        if lagBytes?.bytes == 0 { return 0 }
        if leader.isStreaming, leader.hasReplayedAllReceived {
            // A standby streams from a dead primary until its connection times out.
            guard let lagBytes else { return nil }
            if lagBytes <= DiskRoom.logFile { return 0 }
        }
        guard let commit = leader.lastCommit, let now = leader.clock else { return nil }
        let age = max(0, now.distance(since: commit))
        // The segment that is being written is never in the archive, however long ago the last commit was.
        guard let archiveDelay, let bytes = lagBytes?.bytes, bytes <= 2 * DiskRoom.logFile.bytes
        else { return age }
        return min(age, archiveDelay.wholeSeconds)
    }
}
