@testable import Core
import Foundation
import TestProcesses
import Testing

@testable import matriarch

/// docs/reference/compatibility.md has the promise, and Tests/Compatibility/surface.txt what it is about.
@Suite("What was released stays", .ownThreads)
struct CompatibilityTests {
    private static let root = Checkout.root

    private func text(_ path: String) throws -> String {
        try String(contentsOf: Self.root.appending(path: path), encoding: .utf8)
    }

    /// `MATRIARCH_RELEASE=1` adds what a release offers to the list.
    @Test("no command, option, variable, exit code, manifest key or JSON field may be taken away")
    func surface() throws {
        let path = "Tests/Compatibility/surface.txt"
        let list = try text(path)
        var promised = Surface(list)
        let offered = try offered()
        if ProcessInfo.processInfo.environment["MATRIARCH_RELEASE"] != nil {
            for (thing, words) in offered.things { promised.add(words, to: thing) }
            let head = String(list.prefix { $0 != "\n" }) + "\n"
            try (head + promised.text).write(
                to: Self.root.appending(path: path), atomically: true, encoding: .utf8)
        }
        #expect(promised.things.count > 100)
        let broken = offered.breaches(of: promised)
        #expect(
            broken.isEmpty,
            """
            docs/reference/compatibility.md promises that what was released stays, but:
            \(broken.joined(separator: "\n"))
            """)
    }

    @Test("what is taken away or newly asked for must be named, and nothing else")
    func breaches() {
        let promised = Surface(
            """
            matriarch plan: $1! --diff --output=
            matriarch show: $1!
            plan: id:string! leader:string
            """)
        let later = Surface(
            """
            matriarch plan: $1 $2! --output= --quiet
            plan: id:string leader:string! more:integer!
            """)
        #expect(promised.breaches(of: promised) == [])
        #expect(
            later.breaches(of: promised) == [
                "matriarch plan: --diff is gone, or means something else",
                "matriarch plan: $2! has to be given, and was not there before",
                "matriarch show is gone",
                "plan: id:string! is gone, or means something else",
            ])
    }

    // MARK: - What the program offers now

    private func offered() throws -> Surface {
        var surface = Surface()
        let help = try JSONText.value(of: Program.run("--experimental-dump-help").output.utf8)
        surface.add(command: try #require(help["command"]))
        surface.add(try variables(), to: "environment")
        surface.add(ProblemCode.topics.flatMap(\.codes).map(\.id), to: "problem code")
        surface.add(schema: try JSONText.value(of: ManifestSchema.text.utf8), as: "manifest")
        for format in ["plan", "events", "history", "observation"] {
            let schema = try JSONText.value(of: text("schema/\(format).schema.json").utf8)
            surface.add(schema: schema, as: "\(format)")
        }
        try addUnpublished(to: &surface)
        let endings: [(String, Ending)] = [
            ("done", .done), ("error", .error), ("changes", .changes), ("refused", .refused),
            ("stopped", .stopped), ("usage", .usage),
        ]
        surface.add(endings.map { "\($0)=\($1.rawValue)" }, to: "exit code")
        return surface
    }

    /// Those that the sources name.
    private func variables() throws -> Set<String> {
        let name = #/(?:variable|getenv)\("([A-Z]+)"\)|"([A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+)"/#
        let folders = ["matriarch", "Adapters", "Core/SSHConfiguration"]
        return try folders.reduce(into: []) { names, folder in
            let place = Self.root.appending(path: "Sources/\(folder)").path
            for file in try FileManager.default.subpathsOfDirectory(atPath: place)
            where file.hasSuffix(".swift") {
                for match in try text("Sources/\(folder)/\(file)").matches(of: name) {
                    names.insert(String(match.1 ?? match.2 ?? ""))
                }
            }
        }
    }

    /// The cluster that a release recorded, as it was and with its third server unreachable.
    private func looks(of release: String) throws -> [Look] {
        let files = "Tests/Compatibility/\(release)"
        let manifest = ManifestDecoder.decode(
            Array(try text("\(files)/cluster.yaml").utf8), file: "cluster.yaml")
        let desired = try #require(manifest.clusters.first)
        let saved = try SavedObservation(json: text("\(files)/observation.json"))
        var cut = saved.observed
        cut.nodes[desired.nodes[2].name] = .unreachable("no answer")
        cut.members["postgres-3"] = .unreachable("no answer")
        return try [saved.observed, cut].map { observed in
            var observed = observed
            observed.activity = ["postgres-1": .known(PostgresActivity(isKnown: true, reign: 60))]
            return try Look(desired, nil, observed, options: PlanOptions())
        }
    }

    /// Outputs that have no schema, each with all it may have.
    private func addUnpublished(to surface: inout Surface) throws {
        let looks = try looks(of: "cd3f5436")
        let statuses = looks.map { ClusterStatus($0) }
        let desired = looks[0].topology.desired
        var sight = WatchSight(desired.name)
        sight.lookedAt = 0
        surface.add(output: sight.json("text"), as: "webhook")
        surface.add(Ruling.State.allCases.map { "state=\($0.rawValue)" }, to: "webhook")
        let metrics =
            ClusterStatus.metrics(statuses)
            + WatchPages([sight], problems: [], isAlive: true)["/metrics"].body
        let use = ServerUse(Array("load 1.5 2\nMemTotal 8\nMemAvailable 4\n".utf8))
        let answer = try text("Tests/Fuzz/corpus/workload/lock-queue")
        var workload = Workload(cluster: desired.name)
        workload.members = [
            .init(
                name: "postgres-1", node: "*", reading: .known(MemberWorkload(Array(answer.utf8))))
        ]
        for status in statuses {
            surface.add(
                output: status.json(
                    with: ["*": .known(use)], WorkloadReport(workload, manifest: "a.yaml")),
                as: "status[]")
        }
        for line in metrics.split(separator: "\n") where !line.hasPrefix("#") {
            let metric = line.prefix { $0 != " " }.replacing(#/="[^"]*"/#, with: "")
            surface.add([String(metric)], to: "metrics")
        }
        let promise = Promise(
            code: .checkClocks, "it works", .broken, "it does not", remedy: "repair it")
        surface.add(output: PromiseReport.json("shop", [promise]), as: "verify[]")
        let problem = Problem(
            file: "shop.yaml", line: 1, column: 1, found: "a", expected: "b", hint: "c")
        let problems = ProblemFormats.json([problem], clusters: [desired])
        surface.add(output: try JSONText.value(of: problems.utf8), as: "validate")
    }
}
