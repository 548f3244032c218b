@testable import Core
import Testing

@Suite("The archive of report")
struct ReportFilesTests {
    private let observed = Observed(
        nodes: [
            "hil-1": .known(
                ObservedNode(containers: [
                    ObservedContainer(
                        id: "c1", service: "postgres-1", image: Scenario.image, imageID: "i1",
                        environment: ["PGPASSWORD_OTHER": ObservedText("Sunny-Harbor-42")])
                ]))
        ],
        configuration: .known(
            .object(["archive_command": .string("curl -u app:Sunny-Harbor-42 \"%p\"")])))

    private func text(_ path: String, withStatements: Bool = false) throws -> String {
        var report = ReportFiles(observed.redactor(), withStatements: withStatements)
        report.add("plan.txt", "a plan", "tried Sunny-Harbor-42\n\nagain\n")
        let saved = SavedObservation(
            cluster: "shop", key: "00ff", isForOthers: true, observed: observed)
        report.add(observation: try saved.json())
        report.add(logs: [
            [
                LogLine(
                    time: "2026-12-21T12:00:02Z", source: "postgres-1", text: "\u{1b}]0;x\u{7}"),
                LogLine(
                    time: "2026-12-21T12:00:03Z", source: "postgres-1",
                    text: "LOG (a@b): statement: alter role ada password 'tiger'"),
            ],
            [
                LogLine(
                    time: "2026-12-21T12:00:01Z", source: "postgres-1", text: "with Sunny-Harbor-42"
                )
            ],
        ])
        return try #require(report.all.first { $0.path == path }).text
    }

    @Test("no file has a password or acts on a terminal, and its lines are in order")
    func files() throws {
        #expect(try text("plan.txt") == "tried (sensitive)\n\nagain\n")
        #expect(
            try text("logs/postgres-1.log") == """
                2026-12-21T12:00:01Z with (sensitive)
                2026-12-21T12:00:02Z \\u{1b}]0;x\\u{7}
                2026-12-21T12:00:03Z LOG (a@b): statement: alter role …

                """)
        #expect(
            try text("logs/postgres-1.log", withStatements: true).hasSuffix(
                "statement: alter role ada password '(sensitive)'\n"))
    }

    @Test("its observation can be read, and has no key and no password")
    func observation() throws {
        let text = try text("observation.json")
        let saved = try SavedObservation(json: text)
        #expect(saved.observed.key == nil)
        #expect(!text.contains("Harbor"))
        #expect(
            saved.observed.configuration?.value?["archive_command"]?.string
                == "curl -u app:(sensitive) \"%p\"")
    }

    @Test("its list names every file, and what is left in")
    func contents() throws {
        let text = try text("contents.txt")
        for path in ["plan.txt", "observation.json", "logs/postgres-1.log"] {
            #expect(text.contains("\n  \(path) "))
        }
        #expect(
            text.hasPrefix("Removed: passwords, SQL statements and row values. Still included: "))
        #expect(text.contains("- SQL statements except for their first words"))
        // Whoever posts it has to know.
        #expect(text.contains("some with an email address (history.txt)\n"))
        #expect(
            text.split(separator: "\n")[0].contains(
                "user names, some with an email address, in history.txt"))
        let other = try self.text("contents.txt", withStatements: true)
        #expect(other.hasPrefix("Removed: passwords. Still included: "))
        #expect(!other.contains("- SQL statements"))
    }
}
