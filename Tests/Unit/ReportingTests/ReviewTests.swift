@testable import Core
import Foundation
import TestProcesses
import Testing

/// What somebody reads before they approve a plan.
@Suite("A plan that is reviewed")
struct ReviewTests {
    private func formats(_ plan: Plan, warnings: [String] = []) -> [String] {
        let told = PlanReport(
            plan, in: Scenario.topology,
            origin: PlanOrigin(
                madeAt: "2026-12-23T10:00:00Z", commit: nil, isOffline: false, warnings: warnings))
        return [PlanText.render(told), PlanMarkdown.render([told]), PlanHTML.render([told])]
    }

    /// `work_mem: 16XB` was approved with “no disruption”: its warning was on standard error alone.
    @Test("must have the manifest's warnings and the length of a pause in every format")
    func alike() throws {
        let warning = "cluster.yaml:7:9: warning: work_mem is wrong"
        for text in formats(Scenario.rolling, warnings: [warning]) {
            #expect(text.contains("Manifest warnings"))
            #expect(text.contains("work_mem is wrong") || text.contains("`work_mem` is wrong"))
            #expect(text.contains("A switchover pauses writes for a few seconds."))
        }
        for text in formats(Plan(cluster: "shop"), warnings: [warning]) {
            #expect(text.contains("is wrong"))
        }
        let told = PlanReport(
            Scenario.rolling, in: Scenario.topology,
            origin: PlanOrigin(madeAt: "", commit: nil, isOffline: false, warnings: [warning]))
        #expect(!PlanText.render(told, withManifest: false).contains("work_mem"))
    }

    @Test("must say in every format what a hazard means, and ask for none where it is blocked")
    func hazards() {
        var plan = Scenario.rolling
        plan.steps[3].hazards = [.singleCopy]
        for text in formats(plan) {
            #expect(text.contains("the data, or its newest commits, will have only one copy"))
        }
        plan.blockers = [Blocker(object: "node-1", seen: "a", expected: "b", remedy: "c")]
        for text in formats(plan) { #expect(!text.contains("--accept")) }
    }

    @Test("must name in one line what others made and what keeps running")
    func adopted() {
        let notes = ["app", "auth"].map { Note.adopted(ContainerAddress($0, on: "hil-1")) }
        for text in formats(
            Plan(cluster: "shop", notes: notes + [.advice(.notInManifest, "pin the members")]))
        {
            #expect(
                text.contains(
                    "app on hil-1, auth on hil-1 were not created by Matriarch, but they match"))
            #expect(text.contains("pin the members") && !text.contains("it matches the manifest"))
        }
    }

    private static let browser = ["chromium", "chromium-headless-shell"].map { "/usr/bin/\($0)" }
        .first(where: FileManager.default.isExecutableFile)

    /// The name of a changed parameter was cut off.
    @Test(
        "fits a phone of 360 pixels in a real browser",
        .enabled(
            if: browser != nil, "needs Chromium"))
    func phone() throws {
        let browser = try #require(Self.browser)
        var plan = Scenario.everything
        plan.steps[0].causes.append(
            .field(
                "configuration.postgresql.parameters.autovacuum_vacuum_insert_scale_factor",
                from: "(not set)", to: "0.1"))
        let page = PlanHTML.render([PlanReport(plan, in: Scenario.topology)])
        // No window is as narrow as that, but a frame is.
        let frame = """
            <iframe id=page width=360 height=640 srcdoc="\(page.inHTMLWithLines)"></iframe>
            <script>
            page.onload = () => document.title = page.contentDocument.documentElement.scrollWidth
            </script>
            """
        let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let file = folder.appending(path: "page.html")
        try Data(frame.utf8).write(to: file)
        let shown = try Running(
            [
                browser, "--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars",
                "--user-data-dir=\(folder.path)/profile", "--virtual-time-budget=5000",
                "--dump-dom",
                file.absoluteString,
            ]
        ).end().output
        let width = shown.firstMatch(of: #/<title>(\d+)<\/title>/#).flatMap { Int($0.1) }
        #expect((1...360).contains(try #require(width)))
    }

    /// Nine lines of JSON said that the checks of the steps had changed.
    @Test("must be refused with its cause, which is mostly another leader")
    func stale() throws {
        let fields: [String: JSONValue] = [
            "format_version": .string("1.0"), "cluster": .string("shop"), "steps": .array([]),
            "summary": .object(["leader": .string("postgres-3")]),
        ]
        let reviewed = try ReviewedPlan.all(json: JSONValue.object(fields).canonicalText)
        #expect(reviewed.first?.leader == "postgres-3")
        #expect(
            PlanComparison.Difference.otherLeader(reviewed: "postgres-3", current: "postgres-1")
                .line
                == "the leader is now postgres-1, but was postgres-3 when the plan was reviewed")
    }
}

extension String {
    /// For an attribute, whose lines stay lines.
    fileprivate var inHTMLWithLines: String {
        replacing("&", with: "&amp;").replacing("\"", with: "&quot;")
    }
}
