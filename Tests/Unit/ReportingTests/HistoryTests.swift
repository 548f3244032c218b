@testable import Core
import FoundationEssentials
import TestProcesses
import Testing

@Suite("The history as people and machines read it")
struct HistoryTests {
    private let started = ApplyRecord(
        author: Author(
            apply: "20261124T182133Z-1f9a3c0b", who: "ada@laptop",
            manifestDigest: "ab12cd34ef56ab78", commit: "c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00",
            version: "0.1.0"),
        cluster: "shop", plan: "1f9a3c0b12ab", stepCount: 2, startedAt: "2026-11-24T18:21:33Z")
    private let report = Report(
        outcome: .stopped("recreate:postgres-2: does not stream"),
        steps: [
            StepReport(id: "pull:hil-1", outcome: .succeeded, duration: .milliseconds(2500)),
            StepReport(id: "recreate:postgres-2", outcome: .failed("does not stream")),
        ], duration: .seconds(605))

    private func told(_ records: [ApplyRecord], limit: Int = 20, running: Set<String> = [])
        -> HistoryReport
    {
        let lines = records.map { $0.json.canonicalText + "\n" }.joined()
        return HistoryReport(
            cluster: "shop",
            history: ApplyHistory(
                ["hil-1": Array(lines.utf8), "hil-2": Array((lines + "torn\n").utf8)],
                running: running),
            limit: limit, unreachable: ["hil-3": "no route\u{1b}[2J"])
    }

    /// One that stopped, and a later one by a pipeline that never ended.
    private var records: [ApplyRecord] {
        var ended = started
        ended.ending = ApplyRecord.Ending(report, at: "2026-11-24T18:31:38Z")
        var later = started
        later.author.apply = "20261124T190000Z-00000000"
        later.startedAt = "2026-11-24T19:00:00Z"
        later.author.who = "runner@ci\u{1b}[31m"
        later.author.actor = .person("octo")
        later.author.commit = nil
        return [started, ended, later]
    }

    @Test("the latest first, with what failed and why; a crash is told; hostile text is inert")
    func text() {
        #expect(
            HistoryText.render(told(records)) == """
                shop: 2 applies

                2026-11-24T19:00:00Z  did not finish (killed or disconnected), 2 steps
                  by        runner@ci\\u{1b}[31m, for octo
                  apply     20261124T190000Z-00000000, plan 1f9a3c0b12ab
                  manifest  ab12cd34ef56
                  on        hil-1, hil-2

                2026-11-24T18:21:33Z  stopped, 1 of 2 steps in 10m05s
                  by        ada@laptop
                  apply     20261124T182133Z-1f9a3c0b, plan 1f9a3c0b12ab
                  manifest  ab12cd34ef56, commit c0ffee00c0ff
                  on        hil-1, hil-2
                  because   recreate:postgres-2: does not stream
                    succeeded  pull:hil-1 (2.5s)
                    failed     recreate:postgres-2: does not stream

                hil-3 could not be checked: no route\\u{1b}[2J
                skipped 1 line on hil-2 that could not be read

                """)
    }

    private let proven = CommandRecord.Ending(
        "succeeded", "restored in 4m10s; 12 s of data would have been lost", after: .seconds(271))
    private let damaged = CommandRecord.Ending(
        "failed", "The backup is damaged: a part of it is missing.", after: .seconds(3))

    /// A job that ran again was told that its plan is stale, though it had been applied.
    @Test("an apply of a reviewed plan is found where it did all, by the same manifest")
    func appliedPlan() throws {
        let plan = try #require(
            try ReviewedPlan.all(
                json: #"{"format_version": "1.0", "cluster": "shop", "steps": [{"id": "pull:a","#
                    + #" "action": {"type": "image", "verb": "pull", "node": "a"}}]}"#
            ).first)
        var record = started
        record.plan = plan.identity
        let done = Report(outcome: .completed, steps: [], duration: .zero)
        record.ending = ApplyRecord.Ending(done, at: "2026-11-24T18:31:38Z")
        func found(_ record: ApplyRecord, by manifest: String) -> ApplyRecord? {
            told([record]).history.apply(of: plan, by: manifest)
        }
        #expect(found(record, by: "ab12cd34ef56ab78")?.startedAt == record.startedAt)
        #expect(found(record, by: "another") == nil)
        record.ending = ApplyRecord.Ending(report, at: "2026-11-24T18:31:38Z")
        #expect(found(record, by: "ab12cd34ef56ab78") == nil)
    }

    /// Written apart from the applies, as a person ran them.
    private var commands: HistoryReport {
        func line(
            _ command: String, _ words: [String], _ container: String?, at time: String,
            _ ending: CommandRecord.Ending? = nil
        ) -> String {
            var record = CommandRecord(
                cluster: "shop", command: command, words: words, container: container,
                who: "ada@laptop", actor: container == nil ? "octo" : nil,
                startedAt: "2026-11-24T\(time)Z", version: "0.1.0")
            record.ending = ending
            return JSONValue.object(record.fields).canonicalText + "\n"
        }
        let lines =
            [
                "hil-1": line("psql", [], "postgres-1", at: "18:40:02")
                    + line("maintain", ["apt-get", "upgrade"], nil, at: "18:40:07"),
                "hil-2": line("run", ["pg_dump", "shop"], "postgres-2\u{1b}", at: "18:40:05")
                    + line("backup verify", [], nil, at: "18:41:00")
                    + line("backup verify", [], nil, at: "18:50:00")
                    + line("backup verify", [], nil, at: "18:41:00", proven)
                    + line("backup verify", [], nil, at: "18:50:00", damaged)
                    + line("backup now", [], nil, at: "18:55:00"),
            ] as [NodeName: String]
        return HistoryReport(
            cluster: "shop", history: ApplyHistory(lines.mapValues { Array($0.utf8) }), limit: 20,
            unreachable: [:])
    }

    /// A proof that failed was nowhere in it.
    @Test("what people ran is told apart, the latest first, with what came out of a proof")
    func ran() {
        #expect(
            HistoryText.render(commands) == """
                shop: 0 applies

                commands run by users
                  2026-11-24T18:55:00Z  backup now on hil-2, by ada@laptop, for octo
                  2026-11-24T18:50:00Z  backup verify on hil-2, by ada@laptop, for octo, failed \
                after 3.0s: The backup is damaged: a part of it is missing.
                  2026-11-24T18:41:00Z  backup verify on hil-2, by ada@laptop, for octo, succeeded \
                after 4m31s: restored in 4m10s; 12 s of data would have been lost
                  2026-11-24T18:40:07Z  maintain: apt-get on hil-1, by ada@laptop, for octo
                  2026-11-24T18:40:05Z  run: pg_dump in postgres-2\\u{1b} on hil-2, by ada@laptop
                  2026-11-24T18:40:02Z  psql in postgres-1 on hil-1, by ada@laptop

                """)
    }

    @Test("one whose lock is held runs; the limit says how much is left out")
    func running() {
        let text = HistoryText.render(
            told(records, limit: 1, running: ["20261124T190000Z-00000000"]))
        #expect(text.hasPrefix("shop: 2 applies, the latest 1\n"))
        #expect(text.contains("\n2026-11-24T19:00:00Z  running, 2 steps\n"))
        #expect(!text.contains("18:21:33"))
    }

    @Test("the JSON fits its published schema, whatever the outcome")
    func schema() throws {
        let root = Checkout.root
        let data = try Data(contentsOf: root.appending(path: "schema/history.schema.json"))
        let schema = JSONSchema(root: try JSONDecoder().decode(JSONValue.self, from: data))
        let text = HistoryJSON.render([told(records), told([], limit: 0), commands])
        let value = try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
        #expect(schema.faults(of: value) == [])
        #expect(text.contains(#""outcome": "did_not_end""#))
        #expect(value["format_version"] == .string("1.0"))
    }
}
