/// Brings this site to the role that the manifest gives it. A switch is part of the declared standby's plan.
struct SiteStage {
    let draft: Draft
    let pair: SitePair
    var situation: Situation { draft.situation }
    var own: SiteState { pair.own }
    var other: SiteState { pair.other }

    init?(_ draft: Draft) {
        guard let pair = SitePair(draft.situation.desired, draft.situation.observed) else {
            return nil
        }
        (self.draft, self.pair) = (draft, pair)
    }

    /// The observed role, where data without containers is not mistaken for an empty site.
    var ownRole: SiteState.Role? {
        if situation.isFirstStart { return .empty }
        return own.role == .empty ? nil : own.role
    }

    /// Whether the site has data but no containers, so that nothing shows which role it would start in.
    var hasOnlyData: Bool {
        own.role != .primary && own.role != .standby && own.members.isEmpty && own.unseen.isEmpty
            && !situation.isFirstStart
    }

    /// Whether the other site's plan cannot finish or revert a switch before this plan has started a member.
    var blocksSwitch: Bool {
        pair.stoppedBySwitch?.name == own.name && own.contact == nil
            && own.members.contains(where: \.member.isStopped)
    }

    /// Adds the blockers, and stops a superseded site before anything else happens.
    func prepare() {
        refuseLayout()
        if let running = pair.runningSwitch {
            return draft.block(
                code: .siteSwitchPending, own.name, seen: running,
                expected: "the end of that switch, which an earlier apply has started",
                remedy:
                    "Apply again when it has ended. It gives up on any wait after rollout.stepTimeout."
            )
        }
        if pair.isDeclaredStandby { checkAsStandby() } else { checkAsPrimary() }
        fenceBeforeCopy()
        // The site has become a standby since, or the promotion that fenced it never took place.
        if reasonToCopy == nil, ownRole == .standby || pair.obstacle(toPromoting: own.name) == nil {
            liftFence(on: situation.fencedNodes, after: [])
        }
    }

    /// Plans for the members of a site that gets a new copy, or that an interrupted switch has left paused.
    /// - Returns: whether it did, in which case the usual steps for members do not apply.
    func planMembers() -> Bool {
        if let reason = reasonToCopy {
            copyPrimarySite(because: reason)
        } else if let stopped = pair.stoppedBySwitch {
            guard pair.isDeclaredStandby || stopped.name == own.name else { return false }
            if pair.isDeclaredStandby {
                finishSwitch(of: stopped)
            } else if blocksSwitch {
                startStoppedMembers()
            }
        } else if own.record.isSwitching {
            // After a revert of a finished promotion, the other site's plan resumes this one, and switches back.
            if pair.isDeclaredStandby || ownRole != .standby || other.role != .primary {
                resume(own.name, done: ownRole == .standby ? .followsOtherSite : .commandSucceeded)
            }
        } else {
            return false
        }
        ReloadStage(draft).plan()
        return true
    }

    // MARK: - A switch

    func switchSites() {
        guard pair.isDeclaredStandby, ownRole == .primary, other.role == .standby else { return }
        let resumesOther =
            other.record.isSwitching && other.unseen.isEmpty && other.contact != nil
            && !pair.hasOtherLineage && situation.desired.sites?.isStreaming != false
        if !resumesOther, let obstacle = pair.obstacleToSwitch {
            return draft.block(
                code: .siteBehind, other.name, seen: obstacle,
                expected: "a reachable standby site that streams, before writes move there",
                remedy: "Make \(other.name) stream, or set sites.primary back to \(own.name).")
        }
        guard draft.isEverythingSeen([own.name], before: "a switch of sites") else { return }
        guard !draft.steps.contains(where: \.changesMembers) else {
            return draft.block(
                code: .siteSwitchPending, own.name,
                seen: "the plan also changes members or their passwords",
                expected: "a switch between two sites that already match the manifest",
                remedy:
                    "Set sites.primary back to \(own.name), apply the other changes, and switch afterwards."
            )
        }
        if resumesOther { resume(other.name) }
        let before = draft.steps.map(\.id)
        let cause = Cause.field(
            "sites.primary", from: .text(own.name.rawValue), to: .text(other.name.rawValue))
        let ready = draft.add(
            "catch-up:\(other.name)", .task(ChangeSite(verb: .catchUp, site: own.name)),
            because: [.topology("writes pause until \(other.name) has replayed all WAL")],
            after: before, guards: [.clusterSettled], done: .commandSucceeded)
        // An interrupted switch has already stopped the leader, with all that this costs.
        let leader = own.writer == nil && own.record.isSwitching ? nil : draft.leader
        let step = draft.add(
            "switch-sites",
            .task(ChangeSite(verb: .switchOver(leader: leader), site: own.name)),
            because: [
                cause,
                .topology(
                    "the primary stops cleanly, and \(other.name) is promoted once it has every commit;"
                        + " \(own.name) becomes its standby without a new copy"),
            ], after: [ready], while: .leads, guards: [.clusterSettled], done: .followsOtherSite,
            disruption: .writePause)
        // The earlier steps take the services away from this site.
        draft.postpone(before + [ready], with: [step])
    }

    private func finishSwitch(of stopped: SiteState) {
        if let obstacle = pair.obstacle(toPromoting: other.name) {
            return draft.block(
                code: .serverUnreachable, own.name, seen: obstacle,
                expected:
                    "proof that \(own.name) accepts no writes, before \(other.name) is promoted",
                remedy:
                    "Make the server reachable. If it is lost, \(Self.promotion(of: other.name)).")
        }
        if stopped.name == other.name { resume(other.name, keepsRecord: true) }
        let verb = ChangeSite.Verb.finishSwitch(position: stopped.record.finalPosition ?? 0)
        draft.add(
            "promote:\(other.name)", .task(ChangeSite(verb: verb, site: other.name)),
            because: [.broken("a switch was interrupted, and neither site accepts writes")],
            in: .members, done: .commandSucceeded)
        if stopped.name == own.name { resume(own.name, done: .followsOtherSite) }
    }

    private func resume(
        _ site: ClusterName, keepsRecord: Bool = false, done: Condition = .commandSucceeded
    ) {
        if site == own.name { startStoppedMembers() }
        draft.add(
            "resume:\(site)",
            .task(ChangeSite(verb: .resume(keepsRecord: keepsRecord), site: site)),
            because: [Self.leftPaused], in: .members, done: done)
    }

    /// A paused Patroni starts no PostgreSQL, and only a running one can be resumed.
    private func startStoppedMembers() {
        for place in own.members where place.member.isStopped {
            guard let member = draft.topology.member(place.member.name) else { continue }
            draft.add(
                "start:\(member.name)", .member(.start, member), because: [Self.leftPaused],
                in: .members, done: .commandSucceeded)
        }
    }

    private static let leftPaused = Cause.broken("an interrupted switch has left Patroni paused")

    // MARK: - A forced promotion

    func promote() {
        guard !pair.isDeclaredStandby else {
            return draft.block(
                code: .siteRoleConflict, own.name, seen: "sites.primary is \(other.name)",
                expected:
                    "a manifest that names the site to promote, so that no later apply undoes it",
                remedy: "Set sites.primary to \(own.name), and run the command again.")
        }
        guard ownRole != .primary else {
            // Servers that the promotion could not reach may have come back since.
            if pair.superseded?.name == other.name {
                _ = fence(other.runningMembers, of: other, after: [])
            }
            return refuseToRunAsPrimary()
        }
        let leader = own.standbyLeader?.member
        if own.record.isSwitching { resume(own.name, keepsRecord: true) }
        guard own.record.isSwitching || leader != nil && !situation.health.isPaused else {
            return draft.block(
                code: situation.leaderCode, own.name,
                seen: situation.health.unsettled ?? "there is no standby leader",
                expected: "a running standby leader", remedy: "See matriarch status.")
        }
        let fenced = fence(pair.membersToFence, of: other, after: draft.lastTakenDown)
        let replayed = leader?.lastCommit.map {
            "the newest commit that \(own.name) has replayed is from \(Moments.text(of: $0))"
        }
        var causes: [Cause] = [
            .topology(
                "\(replayed ?? "\(own.name) has replayed no commit since its start"). It still replays what it has"
                    + " received and what the WAL archive has; any other commit of \(other.name) is lost"
            )
        ]
        if !other.unseen.isEmpty {
            causes.append(
                .topology(
                    "\(other.unseen.map(\.node.rawValue).abridged) could not be reached, and may"
                        + " still accept writes from clients that reach \(other.name)"))
        } else if pair.own.standbyLeader?.member.isStreaming == true {
            draft.advise(
                code: .siteSwitchPending,
                "\(other.name) is running. A planned switch would lose nothing: apply both manifests instead"
            )
        }
        let verb = ChangeSite.Verb.force(acceptsUnfenced: !other.unseen.isEmpty)
        draft.add(
            "promote:\(own.name)", .task(ChangeSite(verb: verb, site: own.name)), because: causes,
            after: fenced, done: .someoneLeads, disruption: .dataLoss,
            hazards: other.unseen.isEmpty ? [] : [.unfenced])
    }

    /// Stops the replicas together, and then a member that accepts writes.
    /// - Returns: what the next step comes after.
    func fence(
        _ members: [SiteState.Located], of site: SiteState, after: [StepID],
        disruption: Disruption = .writePause
    ) -> [StepID] {
        func stop(_ place: SiteState.Located, after: [StepID]) -> StepID {
            let name =
                place.member.isVacant == true ? place.node.rawValue : place.member.name.rawValue
            let task = FenceMember(site: site.name, member: place.member.name, node: place.node)
            return draft.add(
                "fence:\(name)", .task(task),
                because: [.topology("only \(pair.opposite(site.name).name) may accept writes")],
                after: after, done: .commandSucceeded, limit: .seconds(120), disruption: disruption)
        }
        let replicas = members.filter { !$0.member.isWritable }.map { stop($0, after: after) }
        let writers = members.filter(\.member.isWritable).map { stop($0, after: after + replicas) }
        return after + replicas + writers
    }

    func liftFence(on nodes: [NodeName], after: [StepID]) {
        for node in nodes {
            draft.add(
                "lift-fence:\(node)", .files(.remove, [FenceMember.note.path], on: node),
                because: [.topology("its member cannot become a second primary any more")],
                after: after,
                done: .commandSucceeded, limit: .seconds(60))
        }
    }

    static func promotion(of site: ClusterName) -> String {
        "promote \(site) with its own manifest: matriarch promote --help"
    }
}

extension Rules {
    /// Whether this site's leader streams from the other site, and the other members from the leader.
    var followsOtherSite: Verdict {
        guard let leader = health.leading, leader.answer?.role == .standbyLeader else {
            return .wait("no member is the standby leader yet")
        }
        if let trouble = health.unsettled { return .wait(trouble) }
        guard leader.streamsFromOtherCluster else {
            return .wait("\(leader) is not streaming from the primary site yet")
        }
        return othersStreaming(besides: [leader.name], maxLag: maxLag)
    }

    /// How long a former primary site may take to follow the new one.
    static let timeToFollow = Duration.seconds(180)

    /// What a switch of sites still does without any step: it runs on its server, and then the old site restarts.
    var switchInProgress: String? {
        guard let pair = SitePair(topology.desired, observed) else { return nil }
        if let running = pair.runningSwitch { return running }
        guard let standby = pair.standby, !topology.desired.followsOnlyArchive,
            !pair.hasOtherLineage,
            standby.settings?.isPaused == false, standby.unseen.isEmpty,
            standby.runningMembers.count == standby.members.count
        else { return nil }
        let primary = pair.opposite(standby.name)
        // The primary site needs its standby only to switch back.
        let isAwaited =
            standby.name == pair.own.name
            ? standby.members.count == topology.members.count && followsOtherSite != .holds
            : pair.isDeclaredStandby && pair.obstacleToSwitch != nil
        guard isAwaited, let now = primary.writer?.member.clock,
            now.distance(since: primary.record.promotedAt).magnitude
                < Self.timeToFollow.wholeSeconds
        else { return nil }
        return "\(standby.name) has not begun to follow \(primary.name) yet"
    }
}

extension Step {
    /// The other site gets such a change only after the switch, which has to log in there.
    fileprivate var changesMembers: Bool {
        switch action {
        case .container(.recreate, _, .postgres), .container(.reload, _, .postgres),
            .patroni(.restart):
            true
        default: action.task is ChangePasswords
        }
    }
}
