import LibYAML

/// What `watch` may do by itself. Without one it only looks.
package struct Policy: Sendable {
    /// What a step is, by what it costs.
    enum Kind: String, CaseIterable, Sendable {
        case repair, harmless, replicaRestart, writePause
        case serviceRestart, accessChange, riskyChange
        /// The step has hazards, and the manifest accepts them.
        case acceptedHazard

        /// The kinds of the step's disruption and of its impacts. A step with an impact is never harmless.
        static func all(of step: Step) -> Set<Kind> {
            var kinds = Set(step.impacts.map { Kind($0.kind) } + [Kind(disruptionOf: step)])
            if !step.accepted.isEmpty { kinds.insert(.acceptedHazard) }
            return step.impacts.isEmpty ? kinds : kinds.subtracting([.harmless])
        }

        private init(_ impact: Impact.Kind) {
            switch impact {
            case .serviceInterruption: self = .serviceRestart
            case .accessLost, .accessGained: self = .accessChange
            case .dataLost, .backupsLost, .dataUnreachable, .irreversible, .reducedProtection,
                .lowerLimits, .changedBehavior, .unknown:
                self = .riskyChange
            }
        }

        private init(disruptionOf step: Step) {
            let isBroken = step.causes.allSatisfy { if case .broken = $0 { true } else { false } }
            switch (step.action, step.disruption) {
            case (_, .writePause), (_, .outage), (_, .dataLoss): self = .writePause
            // These bring nothing of the manifest to a server.
            case (.container(.start, _, _), _) where isBroken,
                (.container(.restart, _, _), _) where isBroken:
                self = .repair
            case (.task, _)
            where step.isRenewal || isBroken && step.action.task is ReconnectContainer:
                self = .repair
            case (_, .replicaRestart): self = .replicaRestart
            case (_, .none): self = .harmless
            }
        }
    }

    /// What a step waits for. One that has none is applied now.
    enum Need: String, CaseIterable, Sendable { case approval, window }

    /// For one cluster.
    struct Terms: Sendable {
        /// `nil`: nothing is applied.
        var answers: [Kind: Set<Need>]?
        var windows = Windows()
        /// Why these terms are stricter than the cluster's entry in the policy, as a sentence.
        var restriction: String?
        /// What a renewal needs according to the entry as written. No restriction lets certificates expire.
        var renewal: Set<Need>?
        /// With approvers, a commit alone does not accept a hazard unless the policy says so.
        var hasApprovers = false

        /// A kind that the policy does not list needs an approval. It also keeps the window of harmless steps.
        func needs(of kind: Kind) -> Set<Need> {
            if let listed = answers?[kind] { return listed }
            switch kind {
            case .repair, .harmless, .replicaRestart, .writePause: return [.approval]
            case .serviceRestart, .accessChange, .riskyChange:
                return needs(of: .harmless).union([.approval])
            case .acceptedHazard: return hasApprovers ? [.approval] : []
            }
        }

        func needs(of step: Step) -> Set<Need> {
            let isGrave =
                step.hazards.isEmpty
                ? step.disruption > .writePause : !step.hazards.isSubset(of: step.accepted)
            return
                (step.isRenewal
                ? needsOfRenewal : Set(Kind.all(of: step).flatMap { needs(of: $0) }))
                .union(isGrave ? [.approval] : [])
        }

        /// A renewal is a repair. A policy that allows harmless steps more readily also allows renewals so.
        var needsOfRenewal: Set<Need> {
            if let renewal { return renewal }
            let candidates = [needs(of: .repair), needs(of: .harmless)]
            return [[], [.window]].first(where: candidates.contains) ?? needs(of: .repair)
        }
    }

    package var every = Duration.seconds(120)
    package var timeZone = "UTC"
    /// Files of allowed signers, as the policy names them.
    package var approvers: String?
    package var committers: String?
    package var runsSecretCommands = false
    private(set) var usual = Terms()
    private(set) var clusters: [ClusterName: Terms] = [:]
    private(set) var scopes: [ClusterName: Scope] = [:]
    package private(set) var promotions: [ClusterName: Promotion] = [:]

    package init() {}

    /// Whether a controller may change anything in the cluster.
    package func applies(to desired: Desired) -> Bool { terms(of: desired).answers != nil }

    /// Why only repairs are applied when these are all clusters that have a manifest; `nil`: every entry under
    /// `clusters` has one. An entry without one may be a freeze under a misspelled name.
    package func unmatchedEntries(among known: Set<ClusterName>) -> String? {
        let names = Set(clusters.keys).union(promotions.values.map(\.predecessor)).subtracting(
            known
        ).sorted().map(\.rawValue)
        guard !names.isEmpty else { return nil }
        return
            "the policy has settings for \(names.abridged), but no manifest declares such a cluster."
            + " The controller applies only repairs until the name is corrected or removed"
    }
}

extension Policy {
    package struct Problems: Error {
        package var all: [Problem]
    }

    package init(_ bytes: [UInt8], file: String) throws(Problems) {
        let stream = YAMLStream.parse(bytes)
        var problems = stream.problems.map { Problem(file, $0.mark, $0.found, hint: $0.hint) }
        let documents = stream.documents.filter { !$0.isNull }
        guard problems.isEmpty else { throw Problems(all: problems) }
        func refusal(_ found: String, expected: String) -> Problems {
            Problems(all: [Problem(file, .start, found, expected: expected)])
        }
        guard let document = documents.first else {
            throw refusal(
                "this file is empty", expected: "a policy, as in docs/automate/controller.md")
        }
        guard documents.count == 1 else {
            throw refusal("this file has \(documents.count) YAML documents", expected: "one policy")
        }
        guard document.size <= 20_000 else {
            throw refusal("this policy has \(document.size) values", expected: "at most 20000")
        }
        var validator = Validator(file: file)
        validator.check(document, .object(Self.shape), path: "", place: document.mark)
        problems = validator.problems
        let root = View(document, at: document.mark)
        every = root["every"].duration ?? every
        if !(.seconds(5) ... .seconds(3600)).contains(every) {
            problems.append(
                Problem(file, root["every"].mark, "every is \(every.text)", expected: "5s to 1h"))
        }
        guard problems.isEmpty else { throw Problems(all: Array(problems.prefix(20))) }
        timeZone = root["timeZone"].text ?? timeZone
        (approvers, committers) = (root["approvers"].text, root["committers"].text)
        runsSecretCommands = root["secretCommands"].bool ?? false
        usual = Self.terms(root, over: Terms(hasApprovers: approvers != nil))
        for (name, view) in root["clusters"].entries {
            clusters[ClusterName(name)] = Self.terms(view, over: usual)
            if view["scope"].isPresent { scopes[ClusterName(name)] = Scope(view["scope"]) }
            promotions[ClusterName(name)] = Promotion(view)
            if view["soak"].isPresent, !view["after"].isPresent {
                problems.append(
                    Problem(
                        file, view["soak"].keyMark,
                        "clusters.\(name).soak has no effect without after"))
            }
        }
        for (name, view) in root["clusters"].entries where waitsForItself(ClusterName(name)) {
            problems.append(
                Problem(
                    file, view["after"].mark, "clusters.\(name).after makes \(name) wait for itself"
                ))
        }
        guard problems.isEmpty else { throw Problems(all: Array(problems.prefix(20))) }
    }

    private func waitsForItself(_ cluster: ClusterName) -> Bool {
        sequence(first: cluster) { promotions[$0]?.predecessor }.dropFirst().prefix(
            promotions.count
        ).contains(cluster)
    }

    private static func terms(_ view: View, over usual: Terms) -> Terms {
        var terms = usual
        if view["apply"].isPresent {
            terms.answers = view["apply"].isMapping ? usual.answers ?? [:] : nil
        }
        for (key, answer) in view["apply"].entries {
            guard let kind = Kind(rawValue: key) else { continue }
            terms.answers?[kind] = Set(answer.texts.compactMap(Need.init))
        }
        let windows = view["windows"]
        if windows["allow"].isPresent {
            terms.windows.allow = windows["allow"].texts.compactMap(Windows.Span.init)
        }
        terms.windows.deny += windows["deny"].texts.compactMap(Windows.Span.init)
        return terms
    }

    private static let shape = ObjectShape(
        keys: [
            Key("apiVersion", .words(["matriarch/v1"]), isRequired: true),
            Key("kind", .words(["Policy"]), isRequired: true),
            Key("every", .duration), Key("timeZone", .text(.word)),
            Key("approvers", .text(.argument)), Key("committers", .text(.argument)),
            Key("secretCommands", .boolean),
            Key(
                "clusters",
                .map(
                    keys: .name,
                    values: .object(ObjectShape(keys: termKeys + [Scope.key] + Promotion.keys)),
                    atLeast: 0)),
        ] + termKeys)

    private static let termKeys: [Key] = {
        let needs = Need.allCases.map(\.rawValue)
        let answer = Shape.choice([.words(["now"] + needs), .list(of: .words(needs), atLeast: 1)])
        let span = Shape.text(
            TextRule(
                expectation:
                    "days, hours or both, such as Mon-Fri 02:00-04:00 or 2027-12-24..2028-01-02",
                maximumLength: 100, accepts: { Windows.Span($0) != nil }))
        let spans = Shape.choice([span, .list(of: span, atLeast: 1)])
        let answers = ObjectShape(keys: Kind.allCases.map { Key($0.rawValue, answer) })
        return [
            Key("apply", .choice([.object(answers), .words(["never"])])),
            Key("windows", .object(ObjectShape(keys: [Key("allow", spans), Key("deny", spans)]))),
        ]
    }()

    /// What it says of each step of a plan, for whoever reviews that.
    /// - Parameters:
    ///   - manifest: its digest, as `Author` has it.
    ///   - local: the present moment on a clock in the policy's time zone; `nil`: the zone is unknown.
    package func text(on look: Look, manifest: String, at local: Int64? = nil) -> String {
        let (plan, terms) = (look.plan, terms(of: look.topology.desired))
        guard !plan.steps.isEmpty else { return "" }
        guard terms.answers != nil else {
            return "The policy does not allow any changes to \(plan.cluster).\n"
        }
        // A step that would do harm alone waits for whatever its partners wait for.
        let grouped = Set(look.stepGroups.filter { !$0.partners.isEmpty }.flatMap(\.steps))
        let waiting = Need.allCases.map { need in
            let own = plan.steps.filter { terms.needs(of: $0).contains(need) }.map(\.id)
            let all = plan.steps.postponed(with: own, in: look.stepGroups)
            return (need: need, steps: all.intersection(grouped))
        }
        let groups = Dictionary(grouping: plan.steps) { step in
            let needs = terms.needs(of: step).union(plan.isAbsent ? [.approval] : [])
                .union(waiting.filter { $0.steps.contains(step.id) }.map(\.need))
            return needs.isEmpty ? "now" : needs.map(\.rawValue).sorted().joined(separator: " and ")
        }
        var lines = ["Policy requirements for \(plan.cluster):"]
        lines += groups.sorted { $0.key < $1.key }.map { answer, steps in
            "  \(answer): " + steps.map(\.id.rawValue).joined(separator: ", ")
        }
        if let restriction = terms.restriction { lines.append(restriction) }
        if let first = promotions[plan.cluster] {
            lines.append(
                "Steps other than repairs also wait until \(first.predecessor) has applied the same commit and has been healthy for \(first.soak.text)."
            )
        }
        if groups.keys.contains(where: { $0.holds("window") }), !terms.windows.words.isEmpty {
            lines.append("Maintenance windows (\(timeZone)): \(terms.windows.words)")
            if let local { lines.append(terms.windows.nextOpeningText(from: local)) }
        }
        if groups.keys.contains(where: { $0.holds("approval") }) {
            lines.append(
                plan.isWithoutSecrets
                    ? "To get the id to approve, run plan with the secrets."
                    : "Until the plan is approved, only repairs are applied."
                        + " \(Approval.words(for: look, manifest: manifest))"
            )
        }
        return lines.map { $0.safeForTerminal + "\n" }.joined()
    }
}
