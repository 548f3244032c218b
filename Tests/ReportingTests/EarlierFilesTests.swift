@testable import Core
import FoundationEssentials
import Testing

/// What releases wrote, in Tests/Compatibility: every later program reads it.
@Suite("Files of earlier releases")
struct EarlierFilesTests {
    static let place = JSONSchema.project.appending(path: "Tests/Compatibility")
    /// The first by its name: where no folder is found, its tests fail.
    static let releases: [String] = {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []
        let found = names.filter {
            FileManager.default.fileExists(atPath: "\(place.path)/\($0)/plan.json")
        }
        return Set(found + ["c4a6119"]).sorted()
    }()

    private func text(_ release: String, _ path: String) throws -> String {
        let file = Self.place.appending(path: "\(release)/\(path)")
        return String(decoding: try Data(contentsOf: file), as: UTF8.self)
    }

    private func value(_ release: String, _ path: String) throws -> JSONValue {
        try JSONText.value(of: text(release, path).utf8)
    }

    /// Places of what `old` has and `new` lacks, or has otherwise.
    private func lost(_ old: JSONValue, _ new: JSONValue?, at place: String = "$") -> [String] {
        if case .object(let fields) = old, let others = new?.object {
            return fields.flatMap { lost($1, others[$0], at: "\(place).\($0)") }.sorted()
        }
        if case .array(let values) = old, case .array(let others) = new,
            values.count == others.count
        {
            return zip(values, others).flatMap { lost($0, $1, at: "\(place)[]") }
        }
        return old == new ? [] : [place]
    }

    /// The one that was saved, with the files of a server as they lie there, so that a failure shows lines.
    private func observed(_ release: String, _ saved: SavedObservation) throws -> Observed {
        var observed = saved.observed
        guard case .known(var node) = observed.nodes["db-1"] else { return observed }
        for (path, file) in node.files {
            node.files[path] = ObservedFile(try text(release, "project/\(path)"), mode: file.mode)
        }
        observed.nodes["db-1"] = .known(node)
        return observed
    }

    /// What is planned here is planned for everybody who upgrades. If it has to be, name the step below, and
    /// say why in CHANGELOG.md.
    @Test("a newer program must plan nothing for what a release left", arguments: releases)
    func upgrade(release: String) throws {
        let manifest = ManifestDecoder.decode(
            Array(try text(release, "cluster.yaml").utf8), file: "cluster.yaml")
        // The first release's example had no mail server, and nobody was told.
        let warnings = manifest.problems.map(\.description)
        #expect(warnings.count == (release == "c4a6119" ? 1 : 0), "\(warnings)")
        #expect(warnings.allSatisfy { $0.contains("warning: supabase.auth has no mail server") })
        let desired = try #require(manifest.clusters.first)
        // Staged servers show every secret so.
        let secrets = Secrets(desired.secrets.mapValues { _ in Secret("(sensitive)") })
        let saved = try SavedObservation(json: text(release, "observation.json"))
        let look = try Look(
            desired, secrets, observed(release, saved), options: PlanOptions())
        // Health checks in compose.yaml go past a proxy. Realtime is let in by newer minor versions of Postgres.
        // Readers leave replicas that do not stream.
        let expected: [StepID] = [
            "write:db-1", "write:db-2", "write:db-3", "database:orders", "reload:haproxy@db-1",
            "reload:haproxy@db-2",
        ]
        let causes = look.plan.steps.flatMap { step in step.causes.map { "\(step.id): \($0)" } }
        #expect(
            look.plan.steps.map(\.id) == expected,
            "\(causes) \(FileChange.all(in: look, secrets))")
        #expect(look.plan.blockers == [])
    }

    @Test("what a release saved must be read whole, and fit the schemas", arguments: releases)
    func read(release: String) throws {
        let observation = try value(release, "observation.json")
        let again = try SavedObservation(json: text(release, "observation.json")).json()
        #expect(lost(observation, try JSONText.value(of: again.utf8)) == [])
        #expect(try JSONSchema.published("observation").faults(of: observation) == [])

        let plan = try value(release, "plan.json")
        let told = try #require(try PlanReport.all(json: text(release, "plan.json")).first)
        #expect(told.steps.count == plan["steps"]?.array?.count)
        // `apply --plan` compares it.
        let reviewed = try ReviewedPlan.all(json: text(release, "plan.json")).first
        #expect(reviewed?.steps.count == told.steps.count)
        #expect(PlanText.render(told, style: .plain).contains("switch over"))
        #expect(try JSONSchema.published("plan").faults(of: plan) == [])

        for line in try text(release, "events.jsonl").split(separator: "\n") {
            let event = try JSONText.value(of: line.utf8)
            #expect(try JSONSchema.published("events").faults(of: event) == [])
        }

        let history = try text(release, "project/state/history.jsonl")
        let applies = ApplyHistory(["db-1": Array(history.utf8)])
        #expect(applies.unreadable == [:] && applies.entries.count == 1)
        let last = try JSONText.value(of: try #require(history.split(separator: "\n").last).utf8)
        #expect(lost(last, applies.entries.first?.record.json) == [])
    }
}
