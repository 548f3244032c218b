/// Renews the certificates that are due, keeping their current CA, names and lifetime.
///
/// No other part of the manifest is applied, so neither a pending change nor a blocker delays the renewal.
struct RenewalStage: Stage {
    let draft: Draft

    func plan() { plan(only: nil) }

    /// - Parameter only: the single server whose certificates are renewed, or `nil` for all servers.
    func plan(only: NodeName?) {
        guard situation.desired.tls != nil else { return }
        let survey = CertificateSurvey(situation)
        let leader = situation.health.leader.flatMap { situation.live[$0]?.node }
        var last: [StepID] = []
        for name in situation.desired.nodes.map(\.name).puttingLast({ $0 == leader })
        where only == nil || name == only {
            guard let shown = situation.node(name), let fault = fault(name, shown, survey) else {
                continue
            }
            guard let terms = survey.current(on: name) else {
                draft.advise(
                    code: .certificateCAMismatch,
                    "the certificate of \(name) cannot be renewed, because it was not signed by the"
                        + " manifest's CA. Check the secret that tls.ca uses")
                continue
            }
            if let problem = survey.clockProblem(on: name, lifetime: terms.lifetime) {
                draft.advise(
                    code: .certificateClockSkew,
                    problem + ", so its certificate will not be renewed. \(TLS.setClock)")
                continue
            }
            if let end = situation.topology.encryption.ends[name], let now = shown.clock,
                end.distance(since: now) < terms.lifetime.wholeSeconds
            {
                draft.advise(
                    code: .caExpiring,
                    "the certificate of \(name) cannot be renewed, because the CA certificate expires"
                        + " at \(Moments.text(of: end)). Renew the CA certificate or shorten"
                        + " tls.lifetime, then apply")
                continue
            }
            last = [renew(name, terms, because: fault, after: last)]
        }
    }

    private func fault(
        _ name: NodeName, _ shown: ObservedNode, _ survey: CertificateSurvey
    ) -> CertificateFault? {
        let dated = CertificateFault(byDatesOn: shown)
        if let dated, dated.stopsMembers { return dated }
        if !situation.options.ignoresDueCertificates,
            let due = survey.due(on: name).map(CertificateFault.due) ?? dated
        {
            return due
        }
        return shown.hasUnloadedCertificates ? .notLoaded : nil
    }

    private func renew(
        _ node: NodeName, _ terms: CertificateTerms, because fault: CertificateFault,
        after: [StepID]
    ) -> StepID {
        let members = situation.live.values.filter { member in
            let container = situation.container(of: member.name)
            return member.node == node && container?.hasCertificates == true
                && container?.state == .running
        }
        let proxies = situation.desired.nodes.map(\.name).filter {
            situation.node($0)?.container(HAProxy.service)?.state == .running
        }
        let task = GiveCertificates(
            verb: .issue, node: node, authority: situation.topology.encryption.authority,
            terms: terms, members: members.map(\.name).sorted(), proxies: proxies, isRenewal: true)
        return draft.add(
            "\(task.verb.rawValue):\(node)", .task(task), because: [.broken(fault.text(on: node))],
            after: after, done: .commandSucceeded, limit: GiveCertificates.limit)
    }

    /// Blocks the start of containers on servers whose certificates the other members would reject.
    func requireValidCertificates(for starts: GoalPolicy.Starts) {
        guard let tls = situation.desired.tls, case let nodes = starts.nodes(of: situation.desired),
            !nodes.isEmpty
        else { return }
        // A plan that is blocked for another reason has no steps, but the certificates may be the cause.
        let targets = draft.steps.compactMap { $0.action.traits(in: draft.topology).target?.node }
        let affected = draft.blockers.isEmpty ? nodes.filter(targets.contains) : nodes
        let survey = CertificateSurvey(situation)
        for name in affected.sorted() {
            guard let shown = situation.node(name), let fault = CertificateFault(byDatesOn: shown),
                fault.stopsMembers
            else { continue }
            let renew =
                "Provide the secret \(tls.keySecret) of the CA that signed the certificate, and"
                + " run this command again to renew the certificate. If that secret is"
                + " lost, rotate the CA as described in docs/operate/tls.md."
            draft.block(
                code: .certificateBlocksStart, name, seen: fault.text(on: name).description,
                expected: "a valid certificate before the server's containers start",
                remedy: survey.clockProblem(on: name).map { "\(TLS.setClock), because \($0)." }
                    ?? renew)
            draft.leaveOutAllSteps()
        }
    }
}

extension Look {
    /// Whether any container has certificates, whatever the manifest says.
    package var hasCertificatesInUse: Bool {
        observed.nodes.values.contains {
            $0.value?.containers.contains(where: \.hasCertificates) == true
        }
    }

    /// Why certificates were not renewed, or could not be renewed once they are due. One sentence each.
    /// - Parameter countingDue: whether a certificate that is still waiting for its renewal is a problem.
    package func renewalProblems(countingDue: Bool) -> [String] {
        var problems = unseen.map {
            "\($0) could not be checked, so its certificate was not renewed; see matriarch status"
        }
        let obstacles: [ProblemCode?] = [
            .certificateCAMismatch, .certificateClockSkew, .caExpiring,
        ]
        for case .advice(let code, let text) in plan.notes where obstacles.contains(code) {
            problems.append(text.description)
        }
        if countingDue {
            problems += plan.steps.flatMap(\.causes).map { "\($0), and its renewal failed" }
        }
        // A wrong secret is reported now, not only when the first certificate is due.
        if problems.isEmpty, !observed.trusts(topology.encryption.authority) {
            problems.append(
                "no server trusts the manifest's CA, so no certificate can be renewed. Check the"
                    + " CA's secret. If TLS or the CA is new in the manifest, run matriarch apply")
        }
        return problems
    }
}

extension TLS {
    static let setClock = "Correct the clock (timedatectl set-ntp true)"
}
