/// Certificates, and the way of a running cluster to them (`docs/decisions/0023`).
struct CertificateStage: Stage {
    let draft: Draft
    let survey: CertificateSurvey

    init(draft: Draft) { (self.draft, survey) = (draft, CertificateSurvey(draft.situation)) }

    var encryption: Encryption { situation.topology.encryption }

    /// Servers that were seen, the leader's last.
    var servers: [(name: NodeName, shown: ObservedNode)] {
        let last = situation.health.leader.flatMap { situation.live[$0]?.node }
        let used = situation.topology.nodesWithContainers
        return situation.desired.nodes.map(\.name).filter(used.contains)
            .compactMap { name in situation.node(name).map { (name, $0) } }
            .puttingLast { $0.name == last }
    }

    func fault(_ name: NodeName, _ shown: ObservedNode) -> CertificateFault? {
        let fault = CertificateFault(on: name, shown, situation.topology)
        switch fault {
        case .due?, nil:
            guard !situation.options.ignoresDueCertificates else { return nil }
            return fault ?? survey.due(on: name).map(CertificateFault.due)
        default: return fault
        }
    }

    var isChanging: Bool { encryption.isChanging }

    /// Some container relies on the certificates that are there.
    var isInUse: Bool { situation.present.contains { $1.hasCertificates } }

    /// Where members refuse each other for their certificates.
    var stopped: [NodeName] {
        servers.filter { name, shown in
            shown.containers.contains(where: \.hasCertificates)
                && fault(name, shown)?.stopsMembers == true
        }.map(\.name)
    }

    /// Before any container is made or changed.
    func begin() {
        guard situation.desired.tls != nil else { return refuseWayBack() }
        guard isAllowed() else { return }
        let stopped = stopped
        let base = draft.prepared
        var last: [StepID] = []
        for (name, shown) in servers {
            var (fault, causes) = (fault(name, shown), causesToTrust(name, shown))
            // All have to trust the new authority before the first one shows a certificate of it.
            if isChanging, isInUse, stopped.isEmpty { fault = nil }
            if let found = fault, !isClockRight(on: name, for: found) { fault = nil }
            if let fault { causes.insert(.broken(fault.text(on: name)), at: 0) }
            guard !causes.isEmpty else { continue }
            // Patroni reads authorities only with a new certificate of its own.
            let isIssuing = fault != nil || encryption.endsFormer && hasFormer
            let step = give(isIssuing ? .issue : .trust, to: name, causes, after: base + last)
            draft.prepared.append(step)
            if shown.containers.contains(where: \.hasCertificates) { last = [step] }
        }
        let isLate =
            !isChanging && !situation.options.ignoresDueCertificates
            && servers.contains {
                CertificateFault(byDatesOn: $1)?.isLate(at: $1.clock) == true
                    && survey.clockProblem(on: $0) == nil
            }
        // Nothing else may be in its way then.
        guard !stopped.isEmpty || isLate else { return }
        draft.isOnlyPrepared = true
        draft.advise(
            code: .certificateRenewalOnly,
            (stopped.isEmpty
                ? "certificates are about to expire"
                : "the members' state cannot be checked without valid certificates")
                + ". This plan only issues new certificates. After applying it, run plan again")
    }

    /// Once the members are as declared.
    func closePlainWays() {
        let plain = encryption.plainMembers
        guard !plain.isEmpty, plain.isSubset(of: draft.recreated.union(draft.removed)) else {
            return
        }
        let after = draft.beforeNextMember + draft.reloads
        draft.lastTakenDown =
            after
            + servers.filter { encryption.lenient.contains($0.name) }.map { name, _ in
                give(
                    .checkMembers, to: name,
                    [.topology("at this point in the plan, every member has its certificate")],
                    after: after)
            }
        EtcdStage(draft).refusePlainClients()
    }

    /// Once all containers are as declared.
    func end() {
        guard situation.desired.tls != nil, draft.blockers.isEmpty else { return }
        warnAboutUndeclaredNames()
        guard isChanging, isInUse else { return tellOfFormer() }
        // Nothing is reloaded then, so HAProxy would refuse the members.
        guard !situation.health.isFailsafeActive else {
            return draft.wait(
                for: TLS.service,
                "certificates from the new CA will be issued once etcd is available again")
        }
        var last = draft.beforeNextMember + draft.reloads + draft.services
        for (name, shown) in servers {
            guard let fault = fault(name, shown) else { continue }
            last = [give(.issue, to: name, [.topology(fault.text(on: name))], after: last)]
        }
        draft.advise(
            code: .caRotation,
            "the manifest's CA differs from the CA that the servers use. If that is"
                + " unintended, correct the secret that tls.ca uses. Otherwise, applications that"
                + " verify the certificate must trust the new CA first. To print both CA certificates,"
                + " run matriarch ca --declared")
    }

    private func causesToTrust(_ name: NodeName, _ shown: ObservedNode) -> [Cause] {
        let trusted = shown.certificates?.trusted ?? [:]
        let wanted = encryption.signers[name] ?? []
        let files = situation.topology.certificateFiles(on: name).filter {
            !$0.hasKey && ($0 != .ofMembers || !encryption.lenient.contains(name))
        }
        let signers = shown.certificates?.signers ?? []
        guard !signers.isEmpty else { return [.missing("\(name) does not trust any CA yet")] }
        if Set(signers) != Set(wanted) {
            let text = encryption.endsFormer ? "only the new CA" : "the new CA as well"
            return [.topology("\(name) must trust \(text)")]
        }
        if shown.certificates?.authorityEnds != encryption.ends[name] {
            return [.topology("the CA's certificate has changed")]
        }
        let wrong = files.first { !Set(trusted[$0.path] ?? []).isSuperset(of: wanted) }
        return wrong.map { [.missing("the CA certificate is missing from \($0.path) on \(name)")] }
            ?? []
    }

    private func give(
        _ verb: GiveCertificates.Verb, to node: NodeName, _ causes: [Cause], after: [StepID]
    ) -> StepID {
        let members = situation.live.values.filter { member in
            member.node == node && situation.container(of: member.name)?.hasCertificates == true
        }
        let proxies = (situation.desired.haproxy?.nodes ?? []).filter { situation.node($0) != nil }
        let isFirst = verb == .issue && situation.node(node)?.certificates == nil
        let terms = verb == .issue ? survey.declared(on: node) : nil
        var causes = causes
        if let terms, case let names = survey.removedNames(on: node, by: terms), !names.isEmpty {
            let removal = CertificateFault.removal(of: names, on: node)
            if !causes.contains(.broken(removal)) { causes.append(.topology(removal)) }
        }
        let task = GiveCertificates(
            verb: verb, node: node, authority: encryption.authority, terms: terms, isFirst: isFirst,
            members: verb == .issue ? members.map(\.name).sorted() : [], proxies: proxies,
            isRenewal: verb == .issue && isRenewal(on: node))
        // One step asks for all.
        let asks =
            (isChanging || encryption.endsFormer && hasFormer)
            && !draft.steps.contains { $0.hazards.contains(.authority) }
        return draft.add(
            "\(verb.rawValue):\(node)", .task(task),
            because: isFirst ? [.missing("\(node) has no certificates yet")] : causes, after: after,
            done: .commandSucceeded, limit: GiveCertificates.limit,
            hazards: asks ? [.authority] : [])
    }

    /// Whether new certificates would differ from the server's current ones only in their keys and dates.
    private func isRenewal(on name: NodeName) -> Bool {
        guard let shown = situation.node(name), let authority = encryption.authority,
            causesToTrust(name, shown).isEmpty
        else { return false }
        let names = survey.declared(on: name).names
        return situation.topology.certificateFiles(on: name).filter(\.hasKey).allSatisfy { file in
            guard let own = shown.certificates?.own[file.path] else { return false }
            let has = Set(own.names.map(\.asCertificateName))
            let required = situation.topology.certificateNames(in: file, on: name, among: names)
            return own.signer == authority
                && own.life == situation.desired.tls?.lifetime.wholeSeconds
                && has.isSuperset(of: required.map(\.asCertificateName))
                && has.isSubset(of: names.map(\.asCertificateName))
        }
    }

    private var hasFormer: Bool { servers.contains { $1.certificates?.signers.count ?? 0 > 1 } }

    /// Warns about names that are no longer in the manifest and that a later plan will drop from the certificates.
    private func warnAboutUndeclaredNames() {
        let issued = draft.steps.compactMap { $0.action.task as? GiveCertificates }
            .filter { $0.terms != nil }.map(\.node)
        let names = Set(
            servers.map(\.name).filter { !issued.contains($0) }
                .flatMap { survey.removedNames(on: $0, by: survey.declared(on: $0)) })
        guard !names.isEmpty else { return }
        draft.advise(
            code: .certificateNameUndeclared,
            "the certificates are still valid for"
                + " \(names.sorted().joined(separator: ", ")), which the manifest does not list."
                + " Future certificates will omit any unlisted name. If clients connect with"
                + " such a name, add it to tls.names")
    }

    private func tellOfFormer() {
        guard hasFormer, !encryption.endsFormer else { return }
        draft.advise(
            code: .caPreviousTrusted,
            "certificates from a previous CA are still trusted. To stop trusting them,"
                + " apply with --accept authority, which recreates the etcd members one at a time")
    }
}

extension TLS {
    package static func plan(_ draft: Draft, at moment: PlanMoment) {
        let stage = CertificateStage(draft)
        switch moment {
        case .beforeContainers: stage.begin()
        case .afterMembers: stage.closePlainWays()
        case .last: stage.end()
        }
    }
}
