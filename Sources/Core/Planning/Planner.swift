/// What may be in a plan, beside what the manifest says.
package struct PlanOptions: Sendable {
    /// Accepted beforehand: some changes are planned only then.
    package var accepted: Set<Hazard>
    /// Without it, what pauses writes is left for later, as is all that comes after it.
    package var mayPauseWrites: Bool
    /// These are left for later in the same way.
    var leavesOut: (@Sendable (Step) -> Bool)?
    /// A preferred leader gets the lead with another apply: nobody was asked for that pause yet.
    var keepsLeader = false
    /// For the check after an apply: a certificate that fell due meanwhile is not something that it left undone.
    var ignoresDueCertificates = false
    /// Without secrets, treats a reference to another secret as another value. That suits a review, but `status`
    /// and `verify` would report drift that may not exist.
    var comparesReferences: Bool
    /// The SHA-256 of the manifest's file. With it, a plan can tell which differences come from a changed default.
    package var manifestDigest: String?
    /// The same command applies the other site's manifest, so a plan may rely on the steps there.
    package var includesOtherSite = false

    package init(
        accepting accepted: Set<Hazard> = [], mayPauseWrites: Bool = true,
        comparesReferences: Bool = false, manifestDigest: String? = nil
    ) {
        self.manifestDigest = manifestDigest
        self.comparesReferences = comparesReferences
        self.accepted = accepted
        self.mayPauseWrites = mayPauseWrites
    }
}

/// (Desired, Observed) → Plan. Pure: the same input gives the same plan, byte for byte.
package enum Planner {
    /// - Parameter goal: what is asked for.
    /// - Parameter secrets: `nil` plans without them, for a manifest that was not reviewed or a reader
    ///   who has none: what has a secret in it is not compared, and the plan says so.
    /// - Parameter fingerprint: of a file's content, for plans that are reviewed; it must not reveal
    ///   anything about a secret.
    /// - Throws: secrets that the manifest names and that have no value.
    package static func propose(
        desired: Desired, secrets: Secrets?, observed: Observed,
        goal: Goal = .manifest, options: PlanOptions = PlanOptions(),
        fingerprint: (@Sendable (ResolvedText) -> String)? = nil
    ) throws(BlueprintError) -> Look {
        // An entry of `accept` that does not cover every subject of its hazard must have no effect at all.
        var named = goal.policy.appliesManifest ? desired.consent.addingSteps : []
        while true {
            var trial = options
            trial.accepted.formUnion(named)
            let look = try plan(desired, secrets, observed, goal, trial, fingerprint)
            let covered = look.plan.hazards.subtracting(look.plan.unacceptedHazards)
            let uncovered = named.subtracting(covered).subtracting(options.accepted)
            if uncovered.isEmpty { return look }
            named.subtract(uncovered)
        }
    }

    private static func plan(
        _ desired: Desired, _ secrets: Secrets?, _ observed: Observed, _ goal: Goal,
        _ options: PlanOptions, _ fingerprint: (@Sendable (ResolvedText) -> String)?
    ) throws(BlueprintError) -> Look {
        let policy = goal.policy
        var placement = Placement(desired, observed)
        let exposures = Exposures.find(placement.topology, observed)
        let isClosing =
            options.accepted.contains(.closePorts)
            || policy.appliesManifest && placement.topology.removedKeys.hasOpening
        placement.topology.remember(observed, exposures: isClosing ? [:] : exposures)
        try placement.topology.learnAuthority(
            from: secrets, observed, mayEndFormer: options.accepted.contains(.authority))
        placement.topology.backupKeyring = BackupKeyring(desired, secrets, observed)
        var blueprint = try Blueprint(
            topology: placement.topology, secrets: policy.secrets == .authority ? nil : secrets)
        blueprint.authoritySecrets = secrets
        let situation = Situation(
            placement: placement, blueprint: blueprint, observed: observed,
            inMaintenance: observed.inMaintenance.filter { policy.leavesAlone($0.key) },
            options: options,
            closing: isClosing ? exposures : [:], fingerprint: fingerprint)
        let draft = Draft(situation)
        if policy.appliesManifest {
            draft.blockers = placement.blockers
            reachManifest(draft)
            if secrets == nil, options.comparesReferences { draft.planChangedReferences() }
            draft.refuseUnresolvedSecrets()
            ChangedDefaults(draft).explainSteps()
            Exposures.tell(exposures, areClosed: isClosing, in: draft)
        } else {
            draft.blockers = policy.checks.contains(.servers) ? placement.disputes : []
            GoalStage(draft).plan(goal)
        }
        review(draft, by: policy)
        let pins = draft.pins()
        let plan = Plan(
            cluster: desired.name, steps: draft.steps, blockers: draft.blockers,
            notes: draft.notes,
            concerns: policy.checks.contains(.health) ? Concerns(draft).find() : [],
            isAbsent: policy.appliesManifest && situation.isFirstStart, pins: pins)
        let redactor = blueprint.secrets.map { Redactor($0) } ?? observed.redactor(besides: secrets)
        var look = Look(
            health: ClusterHealth(observed), plan: plan, blueprint: blueprint,
            leftAlone: Set(situation.inMaintenance.keys),
            changesPostgresImage: draft.changesPostgresImage, dataQuestions: draft.dataQuestions,
            accepted: options.accepted, stepGroups: draft.groups, consentUses: draft.consentUses)
        if policy.appliesManifest, !plan.isAbsent { look = look.reportingFailedChecks() }
        look.plan = look.plan.redacted(by: redactor, onlyQuotes: blueprint.secrets == nil)
        return look
    }

    /// The steps and blockers of another goal in the same situation, for advice that names its command.
    static func draft(of goal: Goal, in situation: Situation) -> Draft {
        let draft = Draft(situation)
        GoalStage(draft).plan(goal)
        review(draft, by: goal.policy)
        return draft
    }

    /// The checks and reports that apply to the steps of any goal.
    private static func review(_ draft: Draft, by policy: GoalPolicy) {
        let (situation, options) = (draft.situation, draft.situation.options)
        // Whether the steps may run.
        RenewalStage(draft).requireValidCertificates(for: policy.starts)
        PublicAddressStage(draft).refuseUnprotectedStarts()
        SiteStage(draft)?.refuseOperation(with: policy)
        draft.respond(toUnfinishedWork: policy.whileUnfinished)
        // What they cost, and which of them are postponed for that.
        let assessment = ImpactAssessment(draft)
        assessment.annotateSteps(comparesCluster: policy.appliesManifest)
        if !policy.replacesData { LeaderLosses(draft).requireConsent() }
        if policy.appliesManifest { assessment.addSubjects() }
        draft.consentUses = draft.steps.consentUses
        if !options.mayPauseWrites {
            draft.leaveForLater { [.writePause, .outage].contains($0.disruption) }
        }
        if let isLeftOut = options.leavesOut { draft.leaveForLater(isLeftOut) }
        if !policy.replacesData { LeaderLosses(draft).tell() }
        draft.tellOfWork()
        if policy.checks.contains(.health) { AdviceStage(draft).addForRemainingSteps() }
        // What else is on the servers.
        if policy.appliesManifest {
            if situation.blueprint.secrets == nil {
                draft.notes.append(.withoutSecrets(notCompared: situation.notCompared))
            }
            SafeguardStage(draft).refuse()
            NeighbourStage(draft).refuse()
            draft.requireRemainingReadings()
        }
        if policy.checks.contains(.servers) {
            draft.refuseToLeaveServersNetwork(draft.topology.exposures)
            SharedServices.refuse(draft)
            Rules.refuseSharedServers(draft)
        }
    }

    /// Each group builds on the steps of those before it.
    private static func reachManifest(_ draft: Draft) {
        func planParts(at moment: PlanMoment) {
            for kind in draft.situation.desired.components.kinds { kind.plan(draft, at: moment) }
        }
        // The servers: whatever disturbs something comes after their files and images.
        NetworkStage(draft).plan()
        draft.refuseForeignVolumes()
        draft.refuseMissingDisks()
        draft.refuseLargeFiles()
        PublicAddressStage(draft).refuse()
        KeptDataStage(draft).refuse()
        NodeStage(draft).plan()
        planParts(at: .beforeContainers)
        guard !draft.isOnlyPrepared else { return }
        // etcd, without which no member may be touched.
        EtcdStage(draft).plan()
        // The members of Postgres.
        CatalogStage(draft).endRestrictedLogins()
        UpgradeStage(draft).checkImage()
        if SiteStage(draft)?.planMembers() != true, !UpgradeStage(draft).repairMismatchedReplicas()
        {
            InPlaceStage(draft).plan()
            MemberStage(draft).plan()
        }
        KeptDataStage(draft).removeRecords()
        draft.removeRestoreRecords()
        draft.refuseFenceInUnprivilegedImage()
        Copies(draft).refuse()
        StopStartStage(draft).letGoOfLog()
        // What leads to them and uses them.
        planParts(at: .afterMembers)
        ServiceStage(draft).plan()
        // What left the manifest, once all that replaces it is there.
        PruneStage(draft).plan()
        CatalogStage(draft).takeAway()
        planParts(at: .last)
        UpgradeStage(draft).plan()
        // Problems that no step repairs, and what is worth knowing of the steps.
        AdviceStage(draft).add()
        NodeStage(draft).advise()
        EtcdStage(draft).advise()
        MemberStage(draft).advise()
        draft.refuseToReconnectReplicas()
        ServerNeeds(draft).review()
        draft.reportBudget()
        PublicAddressStage(draft).advise()
    }
}

extension Topology {
    /// All that the servers' files are made of besides the manifest and who is where.
    /// - Parameter exposures: those that stay.
    mutating func remember(_ observed: Observed, exposures: [ContainerAddress: Exposure]) {
        self.exposures = exposures
        majorVersion = MajorVersion.running(observed)
        isStandbySite = desired.isStandbySite && observed.isStandby
        let nodes = observed.nodes.compactMapValues(\.value)
        withLogging = Set(nodes.filter { $0.value.hasLogging == true }.keys)
        withStartInterval = Set(nodes.filter { $0.value.knowsStartInterval }.keys)
        namedDatabases = nodes.mapValues(PoolerRoute.namedDatabases).filter { !$0.value.isEmpty }
        poolModes = nodes.compactMapValues(\.poolMode)
        kept = FixedAtCreation.all(self, observed)
        hasUnfencedMember = members.contains {
            observed.container($0.address)?.mounts.hasFence == false
        }
        omitsMemberSysctls =
            members.count == 1
            && observed.container(members[0].address).map { ($0.options?.sysctls ?? [:]).isEmpty }
                == true
        memberParameters = MemberParameters.all(self, observed)
        encryption = Encryption(desired, observed)
    }

    /// As a plan has it that changes nothing of what is there.
    package init(placing desired: Desired, asSeenIn observed: Observed) {
        self = Placement(desired, observed).topology
        remember(observed, exposures: Exposures.find(self, observed))
    }
}
