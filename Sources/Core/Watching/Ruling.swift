/// What `watch` does about one plan at one moment. It is decided here, and nowhere else.
struct Ruling: Sendable {
    enum State: String, CaseIterable, Sendable {
        case matches, differs, blocked, approval, window, held, busy, applying, failed, unknown
    }

    var state: State
    var sentence: String
    /// What is applied now: the plan, or a part of it.
    var part: Look?
    /// What makes that part.
    var goal = Goal.manifest
    var options = PlanOptions()
    /// By which it goes ahead.
    var grant: Grant?
    var agreement = ApplyRequest.Agreement.answered
}

/// An approval whose plan was begun. What is left of that plan needs no other one.
struct Grant: Equatable, Sendable, Codable {
    var who: String
    var time: Int64
    var manifest: String
    var deeds: Set<String>
    var digests: Set<String>
}

/// All that a ruling rests on.
struct Hearing {
    let look: Look
    let order: Watcher.Order
    let notes: Watcher.Notes
    /// The latest first, with those of this process.
    let applies: [ApplyHistory.Entry]
    let now: Int64
    /// It is, and stays so for a while.
    let isOpen: Bool
    /// A moment on a clock in the policy's time zone.
    let local: (Int64) -> Int64
    /// Why changes wait for the cluster that the policy puts first, as a clause.
    var hold: String?
    /// Another plan for what was seen.
    let replanned: (Goal, PlanOptions) -> Look?

    private var plan: Plan { look.plan }
    private var terms: Policy.Terms { order.policy.terms(of: look.topology.desired) }

    var ruling: Ruling {
        if let running = applies.first(where: \.isRunning) {
            return Ruling(
                state: .busy, sentence: "An apply by \(running.record.author.who) is in progress.")
        }
        if plan.isEmpty, let note = plan.notInForce.first {
            return Ruling(
                state: .differs, sentence: "No step can correct this difference: \(note.line).")
        }
        if plan.isEmpty {
            return look.unseen.isEmpty
                ? Ruling(
                    state: .matches,
                    sentence: "Nothing to apply." + (order.handicap.map { " \($0)" } ?? ""))
                : Ruling(state: .unknown, sentence: "Nothing to apply on the servers that answer.")
        }
        if let blocker = plan.blockers.first {
            let ruling = Ruling(
                state: .blocked,
                sentence:
                    "Its plan is blocked. \(blocker.object): \(blocker.seen). \(blocker.remedy)")
            guard plan.blockers.allSatisfy(\.isOfSafeguard), terms.answers != nil,
                !plan.isWithoutSecrets,
                doubt?.holdsRepairs != true
            else { return ruling }
            let repairing = addingAllowedPart(to: ruling, onlyRepairs: true)
            return repairing.part.map { isRepeated($0, since: 0) } == true ? ruling : repairing
        }
        guard terms.answers != nil, !plan.isWithoutSecrets else {
            return Ruling(
                state: .differs,
                sentence:
                    "\(subject) not applied. \(order.handicap ?? "This controller is read-only.")")
        }
        var ruling = weigh(doubt)
        if let part = ruling.part, !part.plan.steps.allSatisfy(\.isRenewal),
            isRepeated(part, since: ruling.grant?.time ?? 0)
        {
            ruling = weigh(
                Doubt(
                    text: "the same steps were already applied twice and are needed again",
                    holdsRepairs: true))
        }
        return ruling
    }

    /// Names what differs, without values or evidence, which can change in every round.
    private var subject: String {
        let differences = plan.steps.flatMap { step -> [String] in
            let words = step.action.traits(in: look.topology).words
            guard words.mark != nil else { return [] }
            let fields = step.causes.compactMap { cause -> String? in
                guard case .field(let name, _, _, _) = cause else { return nil }
                return name.hasPrefix("\(words.object).") ? name : "\(words.object): \(name)"
            }
            return fields.isEmpty ? [words.phrase] : fields
        }.withoutDuplicates
        let listed = differences.isEmpty ? "" : " (\(differences.abridged.safeForTerminal))"
        return "Its plan of \(plural(plan.steps.count, "step"))\(listed) is"
    }

    private func weigh(_ doubt: Doubt?) -> Ruling {
        let (terms, isOpen) = (terms, isOpen)
        let asking = plan.steps.filter { terms.needs(of: $0).contains(.approval) }
        let isAsking = doubt != nil || !asking.isEmpty
        let grant = isAsking ? approved ?? (doubt == nil ? continued : nil) : nil
        let isWaiting = !isOpen && plan.steps.contains { terms.needs(of: $0).contains(.window) }
        let restriction = terms.restriction.map { " \($0)" } ?? ""
        let ruling: Ruling
        if let handicap = order.handicap {
            ruling = Ruling(state: .differs, sentence: "\(subject) not applied. \(handicap)")
        } else if let hold, plan.steps.contains(where: { Policy.Kind.all(of: $0) != [.repair] }) {
            ruling = Ruling(state: .held, sentence: "\(subject) held, because \(hold).")
        } else if isAsking, grant == nil {
            let cause = doubt.map { ", because \($0.text)" } ?? ""
            ruling = Ruling(
                state: .approval,
                sentence: "\(subject) waiting for approval\(cause).\(restriction) "
                    + (signed.contains(where: isWithdrawn)
                        ? "An earlier approval is no longer valid. " : "")
                    + Approval.words(for: look, manifest: order.manifest))
        } else if isWaiting {
            let approver = grant.map { "approved by \($0.who), and " } ?? ""
            ruling = Ruling(
                state: .window,
                sentence:
                    "\(subject) \(approver)waiting for a maintenance window"
                    + " (\(order.policy.timeZone)): \(terms.windows.words).\(expiry(of: grant))\(restriction)"
            )
        } else {
            return Ruling(
                state: .applying, sentence: "\(subject) being applied.", part: look, grant: grant)
        }
        guard doubt?.holdsRepairs != true else { return ruling }
        // A plan that is to be approved stays whole: what is left of it would have another id.
        return addingAllowedPart(
            to: ruling, onlyRepairs: isAsking || order.handicap != nil || hold != nil)
    }

    /// Adds the steps that the policy lets run now, although the whole plan has to wait.
    private func addingAllowedPart(to ruling: Ruling, onlyRepairs: Bool) -> Ruling {
        let (terms, isOpen) = (terms, isOpen)
        var ruling = ruling
        ruling.options.leavesOut = { step in
            onlyRepairs && Policy.Kind.all(of: step) != [.repair]
                || !terms.needs(of: step).isSubset(of: isOpen ? [.window] : [])
        }
        for goal in [revival, .manifest].compactMap(\.self) {
            guard let part = replanned(goal, ruling.options), !part.plan.steps.isEmpty,
                part.plan.blockers.isEmpty
            else { continue }
            (ruling.part, ruling.goal) = (part, goal)
            break
        }
        return ruling
    }

    /// What has stopped starts as it is. In the plan it may come after files or an image that have to wait.
    private var revival: Goal? {
        let stopped = plan.steps.compactMap { step -> Goal.Restart? in
            switch step.action {
            case .container(.start, let address, _), .container(.recreate, let address, _):
                let container = look.observed.container(address)
                guard container?.state == .exited, let since = container?.startedAt else {
                    return nil
                }
                return .container(address, since: since)
            default: return nil
            }
        }
        return stopped.isEmpty ? nil : .restarted(stopped)
    }

    // MARK: - Approvals

    /// The approvals of exactly this plan, including those that no longer count.
    var signed: [Approval] {
        let own = (order.approvals ?? []).filter { $0.cluster == plan.cluster }
        guard !own.isEmpty else { return [] }
        let seal = look.seal(manifest: order.manifest)
        return own.filter { $0.plan == seal }
    }

    /// A warning if the approval will have expired when the next window opens.
    private func expiry(of grant: Grant?) -> String {
        guard let grant, case let end = local(grant.time + Approval.life),
            terms.windows.nextOpening(from: local(now)) ?? .max > end
        else { return "" }
        return " The approval expires on \(Windows.text(of: end)), before the next window opens."
    }

    private func isWithdrawn(_ approval: Approval) -> Bool {
        notes.approvals?.isCancelled(approval) == true
    }

    private var approved: Grant? {
        let approval = signed.filter { $0.counts(at: now) && !isWithdrawn($0) }
            .max { $0.time < $1.time }
        guard let approval, !isRepeated(look, since: approval.time) else { return nil }
        // What was left of its plan had another id.
        let isUsed = applies.flatMap(\.versions).contains {
            $0.isCompleted && $0.began >= approval.time
                && ($0.isApproved || approval.plan.hasPrefix($0.plan))
        }
        guard !isUsed else { return nil }
        return Grant(
            who: approval.who, time: approval.time, manifest: order.manifest,
            deeds: Set(look.deeds.values),
            digests: look.digests)
    }

    private var continued: Grant? {
        guard let grant = notes.grant, grant.manifest == order.manifest,
            now - grant.time < Approval.life,
            look.digests.isSubset(of: grant.digests)
        else { return nil }
        let deeds = look.deeds
        let isCovered = plan.steps.allSatisfy {
            !terms.needs(of: $0).contains(.approval) || grant.deeds.contains(deeds[$0.id] ?? "")
        }
        return isCovered ? grant : nil
    }

    // MARK: - What is for a person, whatever the policy says

    struct Doubt: Equatable, Sendable, Codable {
        var text: String
        var holdsRepairs: Bool
    }

    private var doubt: Doubt? {
        if plan.isAbsent {
            return Doubt(text: "the cluster does not exist on its servers", holdsRepairs: true)
        }
        return doubtInHistory
    }

    /// The doubt after a person's apply. The notes keep it once renewals have pushed that apply out of the history.
    var doubtInHistory: Doubt? {
        // One server's word may hold it up, and sets nothing going (S14).
        for entry in applies
        where entry.record.author.actor != .controller(approvedBy: nil)
            && entry.record.began > notes.settledAt
        {
            if entry.record.isApproved {
                // An approval is a person's word, too, and ends the doubt.
                if isAgreed(entry, on: \.isApproved) { return nil }
            } else if isAgreed(entry, on: { $0 == entry.record }) {
                return doubt(after: entry.record)
            } else if entry.record.began <= now,
                let doubt = entry.versions.compactMap(doubt(after:)).first
            {
                return doubt
            }
        }
        return notes.doubt
    }

    /// Up to when the applies are over and done with, where the plan is empty now.
    var settledAt: Int64 {
        applies.map { min($0.record.began, isAgreed($0) { _ in true } ? now : now - 3600) }
            .reduce(notes.settledAt, max)
    }

    /// By most servers that could be acted on. Its own applies need none.
    private func isAgreed(_ entry: ApplyHistory.Entry, on fact: (ApplyRecord) -> Bool) -> Bool {
        entry.told.isEmpty
            || look.reached.count { entry.told[$0].map(fact) == true } * 2 > look.reached.count
    }

    private func doubt(after last: ApplyRecord) -> Doubt? {
        let kinds = Set((last.ending?.steps ?? []).map(\.kind))
        let rows = [
            (!last.isCompleted, "did not finish an apply", true),
            (kinds.contains(.stop) && !kinds.contains(.start), "has stopped containers", true),
            (
                last.author.manifestDigest != order.manifest && last.began > notes.editedAt,
                "has applied another manifest since this one was edited", false
            ),
        ]
        return rows.first { $0.0 }.map {
            Doubt(text: "\(last.author.who) \($0.1)", holdsRepairs: $0.2)
        }
    }

    /// A fault of the comparison, or of the cluster, would be repeated every few minutes.
    private func isRepeated(_ look: Look, since approval: Int64) -> Bool {
        let isRepair = look.plan.steps.allSatisfy { Policy.Kind.all(of: $0) == [.repair] }
        let since = max(approval, now - (isRepair ? 1 : 7) * 86_400)
        let plan = ReviewedPlan(look.plan, in: look.topology).identity
        let tries = applies.count { entry in
            entry.versions.contains {
                $0.plan == plan && $0.author.manifestDigest == order.manifest && $0.began >= since
                    && $0.ending != nil && $0.ending?.outcome != "interrupted"
            }
        }
        return tries >= 2
    }
}

extension ApplyHistory.Entry {
    fileprivate var versions: [ApplyRecord] { [record] + nodes.compactMap { told[$0] } }
}

extension ApplyRecord {
    var began: Int64 { Moments.seconds(of: startedAt) ?? 0 }
    fileprivate var isApproved: Bool { approvedBy != nil }
    fileprivate var isCompleted: Bool { ending?.outcome == RunOutcome.completed.key }
}
