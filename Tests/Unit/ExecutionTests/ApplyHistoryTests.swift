@testable import Core
import Testing

@Suite("What the nodes remember")
struct ApplyHistoryTests {
    private func record(_ apply: String, at start: String = "2026-11-24T18:21:33Z") -> ApplyRecord {
        ApplyRecord(
            author: Author(
                apply: apply, who: "ada@laptop", actor: .person("octo"), manifestDigest: "ab12",
                commit: "c0ffee", version: "0.1.0"),
            cluster: "shop", plan: "1f9a3c0b12ab", stepCount: 2, startedAt: start)
    }
    private func ended(_ record: ApplyRecord, at end: String = "2026-11-24T18:31:38Z")
        -> ApplyRecord
    {
        var record = record
        record.ending = ApplyRecord.Ending(report, at: end)
        return record
    }
    private let report = Report(
        outcome: .stopped("recreate:postgres-2: does not stream"),
        steps: [
            StepReport(id: "pull:hil-1", outcome: .succeeded, duration: .milliseconds(2500)),
            StepReport(id: "recreate:postgres-2", outcome: .failed("does not stream")),
        ], duration: .seconds(605))

    private func lines(_ records: ApplyRecord...) -> [UInt8] {
        Array(records.map { $0.json.canonicalText + "\n" }.joined().utf8)
    }

    @Test("an apply tells who, when, what and how it ended, on one line each")
    func line() {
        let start =
            #"{"actor":"octo","apply":"a-1","cluster":"shop","commit":"c0ffee","#
            + #""format_version":"1.0","manifest_sha256":"ab12","plan":"1f9a3c0b12ab","#
            + #""started_at":"2026-11-24T18:21:33Z","step_count":2,"version":"0.1.0","#
            + #""who":"ada@laptop"}"#
        #expect(record("a-1").json.canonicalText == start)
        let ended = self.ended(record("a-1"))
        #expect(
            ended.json.canonicalText
                == #"{"actor":"octo","apply":"a-1","cluster":"shop","commit":"c0ffee","#
                + #""ended_at":"2026-11-24T18:31:38Z","format_version":"1.0","#
                + #""manifest_sha256":"ab12","outcome":"stopped","plan":"1f9a3c0b12ab","#
                + #""reason":"recreate:postgres-2: does not stream","seconds":605.0,"#
                + #""started_at":"2026-11-24T18:21:33Z","step_count":2,"steps":["#
                + #"{"id":"pull:hil-1","outcome":"succeeded","seconds":2.5},"#
                + #"{"id":"recreate:postgres-2","outcome":"failed","reason":"does not stream"}],"#
                + #""version":"0.1.0","who":"ada@laptop"}"#)
    }

    @Test("what was written is what is read")
    func roundTrip() {
        let ended = self.ended(record("a-1"))
        let history = ApplyHistory(["n-1": lines(record("a-1"), ended)])
        #expect(
            history.entries == [ApplyHistory.Entry(record: ended, told: ["n-1": ended])])
        #expect(history.unreadable == [:])
    }

    @Test("nodes' records of one apply are one entry; the latest is first; an end anywhere counts")
    func merged() {
        let first = record("a-1", at: "2026-11-24T10:00:00Z")
        let firstEnd = ended(first, at: "2026-11-24T10:10:00Z")
        let second = record("b-1", at: "2026-11-24T11:00:00Z")
        let history = ApplyHistory([
            "n-2": lines(first, firstEnd), "n-1": lines(first, second),
        ])
        #expect(history.entries.map(\.record) == [second, firstEnd])
        #expect(history.entries.map(\.nodes) == [["n-1"], ["n-1", "n-2"]])
    }

    @Test("one that did not end is told from one that still runs by the lock")
    func running() {
        let record = self.record("a-1")
        #expect(ApplyHistory(["n-1": lines(record)]).entries.first?.isRunning == false)
        let history = ApplyHistory(["n-1": lines(record), "n-2": []], running: ["a-1"])
        #expect(history.entries.first?.isRunning == true)
        let ended = self.ended(record)
        #expect(
            ApplyHistory(["n-1": lines(record, ended)], running: ["a-1"]).entries.first?.isRunning
                == false)
    }

    @Test(
        "what people run is told by the name of its program, and by no other word of theirs",
        arguments: [
            (["pg_dump", "-U", "hunter2"], "pg_dump"), (["/usr/bin/env", "A=hunter2"], "env"),
            (["apt-get upgrade && echo hunter2"], "apt-get"), (["PASSWORD=hunter2", "x"], nil),
            (["PASSWORD=hunter2 x"], nil), ([], nil), ([""], nil), (["'hunter2'"], nil),
        ] as [([String], String?)])
    func commands(words: [String], program: String?) throws {
        let record = CommandRecord(
            cluster: "shop", command: "run", words: words, container: "postgres-1",
            who: "ada@laptop", startedAt: "2026-11-24T18:21:33Z", version: "0.1.0")
        #expect(record.program == program)
        let line = JSONValue.object(record.fields).canonicalText
        #expect(!line.contains("hunter2"))
        let history = ApplyHistory(["n-1": Array((line + "\n").utf8) + lines(self.record("a-1"))])
        #expect(history.commands == [ApplyHistory.Command(record: record, node: "n-1")])
        #expect(history.entries.count == 1 && history.unreadable.isEmpty)
    }

    @Test("garbage between records is counted and costs no record")
    func garbage() {
        let record = self.record("a-1")
        let bytes =
            Array("{\"apply\":\"torn\n\n[]\n{\"format_version\":\"2.0\"}\n".utf8) + [
                0xff, 0x00, 0x0a,
            ]
            + lines(record)
        let history = ApplyHistory(["n-1": bytes])
        #expect(history.entries.map(\.record) == [record])
        #expect(history.unreadable == ["n-1": 4])
    }

    /// One letter with any number of marks on it is one character.
    @Test(
        "the line of the longest plan with the longest reasons fits the nodes' bound",
        arguments: ["€", "e\u{301}", "\u{301}", "\u{1}", "\"", "\u{2028}", "🇩🇪"])
    func bounded(word: String) {
        let text = "x" + String(repeating: word, count: 5000)
        let steps = (0..<5000).map {
            StepReport(id: StepID("recreate:\($0)"), outcome: .failed(text), duration: .seconds(1))
        }
        var record = self.record("a-1")
        record.ending = ApplyRecord.Ending(
            Report(outcome: .stopped(text), steps: steps, duration: .zero),
            at: "2026-11-24T18:31:38Z")
        #expect(record.ending?.steps.count == 500)
        #expect(record.json.canonicalText.utf8.count < 1 << 19)
    }
}
