extension ClusterStatus {
    package func text(_ style: Style) -> String {
        var lines = [style.paint(headline.safeForTerminal, verdict.paint)]
        // The first is in the headline.
        lines += verdict.causes.dropFirst().map { cause in
            "  " + style.paint(cause.code.labeling(cause.text).safeForTerminal, cause.level.paint)
        }
        lines.append("")
        if !members.isEmpty { lines += table(style) + [""] }
        let facts = facts
        lines += facts.enumerated().map { index, fact in
            let isRepeated = index > 0 && facts[index - 1].0 == fact.0
            return (isRepeated ? "" : fact.0).padded(to: 12) + fact.1.safeForTerminal
        }
        if hasProblemCodes { lines += ["", style.paint(ProblemCode.hint, .dim)] }
        return lines.map { $0 + "\n" }.joined()
    }

    /// What is said besides the members, and of what.
    var facts: [(String, String)] {
        let isAsked = !look.topology.desired.hasClosedEtcd
        var facts = [
            ("etcd", isAsked ? etcd.words : "not checked, because it requires authentication")
        ]
        if let postgres, postgres.made != nil || postgres.isOver {
            facts.append(("postgres", postgres.advice(for: look.topology.desired.postgres)))
        }
        if let outdated = health.leading?.activity?.outdated, !outdated.isEmpty {
            let names = outdated.map { "\($0.name) \($0.old) → \($0.new) in \($0.database)" }
            facts.append(
                ("outdated", "\(names.abridged); see matriarch explain extensions-outdated"))
        }
        facts += waysIn.map { ($0.service, $0.words) }
        facts += look.topology.desired.components.all.compactMap { part in
            part.fact(look).map { (part.service.rawValue, $0) }
        }
        if let services { facts.append(("services", services)) }
        facts += backups?.facts.map { ("backups", $0) } ?? []
        if !look.topology.desired.hasBackups, !look.plan.isAbsent {
            facts.append(("backups", "none in the manifest; see docs/operate/backups.md"))
        }
        if let test = observed.lastFailoverTest { facts.append(("failover", test.text)) }
        if let test = observed.unfinishedFailoverTest {
            facts.append(
                ("failover", "the test of \(test.startedAt) is still running, or was interrupted"))
        }
        facts += look.copies.map {
            ("copies", "\($0.words); to remove it: matriarch restore --remove \($0.name)")
        }
        facts += plan.notInForce.map { ("drift", $0.line) }
        if let last { facts.append(("last change", words(of: last))) }
        facts += next.map { ("next", $0) }
        return facts
    }

    /// For a list of clusters.
    package func line(_ style: Style) -> String {
        style.paint(headline.safeForTerminal, verdict.paint) + "\n"
    }

    static let heads = ["member", "node", "role", "state", "lag", "image", ""]

    var rows: [[String]] {
        members.map { member in
            [
                member.name.rawValue, member.node.rawValue, member.role, member.state,
                member.role.hasSuffix("leader") ? "–" : member.lag?.rounded ?? "?",
                // A digest after the tag would push the remarks out of view.
                member.image.replacing(/(:[^@]+)@sha256:.*/) { $0.1 },
                member.remark.map(withoutRepetition) ?? "",
            ].map(\.safeForTerminal)
        }
    }

    /// The concerns are listed above the table, so a remark does not spell one out again.
    private func withoutRepetition(_ remark: String) -> String {
        // A few words are more useful than a reference.
        guard remark.count > 24 else { return remark }
        let isListed = verdict.causes.contains { $0.text.holds(remark.withoutFinalPeriod) }
        return isListed
            ? "see above" : verdict.causes.reduce(remark) { $1.omittingDetail(from: $0) }
    }

    /// Whether a concern, or the blocker that `next` names, has a code to look up.
    var hasProblemCodes: Bool {
        verdict.causes.contains { $0.code != nil } || plan.blockers.first?.code != nil
    }

    private func table(_ style: Style) -> [String] {
        style.table(Self.heads, rows) { members[$0].isSound ? nil : .yellow }
    }

    private func words(of entry: ApplyHistory.Entry) -> String {
        let record = entry.record
        let ago = Moments.seconds(of: record.startedAt).flatMap { then in
            now.map { "\(Duration.seconds(max($0 - then, 0)).inWords) ago" }
        }
        let commit = record.author.commit.map { ", commit \($0.prefix(12))" } ?? ""
        let steps = plural(record.stepCount, "step")
        let end: String =
            if let ending = record.ending {
                "\(steps), \(ending.outcome)"
            } else {
                entry.isRunning ? "\(steps), running" : "\(steps), did not finish"
            }
        return "\(ago ?? record.startedAt) by \(record.author.who)\(commit): \(end)"
    }
}

extension Concern.Level {
    var paint: Style.Paint { self == .critical ? .boldRed : .yellow }
}

extension ClusterVerdict {
    var paint: Style.Paint { level?.paint ?? (health == .absent ? .bold : .green) }
}
