import Foundation
import TestProcesses
import Testing

/// `scripts/run-tests`, with a made-up `swift` that says what the real one says.
@Suite("What a run of tests says first", .needs("python3"), .ownThreads)
struct TestRunnerTests {
    private let folder: Folder
    private static let script = Checkout.root
        .appending(path: "scripts/run-tests").path

    init() throws {
        folder = try Folder()
        try writeProgram(
            """
            #!/bin/sh
            for word; do events=$word; done
            cat events > "$events"
            cat log
            exit "$(cat status)"
            """, to: folder.url.appending(path: "swift"))
    }

    /// - Returns: the status and the lines, but for the last: the log's name.
    private func run(
        _ arguments: String..., events: [String], log: String, status: Int32,
        environment: [String: String] = [:]
    ) throws -> (status: Int32, text: String) {
        _ = try folder.write(events.map { $0 + "\n" }.joined(), to: "events")
        _ = try folder.write(log, to: "log")
        _ = try folder.write("\(status)", to: "status")
        let path = folder.url.path
        let outcome = try Running(
            ["env", "-C", path, Self.script] + arguments,
            environment: environment.merging(["PATH": "\(path):/usr/bin:/bin"]) { $1 }
        ).end()
        let lines = outcome.output.split(separator: "\n", omittingEmptySubsequences: false)
        let name = try #require(lines.dropLast().last?.split(separator: " ").last)
        #expect(try String(contentsOf: folder.url.appending(path: name), encoding: .utf8) == log)
        return (outcome.status, lines.dropLast(2).joined(separator: "\n"))
    }

    private func test(_ name: String, _ title: String) -> String {
        #"{"kind": "test", "payload": {"kind": "function", "id": "A.BTests/\#(name)/B.swift:1:2","#
            + #" "name": "\#(name)", "displayName": "\#(title)"}}"#
    }

    private func event(_ kind: String, _ name: String = "", _ more: String = "") -> String {
        #"{"kind": "event", "payload": {"kind": "\#(kind)","#
            + #" "testID": "A.BTests/\#(name)/B.swift:1:2"\#(more)}}"#
    }

    private func issue(_ name: String, _ text: String, isKnown: Bool = false) -> String {
        event(
            "issueRecorded", name,
            #", "issue": {"isKnown": \#(isKnown), "sourceLocation": {"fileID": "A/B.swift", "line": 7,"#
                + #" "column": 9}}, "messages": [{"text": "\#(text)"}, {"text": "two\nlines"}]"#)
    }

    @Test("a failed test is named with its message and the command that runs it alone")
    func failure() throws {
        let result = try run(
            "-c", "release", "--skip-build", "--skip", "LabTests",
            events: [
                test("adds(to:)", "sums must be right"), test("knows()", "known"),
                event("testStarted", "adds(to:)"), event("testStarted", "knows()"),
                issue("knows()", "still wrong", isKnown: true),
                issue("adds(to:)", "Expectation failed"),
                event("testEnded", "adds(to:)"), event("testEnded", "knows()"), event("runEnded"),
            ],
            log: """
                ✘ Test "sums must be right" recorded an issue with 1 argument to → 2 at \
                B.swift:7:9: Expectation failed

                """,
            status: 1)
        #expect(result.status == 1)
        #expect(
            result.text == """
                ✘ sums must be right
                  swift test -c release --filter 'A.BTests/adds\\(to:\\)'
                  B.swift:7 with 1 argument to → 2: Expectation failed
                    two
                    lines
                2 of 2 tests done, 1 failed
                """)
    }

    /// The third is passed over, the second has ended.
    private var interrupted: [String] {
        ["one()", "two()", "three()", "four()"].map { test($0, "title of \($0)") }
            + [event("testSkipped", "three()")]
            + ["one()", "two()", "four()"].map { event("testStarted", $0) }
            + [event("testEnded", "two()")]
    }

    @Test("a crash is told with its reason, its place and the test that crashed")
    func crash() throws {
        let result = try run(
            events: interrupted,
            log: """
                A/B.swift:22: Fatal error: oh
                Thread 4 "pool" crashed:
                  0      0x00007f29 _assertionFailure(_:_:) + 225 in libswiftCore.so
                  1 [ra] 0x00005557 BTests.one() + 105 in x.xctest at \(folder.url.path)/B.swift:22:9
                error: Process 'x.xctest' exited with unexpected signal code 4

                """,
            status: 1)
        #expect(result.status == 1)
        #expect(
            result.text == """
                The test process crashed or was ended: it exited with unexpected signal code 4
                  A/B.swift:22: Fatal error: oh
                  in BTests.one() at B.swift:22:9
                This test crashed:
                  title of one()
                    swift test --filter 'A.BTests/one\\(\\)'
                1 of 3 tests done, 0 failed
                """)
    }

    @Test("where nothing tells which test ended the process, those that ran are named")
    func killed() throws {
        let result = try run(
            events: interrupted, log: "error: 'x.xctest' exited with unexpected signal code 9\n",
            status: 1, environment: ["MATRIARCH_LAB_IS_OURS": "1", "MATRIARCH_FAULTS": "kill|cut"])
        let lab = "MATRIARCH_FAULTS='kill|cut' scripts/with-lab"
        #expect(
            result.text == """
                The test process crashed or was ended: it exited with unexpected signal code 9
                These tests were running, the latest first:
                  title of four()
                    \(lab) swift test --filter 'A.BTests/four\\(\\)'
                  title of one()
                    \(lab) swift test --filter 'A.BTests/one\\(\\)'
                1 of 3 tests done, 0 failed
                """)
    }

    @Test("a filter that no test matches is a failure, and no good run")
    func misspelt() throws {
        let events = [test("one()", "ends"), event("testEnded", "one()"), event("runEnded")]
        let result = try run(
            "--filter", "BTests/one", "--filter=BTests/two", events: events, log: "", status: 0)
        #expect(result.status == 1)
        #expect(result.text == "1 tests passed\nno test matches BTests/two")
        #expect(try run("--filter", "one\\(", events: events, log: "", status: 0).status == 0)
    }

    @Test("a skipped test is named with its reason, and fails a run that allows no skips")
    func skipped() throws {
        let message = #", "messages": [{"text": "Test \"logs in\" skipped: \"needs root\""}]"#
        let events = [
            test("one()", "logs in"), event("testSkipped", "one()", message), event("runEnded"),
        ]
        let allowed = try run(events: events, log: "", status: 0)
        #expect(allowed.status == 0)
        #expect(allowed.text == "1 skipped (needs root): logs in\n0 tests passed")
        let refused = try run(
            events: events, log: "", status: 0, environment: ["MATRIARCH_NO_SKIPS": "1"])
        #expect(refused.status == 1)
        #expect(
            refused.text == allowed.text
                + "\nMATRIARCH_NO_SKIPS is set, so a skipped test is a failure.")
    }

    /// They were read as text, and a character that was written in part ended the runner.
    @Test("events that arrive in pieces are put together")
    func pieces() throws {
        let line = Array((test("one()", "a → b") + "\n").utf8)
        let arrow = try #require(line.firstIndex(of: 0xe2)) + 1
        try writeProgram(
            """
            #!/bin/sh
            for word; do events=$word; done
            head -c \(arrow) events > "$events"
            sleep 1
            tail -c +\(arrow + 1) events >> "$events"
            """, to: folder.url.appending(path: "swift"))
        let events = [test("one()", "a → b"), event("testEnded", "one()"), event("runEnded")]
        #expect(try run(events: events, log: "", status: 0).text == "1 tests passed")
    }

    @Test("a build that fails shows the compiler's errors, and a good run is one line")
    func build() throws {
        let broken = try run(
            events: [], log: "[1/2] Compiling\nB.swift:1:1: error: no such type\n", status: 1)
        #expect(broken.status == 1)
        #expect(broken.text == "B.swift:1:1: error: no such type\n0 of 0 tests done, 0 failed")
        let good = try run(
            events: [test("one()", "ends"), event("testEnded", "one()"), event("runEnded")],
            log: "◇ started\nmeasured: 3 rows\n| fault |\n✔ passed\n", status: 0)
        #expect(good.status == 0)
        #expect(good.text == "measured: 3 rows\n| fault |\n1 tests passed")
    }
}
