/// A plan as text, Markdown and HTML tell it. All of them are made from its JSON, so that a saved plan
/// says what was shown.
package struct PlanReport: Sendable {
    struct Step: Sendable {
        let json: JSONValue
        var id: StepID { StepID(json.text("id")) }
        var causes: [JSONValue] { json.items("causes") }
        var after: [StepID] { json.texts("after").map(StepID.init) }
        var disruption: Disruption { Disruption(rawValue: json.text("disruption")) ?? .none }
        var hazards: Set<Hazard> { Set(json.texts("hazards").compactMap(Hazard.init)) }
        var impacts: [Impact] { json.items("impacts").map(Impact.init) }
        var isSwitchover: Bool { json["action"]?["verb"] == .string("switchover") }
        /// The disruption in words; empty for none.
        var cost: String {
            disruption == .replicaRestart && json["action"]?["verb"] == .string("remove")
                ? "fewer replicas" : disruption.words
        }
        var words: Words {
            var words = Words(
                Words.Mark(rawValue: json.text("change")), json.text("object"),
                on: json["node"]?.string.map(NodeName.init), json.text("verb"),
                detail: json["detail"]?.string)
            words.isPlaced = json["is_placed"] != .bool(false)
            return words
        }
    }

    let json: JSONValue
    let outline: PlanOutline
    let verdict: ClusterVerdict
    /// The texts that people read, with each cause spelled out once.
    private let shown: PlanEvidence
    var cluster: ClusterName { ClusterName(json.text("cluster")) }
    var steps: [Step] { json.items("steps").map(Step.init) }
    var blockers: [Blocker] { shown.blockers.map(Blocker.init).grouped }
    var notes: [JSONValue] { shown.notes }
    var notInForce: [JSONValue] {
        notes.filter { $0.problemCode.map(ProblemCode.driftNotes.contains) == true }
    }
    /// Counts the notes in `notInForce`, for a headline.
    var driftWithoutSteps: [String] {
        notInForce.isEmpty ? [] : ["\(plural(notInForce.count, "declared setting")) not in force"]
    }
    /// Names the parts that were not compared, safe to show; `nil` if there are none.
    var notCompared: String? {
        let objects = json.items("not_compared").map { $0.text("object") }.withoutDuplicates
        return objects.isEmpty ? nil : objects.abridged.safeForTerminal
    }
    /// Whether a plan against the live servers may have steps that this preview cannot show.
    var hasUnobservedParts: Bool {
        json.items("not_compared").contains { $0.text("state") == "not_observed" }
    }
    package var files: [FileChange] { json.items("files").map(FileChange.init) }
    /// What the manifest's check warned of; each safe to show.
    var manifestWarnings: [String] { json.texts("manifest_warnings").map(\.safeForTerminal) }

    /// - Parameters:
    ///   - observed: what the plan was made from; names the leader when nothing changes.
    ///   - origin: when and of what it was made.
    ///   - files: the changed lines, for `--diff`.
    package init(
        _ plan: Plan, in topology: Topology, observed: Observed? = nil, origin: PlanOrigin? = nil,
        files: [FileChange] = []
    ) {
        self.init(
            PlanJSON.value(
                plan, in: topology, leader: observed?.leader, origin: origin, files: files))
    }

    /// The plans of a file: one, or those of a fleet.
    ///
    /// - Throws: what is wrong with the file, for people.
    package static func all(json text: String) throws(UnreadableFile) -> [PlanReport] {
        let plans = try ReviewedPlan.values(of: text)
        for plan in plans { _ = try ReviewedPlan(plan) }
        return plans.map(PlanReport.init)
    }

    private init(_ json: JSONValue) {
        self.json = json
        // The plan's own step says that the member is removed.
        let concerns = Concern.all(json).filter { $0.code != .scaleDownPending }
        verdict = ClusterVerdict(
            on: ClusterName(json.text("cluster")),
            json["summary"].flatMap { Health(rawValue: $0.text("health")) } ?? .unknown,
            concerns, nodes: (json["nodes"]?.object ?? [:]).keys)
        shown = PlanEvidence(json, verdict.causes)
        outline = PlanOutline(shown.steps.map(Step.init))
    }

    var health: Health { verdict.health }
    /// What a reader has to see first, and no step ends; never folded away.
    var alarms: [Concern] { shown.concerns.filter { isEmpty || !$0.isSeenTo } }

    /// The state of the cluster. It names the most severe concern only if nothing else in the plan does.
    var verdictLine: String {
        guard let first = verdict.causes.first, first.isSeenTo, !isEmpty else {
            return verdict.summary
        }
        return shown.statesFirstConcern
            ? first.code.following(verdict.summary) : verdict.summaryWithCause
    }

    /// Whether a listed blocker or concern has a code to look up.
    var listsProblemCodes: Bool {
        blockers.contains { $0.code != nil } || alarms.contains { $0.code != nil }
    }
    var isEmpty: Bool { json.items("steps").isEmpty && json.items("blockers").isEmpty }
    /// What has to be accepted. Of a plan that is blocked nobody is asked to.
    var hazards: [Hazard] { blockers.isEmpty ? outline.hazards.sorted() : [] }
    /// How that is done.
    var consent: String { "--accept " + hazards.map(\.rawValue).joined(separator: ",") }
    /// The steps that have a hazard, each safe to show.
    func sentences(of hazard: Hazard) -> [String] {
        steps.filter { $0.hazards.contains(hazard) }.map(\.words.sentence.withShortDigests).grouped(
            across: nodes)
    }
    /// How long writes pause; `nil`: they do not.
    var pause: String? {
        let isHeld = json.items("steps").flatMap { $0.items("holds") }
            .contains { $0.text("text") == Hold.ofClients }
        let endsSessions = json.items("steps").flatMap { $0.items("impacts") }
            .contains { $0.text("text").hasSuffix(ExtensionUpdates.endsSessions) }
        let isMigration = json.items("steps").contains {
            $0["action"]?["type"] == .string("migration")
        }
        // Only a cutover waits for as long as a transaction is open.
        let waitsForAll =
            !outline.hazards.contains(.endSessions)
            && (outline.hazards.contains(.majorUpgrade) || isMigration)
        let outcome =
            waitsForAll
            ? "and their transactions are not interrupted" : "but a long transaction can fail"
        let held = isHeld && !endsSessions ? " Clients of the pooler wait, \(outcome)." : ""
        if outline.hazards.contains(.majorUpgrade) {
            return "Writes pause while the leader is upgraded; the notes say for how long." + held
        }
        if isMigration {
            return outline.costs[.writePause] == nil
                ? nil : "Writes pause until the last change has arrived." + held
        }
        if outline.switchovers > 0 {
            return "A switchover pauses writes for a few seconds." + held
                + (hasOrigin ? " To postpone it: --no-write-pause." : "")
        }
        return outline.costs[.writePause] == nil
            ? nil : "Writes pause for a few seconds, until the restart is complete." + held
    }
    /// As they are shown: what keeps running though others made it takes one line.
    var shownNotes: [JSONValue] {
        let notes = groupedNotes
        let adopted = notes.filter { $0.type == "adopted" }
        guard adopted.count > 1 else { return notes }
        let all = Note.advice(
            .containerAdopted,
            "\(adopted.map { $0.text("object") }.joined(separator: ", ")) were not created by"
                + " Matriarch, but they match the manifest and keep running")
        return notes.compactMap {
            $0 == adopted[0] ? all.json : adopted.contains($0) ? nil : $0
        }
    }

    /// By which the history names it, when and of what it was made; safe to show.
    var identity: String {
        let commit = json["commit"]?.string.map { "commit \($0.prefix(12))" }
        let source =
            isOffline
            ? "from a saved observation" + (json["observed_at"]?.string.map { " of \($0)" } ?? "")
                + (json["summary"]?["verdict"] == nil ? " (PostgreSQL itself was not queried)" : "")
            : nil
        return (["plan \(json["plan_id"]?.string ?? "")", json["made_at"]?.string, commit, source])
            .compactMap { $0 }.joined(separator: ", ").safeForTerminal
    }
    var isOffline: Bool { json["is_offline"] == .bool(true) }
    /// Shown where somebody may want to find it again.
    var hasOrigin: Bool { json["made_at"] != nil }

    /// What every format says first of a plan without steps, safe to show.
    var nothingToDo: String {
        let name = cluster.rawValue.safeForTerminal
        let summary = json["summary"]
        let count = summary?["members"]?.canonicalText ?? "?"
        let leads = summary?["leader"]?.string.map { ", leader \($0.safeForTerminal)" } ?? ""
        let facts = "(\(count) \(count == "1" ? "member" : "members")\(leads))"
        let isStuck = notes.contains { $0.type == "did_not_help" }
        if verdict.isBlind {
            return
                "\(name) could not be compared with the manifest, because no server could be checked."
        }
        var words =
            if json["is_without_write_pause"] == .bool(true) {
                "Nothing to do now in \(name) \(facts). Steps that pause writes are postponed."
            } else if isStuck {
                "No changes planned. \(name) still differs from the manifest, but apply cannot"
                    + " correct the difference \(facts)."
            } else if !notInForce.isEmpty {
                "No changes planned, but \(name) differs from the manifest:"
                    + " \(driftWithoutSteps.joined(separator: ", ")) \(facts)."
            } else if notes.contains(where: { $0.type == "waiting" }) {
                "No changes planned now, but some changes to \(name) are postponed \(facts)."
            } else if health >= .unknown || notCompared != nil {
                "No changes planned."
            } else if json["is_without_secrets"] == .bool(true) {
                "No changes in the compared parts of \(name) \(facts)."
            } else {
                "No changes. \(name) matches the manifest \(facts)."
            }
        if let notCompared {
            words +=
                " Not compared\(hasUnobservedParts ? ", with unknown impact" : ""): \(notCompared)."
        }
        return verdict.causes.isEmpty ? words : "\(words) \(verdictLine.safeForTerminal)."
    }
}

/// When a plan was made, and of which commit.
package struct PlanOrigin: Sendable {
    var madeAt: String
    var commit: String?
    /// From a saved observation.
    var isOffline: Bool
    /// That has what Postgres says, too.
    var knowsPostgres: Bool
    /// When that was made, where it says so.
    var observedAt: String?
    /// What the manifest's check warned of.
    var warnings: [String]
    package init(
        madeAt: String, commit: String?, isOffline: Bool, knowsPostgres: Bool = true,
        observedAt: String? = nil, warnings: [String] = []
    ) {
        (self.madeAt, self.commit, self.observedAt) = (madeAt, commit, observedAt)
        (self.isOffline, self.knowsPostgres) = (isOffline, knowsPostgres)
        self.warnings = warnings
    }
}
