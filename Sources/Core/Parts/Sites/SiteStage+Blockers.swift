/// The states of two sites from which no plan may go on.
extension SiteStage {
    /// The other site finds this one's members by the manifest alone, and PostgreSQL tells standbys apart by name.
    func refuseLayout() {
        let desired = situation.desired
        let foreignNames = Set(other.members.map(\.member.name))
        for member in draft.topology.members {
            if member.ports != desired.postgres.firstPorts
                || !desired.memberNodes.contains(member.node)
            {
                draft.block(
                    code: .siteLayout, member.name,
                    seen: "it has the port \(member.ports.postgres) on \(member.node)",
                    expected:
                        "one member on each server in postgres.nodes, on the ports in postgres.ports",
                    remedy:
                        "Set postgres.nodes, and set postgres.ports to ports that are free on all of them."
                )
            }
            if foreignNames.contains(member.name) {
                draft.block(
                    code: .siteLayout, member.name, seen: "\(other.name) has a member of this name",
                    expected: "different names at the two sites",
                    remedy: "Give the new site another postgres.memberPrefix.")
            }
        }
    }

    func checkAsPrimary() {
        switch ownRole {
        case .empty where other.role != .empty:
            conflict(
                other.role == nil
                    ? "it has no data, and \(other.whyUnknown)"
                    : "it has no data, but \(other.name) has",
                remedy:
                    "To keep the data of \(other.name), set sites.primary to it. If it is a standby,"
                    + " \(Self.promotion(of: other.name)). If it is lost too, remove it from sites.manifests."
            )
        case .standby where other.role == .primary || pair.stoppedBySwitch != nil:
            guard !situation.options.includesOtherSite, !blocksSwitch else { return }
            draft.block(
                code: .siteSwitchPending, own.name, seen: "it is still a standby",
                expected: "the switch, which is part of the plan of \(other.name)",
                remedy: "Apply the directory with both manifests, or that of \(other.name) first.")
        case .standby:
            conflict(
                "it is a standby, and "
                    + (other.role == nil ? other.whyUnknown : "\(other.name) is no primary either"),
                remedy:
                    "A switch needs both sites. If \(other.name) is lost, \(Self.promotion(of: own.name))."
            )
        case .primary, nil: refuseToRunAsPrimary()
        case .empty: break
        }
    }

    func checkAsStandby() {
        switch (ownRole, other.role) {
        case (.primary, .primary) where pair.superseded?.name == other.name:
            conflict(
                "it was promoted after \(other.name), but the manifest declares it the standby",
                remedy: "Set sites.primary to \(own.name).")
        case (.primary, .empty):
            conflict(
                "it is the primary, and \(other.name) has no data",
                remedy:
                    "Set sites.primary to \(own.name), apply both manifests, and switch afterwards."
            )
        case (.primary, nil) where !other.bareData.isEmpty,
            (.empty, nil) where !other.bareData.isEmpty:
            conflict(other.whyUnknown, remedy: other.remedyForBareData)
        case (.primary, nil), (.empty, nil):
            conflict(
                other.whyUnknown,
                remedy:
                    "Make \(other.name) reachable."
                    + (ownRole == .primary ? " Or set sites.primary back to \(own.name)." : ""))
        case (.empty, .empty) where situation.options.includesOtherSite: break
        case (.empty, .empty), (.empty, .standby):
            conflict(
                "\(other.name) has no primary to copy", remedy: "Apply its manifest first.")
        case (nil, _) where reasonToCopy == nil: refuseToRunAsPrimary()
        case (.standby, nil) where own.record.finalPosition != nil:
            conflict(
                "an interrupted switch has stopped it, and \(other.whyUnknown)",
                remedy:
                    "Make \(other.name) reachable. If it is lost, set sites.primary back, and \(Self.promotion(of: own.name))."
            )
        case (.standby, .primary):
            let running = situation.observed.leaderVersion
            guard let running, reasonToCopy == nil,
                running < situation.desired.postgres.version ?? 0
            else { return }
            draft.advise(
                code: .planAgain,
                "\(own.name) stays at PostgreSQL \(running), and stops following when \(other.name)"
                    + " is upgraded. Apply again after that, to copy the upgraded data")
        default: break
        }
    }

    /// Blocks the plan if this site's members would start as a second primary.
    func refuseToRunAsPrimary() {
        guard ownRole == .primary || hasOnlyData, pair.obstacle(toPromoting: own.name) != nil else {
            return
        }
        let isSuperseded = pair.superseded?.name == own.name
        let isContested = hasOnlyData && (other.role == .primary || !other.bareData.isEmpty)
        guard
            isSuperseded || isContested || pair.isDeclaredStandby || !situation.fencedNodes.isEmpty
        else { return }
        guard !hasOnlyData else {
            return conflict(
                "it has data, but no containers, and \(other.name) may be the primary",
                remedy: own.remedyForBareData)
        }
        let state = pair.isDeclaredStandby ? "is declared the standby" : "was fenced"
        conflict(
            !isSuperseded
                ? "it \(state), and \(other.name) may be the primary"
                : "\(other.name) was promoted at \(Moments.text(of: other.record.promotedAt)), after this site",
            remedy:
                "Set sites.primary to \(other.name), and apply this manifest. That stops \(own.name),"
                + " keeps its data aside, and makes it the standby. If \(other.name) is lost for good,"
                + " remove it from sites.manifests instead (docs/setup/sites.md).")
    }

    /// The rules for every goal but the manifest.
    func refuseOperation(with policy: GoalPolicy) {
        if policy.replacesData, !policy.removesCluster,
            pair.isDeclaredStandby || ownRole == .standby
        {
            draft.block(
                code: .standbyCluster, own.name, seen: "it is the standby site",
                expected: "the primary site, whose data the standby copies",
                remedy: "Run the command with the manifest of \(other.name).")
        }
        if policy.replacesData, !policy.removesCluster, ownRole == .primary, other.role == .standby
        {
            draft.advise(
                code: .standbyCluster,
                "the standby site \(other.name) keeps no copy of the current data: it either rewinds itself to"
                    + " follow the new data, or needs an apply of its manifest, which copies that data"
            )
        }
        if !policy.starts.nodes(of: situation.desired).isEmpty, policy.secrets != .authority {
            refuseToRunAsPrimary()
        }
    }

    private func conflict(_ seen: String, remedy: String) {
        draft.block(
            code: .siteRoleConflict, own.name, seen: seen,
            expected:
                "roles of the sites that agree with sites.primary, or allow a switch",
            remedy: remedy)
    }
}

extension Situation {
    /// The servers on which a promotion or an apply has stopped the members of this site.
    var fencedNodes: [NodeName] {
        desired.nodes.map(\.name).filter { node($0)?.files[FenceMember.note.path] != nil }
    }
}
