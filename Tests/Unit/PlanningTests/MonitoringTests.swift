@testable import Core
import Foundation
import TestProcesses
import Testing

/// examples/monitoring, which people copy.
@Suite("Alerts and the dashboard", .ownThreads)
struct MonitoringTests {
    private static let root = Checkout.root
    private static let place = root.appending(path: "examples/monitoring")

    private func text(_ name: String) throws -> String {
        try String(contentsOf: Self.place.appending(path: name), encoding: .utf8)
    }

    @Test("each kind of trouble must have its alert", arguments: Concern.Kind.allCases)
    func alerts(kind: Concern.Kind) throws {
        #expect(try text("alerts.yml").contains("matriarch_concern{kind=\"\(kind.rawValue)\"}"))
    }

    @Test(
        "every rule links to a section of the manual, and names `explain` with its kind",
        arguments: ["alerts.yml", "database-alerts.yml", "../controller/alerts.yml"])
    func runbooks(file: String) throws {
        let rules = try text(file).components(separatedBy: "- alert: ").dropFirst()
        #expect(!rules.isEmpty)
        for rule in rules {
            let name = String(rule.prefix { $0 != "\n" })
            // The critical rule of a pair refers to the annotations of the warning rule.
            let owner =
                rule.contains("annotations: *\(name)\n")
                ? rules.first(where: { $0.contains("annotations: &\(name)\n") }) : rule
            let annotations = owner ?? ""
            guard let link = annotations.firstMatch(of: #/runbook_url: '(docs/[\w/]+\.md)#(\S+)'/#)
            else {
                Issue.record("\(name) has no runbook_url")
                continue
            }
            let (page, anchor) = (String(link.1), String(link.2))
            if let kind = rule.firstMatch(of: #/kind="(\w+)"/#)?.1 {
                #expect(page == "docs/reference/problems.md" && anchor == "kind-\(kind)", "\(name)")
                #expect(annotations.contains("`matriarch explain \(kind)`"), "\(name)")
            }
            let anchors = try text("../../\(page)").components(separatedBy: "\n")
                .filter { $0.hasPrefix("#") }.map(Self.anchor(of:))
            #expect(anchors.contains(anchor), "\(name) links to \(page)#\(anchor)")
        }
    }

    /// The anchor that GitHub and GitLab give to a Markdown heading.
    private static func anchor(of heading: String) -> String {
        heading.drop { $0 == "#" || $0 == " " }.lowercased()
            .filter { $0.isLetter || $0.isNumber || "-_ ".contains($0) }
            .replacing(" ", with: "-")
    }

    /// A severity that is made of the value makes another alert of it with each change, which then waits anew.
    @Test(
        "yellow and red must be alerts of their own", arguments: [Concern.Level.warning, .critical])
    func severities(level: Concern.Level) throws {
        let rules = try text("alerts.yml").split(separator: "- alert:")
        for kind in try Scenario.concerns(level) {
            let rule = ["{kind=\"\(kind)\"}", "severity: \(level.rawValue)"]
            #expect(rules.contains { text in rule.allSatisfy { text.contains($0) } }, "\(kind)")
        }
    }

    @Test(
        "each trouble must wake somebody, as urgently as Matriarch says",
        .enabled(if: program("promtool") != nil, "needs promtool"))
    func urgency() throws {
        /// A line for each, with the level as its object.
        func lines(_ level: Concern.Level, _ line: (String) -> String) throws -> String {
            try Scenario.concerns(level).map { "      - \(line($0))\n" }.joined()
        }
        func series(_ level: Concern.Level, _ value: Int) throws -> String {
            try lines(level) {
                "{ series: 'matriarch_concern{kind=\"\($0)\",object=\"\(level.rawValue)\"}',"
                    + " values: '\(value)x180' }"
            }
        }
        func alerts(_ level: Concern.Level) throws -> String {
            try lines(level) {
                let labels = "kind=\"\($0)\",object=\"\(level.rawValue)\",alertstate=\"firing\""
                return
                    "{ eval_time: 2h, expr: 'count(ALERTS{\(labels),severity=\"\(level.rawValue)\"})',"
                    + " exp_samples: [{ labels: '{}', value: 1 }] }"
            }
        }
        let tests = """
            rule_files: ['\(Self.place.path)/alerts.yml']
            evaluation_interval: 1m
            tests:
              - interval: 1m
                input_series:
            \(try series(.warning, 1) + series(.critical, 2))    promql_expr_test:
            \(try alerts(.warning) + alerts(.critical))
                  - { eval_time: 2h, expr: 'ALERTS{object="warning",severity="critical"}', exp_samples: [] }

            """
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).yml")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(tests.utf8).write(to: file)
        let program = try #require(Self.program("promtool"))
        let outcome = try Running([program, "test", "rules", file.path]).end()
        #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
    }

    @Test(
        "what they and the manual name must be a metric",
        arguments: [
            "alerts.yml", "dashboard.json", "../../docs/operate/monitoring.md",
            "../../docs/repair/runbook.md",
        ])
    func metrics(file: String) throws {
        let metrics = ClusterStatus.metrics([ClusterStatus(try converged().look())])
        for match in try text(file).matches(of: #/\bmatriarch_[a-z_]+/#) {
            #expect(metrics.contains("# TYPE \(match.0) gauge\n"), "\(match.0)")
        }
    }

    private static func program(_ name: String) -> String? {
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        let folders = [root.path + "/.build/tools"] + path.split(separator: ":").map(String.init)
        return folders.map { "\($0)/\(name)" }.first(where: FileManager.default.isExecutableFile)
    }

    @Test(
        "Prometheus' and Alertmanager's own checkers must take them",
        .enabled(
            if: program("promtool") != nil && program("amtool") != nil,
            "needs promtool and amtool"),
        arguments: [
            [
                "promtool", "check", "rules", "alerts.yml", "database-alerts.yml",
                "../controller/alerts.yml",
            ],
            ["promtool", "test", "rules", "database-alerts.test.yml"],
            ["promtool", "test", "rules", "alerts.test.yml"],
            ["amtool", "check-config", "alertmanager.yml"],
        ])
    func checkers(command: [String]) throws {
        let program = try #require(Self.program(command[0]))
        let outcome = try Running(
            ["/bin/sh", "-c", "cd \"$0\" && exec \"$@\"", Self.place.path, program]
                + command.dropFirst()
        ).end()
        #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
    }
}
