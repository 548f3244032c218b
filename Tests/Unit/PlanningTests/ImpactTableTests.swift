@testable import Core
import Foundation
import TestProcesses
import Testing

/// S18. A firewall without clients, a new password and a replaced backup key were all planned as "no disruption".
@Suite("The impact of every manifest key") struct ImpactTableTests {
    private static let environment = ProcessInfo.processInfo.environment

    /// `make test` plans one edit of a sample of the keys, and `make release-test` plans all edits with `ALL_CASES=1`.
    /// That also plans each edit as a preview and offline. `IMPACT_KEYS=backups` selects rows.
    @Test("adding, changing, removing and reordering must have the reviewed impact")
    func edits() throws {
        var walk = try Walk()
        let (plansAll, prefix) = (
            Tier.wantsAllCases, Self.environment["IMPACT_KEYS"]
        )
        let rows = try ImpactTable.rows().filter { $0.keys.hasPrefix(prefix ?? "") }
        let sample = Set(Tier.sample(rows, step: prefix != nil ? 1 : 6).map(\.line))
        for row in rows where sample.contains(row.line) || Self.previewed.contains(row.keys) {
            try walk.check(
                plansAll ? row : row.withOneEdit,
                withPreviews: plansAll || Self.previewed.contains(row.keys))
        }
    }

    /// One key for each way in which a preview learns the old value.
    private static let previewed = [
        "backups.retention", "secrets.app.env", "postgres.tags.noloadbalance",
        "haproxy.maxConnections", "firewall.clients", "postgres.databases.crm",
    ]

    /// Otherwise every preview would pass by saying "not compared".
    @Test("the observation of the table's cluster is complete")
    func completeObservation() throws {
        let manifest = try Scenario.parts(of: ImpactTable.text(of: "cluster.yaml"))[0]
        let cluster = try #require(RunningCluster(.object(manifest)))
        let observed = try cluster.saved().observed(for: cluster.desired)
        let plan = try Planner.propose(desired: cluster.desired, secrets: nil, observed: observed)
            .plan
        #expect(plan.notCompared == [] && plan.isEmpty)
    }

    @Test("every key of the schema must have a row with all edits")
    func coverage() throws {
        let complete = try ImpactTable.rows().filter { row in
            [.add, .change, .remove].allSatisfy { row.outcomes[$0] != nil }
        }
        let rows = complete.flatMap { row in
            row.paths.map { (path: $0, isReordered: row.outcomes[.reorder] != nil) }
        }
        let keys = Self.keys(in: .object(ManifestShape.root(Components.known)), at: [])
        let missing = keys.filter { key in
            // Supabase's services share their keys and the code that reads them.
            let isShared = key.path.count > 2 && key.path[0] == "supabase"
            return !rows.contains { row in
                row.path.count >= key.path.count && (row.isReordered || !key.isList)
                    && key.path.indices.allSatisfy {
                        ["*", row.path[$0]].contains(key.path[$0]) || isShared && $0 == 1
                    }
            }
        }
        #expect(keys.count > 400)
        #expect(missing.map { $0.path.joined(separator: ".") } == [])
    }

    private static func keys(in shape: Shape, at path: [String]) -> [(path: [String], isList: Bool)]
    {
        switch shape {
        // A variable's `secret` is a form of its value.
        case .shared("environment", _): [(path + ["*"], false)]
        case .shared(_, let inner): keys(in: inner, at: path)
        case .choice(let shapes): shapes.flatMap { keys(in: $0, at: path) }
        case .object(let object):
            [(path, false)] + object.keys.flatMap { keys(in: $0.shape, at: path + [$0.name]) }
        case .map(_, let values, _): keys(in: values, at: path + ["*"])
        case .list(let items, _):
            [(path, true)] + (items.isScalar ? [] : keys(in: items, at: path + ["*"]))
        default: [(path, false)]
        }
    }

    /// `UPDATE_GOLDEN=1` rewrites the pages.
    @Test("the manual's reference must show every key with the same rows")
    func manual() throws {
        let folder = Checkout.root.appending(path: "docs/reference")
        let pages = try KeyReference().pages
        if Self.environment["UPDATE_GOLDEN"] == "1" {
            for (path, text) in pages {
                try Data(text.utf8).write(to: folder.appending(path: path))
            }
        }
        let stored = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            .filter { $0.hasPrefix("manifest") && $0.hasSuffix(".md") }
        #expect(stored.sorted() == pages.keys.sorted())
        let outdated = try stored.filter {
            try String(contentsOf: folder.appending(path: $0), encoding: .utf8) != pages[$0]
        }
        #expect(outdated == [], "run this test with UPDATE_GOLDEN=1")
    }
}

/// Plans the edits of rows, each pair of manifests only once.
private struct Walk {
    private var clusters: TableClusters
    private var outcomes: [[ObjectIdentifier]: (words: String, plan: Plan?)] = [:]
    private var previewed: Set<[ObjectIdentifier]> = []

    init() throws { clusters = try TableClusters() }

    mutating func check(_ row: ImpactTable.Row, withPreviews: Bool) throws {
        for edit in try clusters.edits(of: row) {
            let pair = [edit.old, edit.new].compactMap(\.self)
            let (words, plan) =
                pair.count == 2 ? try outcome(from: pair[0], to: pair[1]) : ("-", nil)
            if words != edit.outcome {
                Issue.record(
                    "\(edit.place): expected “\(edit.outcome)”, planned “\(words)”\n\(plan?.description ?? "")"
                )
            }
            for step in plan?.steps ?? [] where Set(step.subjects.keys) != step.hazards {
                Issue.record("\(edit.place): no manifest can accept the hazards of \(step.id)")
            }
            if withPreviews, let plan, previewed.insert(pair.map(ObjectIdentifier.init)).inserted {
                try checkPreviews(of: plan, pair[0], pair[1], edit.place)
            }
        }
    }

    private mutating func outcome(from old: RunningCluster, to new: RunningCluster) throws -> (
        words: String, plan: Plan?
    ) {
        let key = [ObjectIdentifier(old), ObjectIdentifier(new)]
        if let known = outcomes[key] { return known }
        let observed = try old.observed(for: new.desired)
        guard let plan = Self.plan(new.desired, new.secrets, observed) else { return ("-", nil) }
        let result = (
            (plan.notInForce.isEmpty ? "" : "drift ") + ImpactTable.outcome(of: plan), plan
        )
        outcomes[key] = result
        return result
    }

    private static func plan(
        _ desired: Desired, _ secrets: Secrets?, _ observed: Observed
    ) -> Plan? {
        try? Planner.propose(
            desired: desired, secrets: secrets, observed: observed,
            options: PlanOptions(accepting: [.passwords], comparesReferences: true)
        ).plan
    }

    /// Both kinds of preview see only what was observed for the old manifest. They have to show what the real plan
    /// shows, or say that they cannot assess the change.
    private func checkPreviews(
        of plan: Plan, _ old: RunningCluster, _ new: RunningCluster, _ place: String
    ) throws {
        let saved = try old.saved()
        // A read-only key refuses another project before it contacts a server.
        let reviewed = try? ReviewedServers(of: [old.desired], for: new.desired)
        let previews = [
            "offline": saved.observed(for: new.desired),
            "preview": try reviewed.map { $0.seen(try old.observed(for: $0.asked)) },
        ]
        func kinds(_ plan: Plan) -> Set<Impact.Kind> {
            Set(plan.steps.flatMap(\.impacts).map(\.kind))
        }
        // The line that a pull request's check prints has to satisfy the apply.
        func subjects(_ plan: Plan) -> Set<String> {
            Set(
                plan.steps.flatMap(\.subjects).flatMap { entry in
                    entry.value.map { "\(entry.key) \($0)" }
                })
        }
        for (name, observed) in previews.compactMapValues(\.self) {
            guard let preview = Self.plan(new.desired, nil, observed),
                preview.notCompared.isEmpty, !kinds(preview).contains(.unknown)
            else { continue }
            let isFaithful =
                plan.blockers.isEmpty
                ? preview.hazards.isSuperset(of: plan.hazards)
                    && subjects(preview).isSuperset(of: subjects(plan))
                    && kinds(preview).isSuperset(of: kinds(plan)) && preview.isEmpty == plan.isEmpty
                : !preview.blockers.isEmpty
            if isFaithful { continue }
            Issue.record(
                "\(place): expected “\(ImpactTable.outcome(of: plan))”, \(name) “\(ImpactTable.outcome(of: preview))”; \(subjects(plan)), \(subjects(preview))"
            )
        }
    }
}
