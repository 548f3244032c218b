/// What the controller does about certificates that are due.
///
/// A renewal is a plan of its own, and `Hearing` is not asked: expired certificates stop all writes, so no doubt,
/// blocker or pending change may delay it. Only the policy decides.
struct Renewal {
    /// A server's certificate that expires first.
    private struct Expiry {
        var node: NodeName
        var certificate: HeldCertificates.Own
        /// The time on that server.
        var now: Int64

        func isOver(_ share: Int64, of whole: Int64) -> Bool {
            certificate.isOver(share, of: whole, at: now)
        }
    }

    private let look: Look
    private let terms: Policy.Terms
    private let isWindowOpen: Bool
    /// The earliest first.
    private let expiries: [Expiry]

    init(_ look: Look, _ terms: Policy.Terms, isWindowOpen: Bool) {
        (self.look, self.terms, self.isWindowOpen) = (look, terms, isWindowOpen)
        expiries = look.reached.compactMap { name -> Expiry? in
            guard let node = look.observed.nodes[name]?.value, let now = node.clock,
                let first = node.certificates?.own.values.min(by: { $0.ends < $1.ends })
            else { return nil }
            return Expiry(node: name, certificate: first, now: now)
        }
        .sorted { ($0.certificate.ends, $0.node) < ($1.certificate.ends, $1.node) }
    }

    private var due: [Expiry] { expiries.filter { $0.isOver(2, of: 3) } }

    /// A window delays a renewal only until nine tenths of the lifetime are over.
    private var waitsForWindow: Bool {
        terms.needsOfRenewal.contains(.window) && !isWindowOpen
            && !expiries.contains { $0.isOver(9, of: 10) }
    }

    private func plan(by session: PlanningSession) -> Look? {
        plan(by: session, for: .certificatesRenewed())
    }

    private func plan(by session: PlanningSession, for goal: Goal) -> Look? {
        try? session.aiming(at: goal, options: PlanOptions()).plan(for: look)
    }

    /// What is renewed now; `nil`: nothing.
    /// - Parameter session: one with the CA's secret; `nil`: the controller does not have it.
    /// - Parameter node: the one server to renew; `nil`: all.
    func ruling(_ session: PlanningSession?, only node: NodeName? = nil) -> Ruling? {
        let goal = Goal.certificatesRenewed(only: node)
        guard !expiries.isEmpty, terms.renewalObstacle == nil, !waitsForWindow,
            let part = session.flatMap({ plan(by: $0, for: goal) }), !part.plan.steps.isEmpty
        else { return nil }
        // Another certificate may fall due before the lock is taken. This goal plans nothing but renewals.
        return Ruling(
            state: .applying, sentence: "Its certificates are being renewed.", part: part,
            goal: goal, agreement: .unattended)
    }

    /// One renewal for each server. A failed step ends its run, so these follow a failed renewal: one broken
    /// server must not let the certificates of the others expire.
    func rulingsByServer(_ session: PlanningSession) -> [Ruling] {
        let rulings = expiries.compactMap { ruling(session, only: $0.node) }
        return rulings.count > 1 ? rulings : []
    }

    /// Names the certificate that expires first, and why it was not renewed; `nil`: none is due.
    /// - Parameter failure: why this round's renewal failed.
    func warning(_ session: PlanningSession?, failure: String?) -> String? {
        guard let first = due.first else { return nil }
        let ends = first.certificate.ends
        return "The certificate of \(first.node) \(first.now < ends ? "expires" : "expired") at"
            + " \(Moments.text(of: ends)). \(reason(session, failure))"
    }

    private func reason(_ session: PlanningSession?, _ failure: String?) -> String {
        func refusal(_ cause: String) -> String {
            "This controller does not renew it, because \(cause). Run matriarch renew before writes fail."
        }
        if let obstacle = terms.renewalObstacle { return refusal(obstacle) }
        guard !look.topology.desired.secretsOfAuthority.isEmpty else {
            return refusal("the manifest has no tls")
        }
        guard let plan = session.flatMap(plan)?.plan else {
            return refusal("the CA's secret is missing or unusable")
        }
        if let failure { return "The renewal failed and will be retried: \(failure)" }
        if waitsForWindow {
            return "It will be renewed in the next maintenance window, or when 90% of its"
                + " lifetime has passed."
        }
        for case .advice(_, let text) in plan.notes where plan.steps.isEmpty {
            return "The renewal is blocked: \(text)."
        }
        return "It will be renewed in the next round."
    }

    /// How soon the next round is needed, as a short lifetime can fall between two regular rounds.
    var delay: Duration? {
        guard terms.renewalObstacle == nil else { return nil }
        let seconds = expiries.compactMap { expiry -> Int64? in
            let left = expiry.certificate.ends.distance(since: expiry.now)
            guard (1...366 * 86_400).contains(left) else { return nil }
            return expiry.isOver(2, of: 3) ? left / 8 : left - expiry.certificate.life / 3
        }
        return seconds.min().map { .seconds(max(5, $0)) }
    }
}

extension Policy.Terms {
    /// Why these terms never let certificates be renewed unattended, as a clause; `nil`: they do.
    var renewalObstacle: String? {
        guard answers != nil else { return "it does not apply changes to this cluster" }
        return needsOfRenewal.contains(.approval) ? "repairs need an approval" : nil
    }
}
