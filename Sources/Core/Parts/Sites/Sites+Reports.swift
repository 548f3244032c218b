/// What `status` and `verify` say about the two sites. Each site reports on both.
extension Sites {
    /// How far the standby site may be behind, besides its delay.
    private static let toleratedLag = Duration.seconds(300)

    package func tell(_ concerns: Concerns) {
        guard let pair = SitePair(concerns.situation.desired, concerns.observed) else { return }
        let (own, other) = (pair.own, pair.other)
        func tell(_ level: Concern.Level, _ site: SiteState, _ text: String, _ remedy: String) {
            concerns.tell(
                code: .siteBehind, .site, level, of: .cluster(site.name), text, remedy: remedy)
        }
        if own.writer != nil, other.writer != nil {
            let former = pair.superseded ?? (pair.isDeclaredStandby ? own : other)
            return concerns.tell(
                code: .siteRoleConflict, former.name == own.name ? .cluster : .site, .critical,
                of: .cluster(former.name),
                "\(own.name) and \(other.name) both accept writes, and each may have rows that the other lacks",
                remedy:
                    "set sites.primary to \(pair.opposite(former.name).name), and apply the manifest of \(former.name) now"
            )
        }
        guard other.role != nil else {
            guard other.unseen.allSatisfy(\.reading.isObserved) else { return }
            return tell(
                .warning, other,
                "the state of the site \(other.name) is unknown: \(other.whyUnknown)",
                pair.isDeclaredStandby
                    ? "if it is lost, \(SiteStage.promotion(of: own.name))"
                    : "bring it back, and apply its manifest")
        }
        guard let standby = pair.standby else {
            guard !pair.isDeclaredStandby else { return }
            return tell(.warning, other, "\(other.name) is not a standby yet", "apply its manifest")
        }
        let look = "see matriarch status for \(standby.name)"
        if pair.hasOtherLineage {
            tell(
                .critical, standby,
                "the standby site \(standby.name) has other data than the primary site",
                "copy it again: apply its manifest")
        } else if let seconds = pair.lagSeconds,
            seconds > (Self.toleratedLag + (delay ?? .zero)).wholeSeconds
        {
            tell(.critical, standby, "the standby site \(standby.name) is \(pair.lagText)", look)
        } else if standby.standbyLeader.map({ isStreaming && !$0.member.isStreaming }) ?? true,
            delay == nil || pair.lagSeconds == nil
        {
            tell(
                .warning, standby,
                "the standby site \(standby.name) is not streaming from the primary site",
                "check the network between the sites, and \(look)")
        }
    }

    package func promises(_ look: Look) -> [Promise] {
        guard let pair = look.sitePair else { return [] }
        return [
            look.promise(
                code: .checkStandbySite, "the standby site follows the primary site",
                without: [.site],
                from: .warning,
                pair.standby.map { .known("\($0.name), \(pair.lagText)") }
                    ?? .unreachable("no site is known to be a standby"))
        ]
    }

    package func fact(_ look: Look) -> String? {
        guard let pair = look.sitePair, let standby = pair.standby else { return nil }
        return
            "\(standby.name) is the standby of \(pair.opposite(standby.name).name), \(pair.lagText)"
            + (delay.map { " (delay: \($0.text))" } ?? "")
    }
}

extension SitePair {
    fileprivate var lagText: String {
        let known = [
            lagBytes?.rounded, lagSeconds.map { $0 == 0 ? "0 s" : Duration.rounded(seconds: $0) },
        ]
        .compactMap(\.self)
        return known.isEmpty
            ? "behind by an unknown amount" : known.joined(separator: " and ") + " behind"
    }
}

extension Look {
    var sitePair: SitePair? { SitePair(topology.desired, observed) }

    /// The server in HAProxy's configuration that has to get the writes.
    var serverForWrites: String? {
        let distant =
            health.primary == nil && !topology.desired.followsOnlyArchive
            ? sitePair?.other.writer : nil
        return distant?.node.rawValue ?? leader?.rawValue
    }
}

extension Concerns {
    /// Reports that clients of a standby site cannot write because its primary site does not respond.
    /// - Returns: whether it did.
    func reportsLostPrimarySite() -> Bool {
        guard let pair = SitePair(situation.desired, observed), pair.own.role == .standby,
            pair.other.writer == nil, pair.other.unseen.contains(where: \.reading.isObserved)
        else { return false }
        return tellOutage(
            code: .noRouteToLeader, "the primary site \(pair.other.name) cannot be reached",
            remedy:
                "bring \(pair.other.name) back. If it is lost, \(SiteStage.promotion(of: pair.own.name))"
        )
    }

    /// Reports a switch that has stopped the primary, and has not promoted the other site.
    /// - Returns: whether it did.
    func awaitsSwitchOfSites() -> Bool {
        guard let pair = SitePair(situation.desired, observed), pair.own.writer == nil,
            pair.other.writer == nil,
            pair.own.record.isSwitching || pair.other.record.isSwitching
        else { return false }
        return tellOutage(
            code: .siteSwitchPending, "a switch of sites has not finished",
            remedy: "unless it is still running, apply the manifests of both sites")
    }

    /// Reports a leader that is a replica itself, unless the clients of this site reach a primary at the other one.
    /// - Returns: whether it did.
    func lacksPrimary(_ leader: MemberName) -> Bool {
        guard let pair = SitePair(situation.desired, observed) else {
            return tellOutage(
                code: .standbyCluster, "the leader \(leader) is a standby of another cluster",
                remedy:
                    "declare both clusters as sites (docs/setup/sites.md), or remove standby_cluster with patronictl edit-config"
            )
        }
        guard pair.other.writer == nil, pair.other.role != nil || !pair.isDeclaredStandby else {
            return false
        }
        return tellOutage(
            code: .standbyCluster,
            "this site is a standby, and \(pair.other.name) has no known primary",
            remedy: "repair \(pair.other.name), or \(SiteStage.promotion(of: pair.own.name))")
    }
}

extension ImpactAssessment {
    func impacts(of task: ChangeSite) -> [Impact] {
        guard case .switchOver = task.verb else { return [] }
        // Patroni creates a declared slot at the other site, but only from the moment of the promotion.
        return PermanentSlots.all(in: situation.observed.configuration?.value)
            .filter {
                !MaintenanceSlots.has($0.value) && !desired.postgres.disposable.covers(slot: $0.key)
            }
            .keys.sorted().map {
                Impact(
                    .dataLost,
                    "the replication slot \($0) loses the changes that its consumer has not read",
                    requires: .dataLoss, for: "slot \($0)")
            }
    }
}
