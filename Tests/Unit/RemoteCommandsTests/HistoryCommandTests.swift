@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("The history on a node", .ownThreads)
struct HistoryCommandTests {
    private let scratch: Scratch
    private let project: Project
    private let quiet = Shell.Answer(status: 0, output: "", errors: "")

    init() throws {
        scratch = try Scratch()
        project = Project(name: "crm", directory: scratch.path)
    }

    private func append(_ number: Int64, padding: Int = 0, largest: Int = 1 << 20) throws -> Command
    {
        try HistoryCommands.append(
            .object([
                "n": .int(number), "padding": .string(String(repeating: "x", count: padding)),
            ]), in: project, largest: largest)
    }

    private func line(_ number: Int, padding: Int = 0) -> String {
        "{\"n\":\(number),\"padding\":\"\(String(repeating: "x", count: padding))\"}\n"
    }

    @Test("grows by a line, and is read back", arguments: Shell.different)
    func grows(shell: Shell) throws {
        let read = try HistoryCommands.question(in: project, on: "n-1").script.get()
        #expect(try shell.run(read) == quiet)
        for number in Int64(1)...2 { #expect(try shell.run(try append(number).script) == quiet) }
        #expect(
            try shell.run(read)
                == Shell.Answer(status: 0, output: line(1) + line(2) + "\n", errors: ""))
        #expect(
            try scratch.names() == [
                "state", "state/.history.lock", "state/history.jsonl",
            ])
    }

    @Test(
        "the last apply of the manifest is found behind later operations, by the server's clock",
        arguments: Shell.different)
    func lastApply(shell: Shell) throws {
        func read() throws -> LastApply? {
            let question = LastApply.question(
                about: ["state/.history.lock", "gone"], in: project, on: "n-1")
            let answer = try shell.run(question.script.get())
            #expect(answer.status == 0)
            return LastApply(Array(answer.output.utf8))
        }
        func add(_ step: String, manifest: String, minute: Int, outcome: String = "completed")
            throws
        {
            let line = JSONValue.object([
                "manifest_sha256": .string(manifest), "outcome": .string(outcome),
                "ended_at": .string("2001-01-01T10:\(minute):00Z"),
                "steps": .array([.object(["id": .string(step)])]),
            ])
            #expect(try shell.run(HistoryCommands.append(line, in: project).script) == quiet)
        }
        #expect(try read() == nil)
        try add("write:n-1", manifest: "applied", minute: 10)
        try add("restart:postgres-1", manifest: "edited", minute: 30)
        let apply = try #require(try read())
        #expect(apply.manifest == "applied" && apply.rendering == nil)
        let now = try #require(apply.changedAt["state/.history.lock"])
        #expect(abs(now - 1200 - apply.endedAt) < 60 && apply.changedAt.count == 1)
        try add("write:n-1", manifest: "edited", minute: 40, outcome: "stopped")
        #expect(try read() == nil)
    }

    /// `cat` stands for what a person runs.
    private func noted() throws -> Script {
        let record = CommandRecord(
            cluster: "crm", command: "psql", container: "postgres-1", who: "o'neill@laptop",
            startedAt: "2026-11-24T18:21:33Z", version: "0.1.0")
        return try Script("exec cat\n", input: .plain("select 1;\n"), limit: .seconds(9))
            .noted(record, in: project)
    }

    @Test(
        "what a person runs is in it first, and gets all of its input", arguments: Shell.different)
    func notes(shell: Shell) throws {
        try FileManager.default.createDirectory(
            atPath: scratch.path + "/state", withIntermediateDirectories: true)
        let done = Shell.Answer(status: 0, output: "select 1;\n", errors: "")
        #expect(try shell.run(noted()) == done)
        let line =
            #"{"cluster":"crm","command":"psql","container":"postgres-1","format_version":"1.0","#
            + #""started_at":"2026-11-24T18:21:33Z","version":"0.1.0","who":"o'neill@laptop"}"#
        #expect(try scratch.text("state/commands.jsonl") == line + "\n")
        let history = try HistoryCommands.question(in: project, on: "n-1").script.get()
        #expect(try shell.run(history).output == line + "\n\n")
    }

    @Test(
        "what cannot be noted runs all the same, and says so in a line", arguments: Shell.different)
    func holdsNobodyUp(shell: Shell) throws {
        try scratch.write("", to: "state")
        let answer = try shell.run(noted())
        #expect(answer.status == 0 && answer.output == "select 1;\n")
        #expect(
            answer.errors.hasPrefix(
                "matriarch: this command could not be recorded in the server's history: "))
        #expect(answer.errors.split(separator: "\n").count == 1)
        // Where nothing was applied yet there is no history.
        let elsewhere = Project(name: "crm", directory: scratch.path + "/none")
        let record = CommandRecord(
            cluster: "crm", command: "psql", who: "ada", startedAt: "", version: "")
        let script = try Script("echo done\n", limit: .seconds(9)).noted(record, in: elsewhere)
        #expect(try shell.run(script) == Shell.Answer(status: 0, output: "done\n", errors: ""))
    }

    @Test("a folder that this user may not enter is not told as one without an apply")
    func closed() throws {
        let shell = Shell(
            arguments: getuid() == 0
                ? ["/usr/bin/setpriv", "--reuid=65534", "--clear-groups", "/bin/sh"] : ["/bin/sh"])
        let history = try HistoryCommands.question(in: project, on: "n-1").script.get()
        let lock = try LockCommands.question(in: project, on: "n-1").script.get()
        #expect(try shell.run(history) == quiet)
        #expect(try shell.run(lock).output == "free\n")
        unsafe chmod(scratch.path, 0)
        defer { unsafe chmod(scratch.path, 0o700) }
        for script in [history, lock] {
            let answer = try shell.run(script)
            #expect(answer.status != 0 && answer.output == "" && answer.errors.contains("cd"))
        }
    }

    @Test("writers at the same time lose nothing of each other", arguments: Shell.different)
    func concurrent(shell: Shell) throws {
        var writers: [Running] = []
        for number in Int64(0)..<16 {
            writers.append(try shell.start(try append(number, padding: 9000).script))
        }
        for writer in writers { #expect(writer.end().status == 0) }
        let lines = try scratch.text("state/history.jsonl").split(separator: "\n")
        let written = (0..<16).map { String(line($0, padding: 9000).dropLast()) }
        #expect(lines.map(String.init).sorted() == written.sorted())
        #expect(lines.count == 16)
    }

    @Test(
        "the half line of a writer that crashed costs the next one nothing",
        arguments: Shell.different)
    func torn(shell: Shell) throws {
        #expect(try shell.run(try append(1).script) == quiet)
        try scratch.write(line(1) + "{\"n\":2,\"pad", to: "state/history.jsonl")
        #expect(try shell.run(try append(3).script) == quiet)
        #expect(
            try scratch.text("state/history.jsonl") == line(1) + "{\"n\":2,\"pad\n" + line(3))
    }

    @Test("a line that does not arrive whole is not written", arguments: Shell.different)
    func cut(shell: Shell) throws {
        let command = try append(1, padding: 100)
        #expect(
            try shell.run(command.script, truncatingInputTo: 50)
                == Shell.Answer(
                    status: 74, output: "",
                    errors: "the history entry arrived incomplete; nothing was written\n"))
        #expect(try scratch.names() == ["state"])
    }

    @Test(
        "the file stays within its bound, and keeps the newest lines whole",
        arguments: Shell.different)
    func bounded(shell: Shell) throws {
        for number in Int64(1)...14 {
            #expect(
                try shell.run(try append(number, padding: 80, largest: 700).script) == quiet)
            #expect(try scratch.text("state/history.jsonl").utf8.count <= 700)
        }
        let lines = try scratch.text("state/history.jsonl").split(separator: "\n")
        #expect(lines.count >= 3)
        let newest = (15 - lines.count...14).map {
            String(line($0, padding: 80).dropLast())
        }
        #expect(lines.map(String.init) == newest)
    }

    /// Of two thousand records and one longer than half the bound, nothing was left.
    @Test("the newest line stays, however long it is", arguments: Shell.different)
    func longest(shell: Shell) throws {
        for number in Int64(1)...5 {
            #expect(
                try shell.run(try append(number, padding: 80, largest: 700).script) == quiet)
        }
        #expect(try shell.run(try append(6, padding: 600, largest: 700).script) == quiet)
        #expect(try scratch.text("state/history.jsonl") == line(6, padding: 600))
        #expect(try shell.run(try append(7, padding: 80, largest: 700).script) == quiet)
        #expect(try scratch.text("state/history.jsonl").hasSuffix(line(7, padding: 80)))
    }
}
