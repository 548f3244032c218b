@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("What is held on a node", .ownThreads)
struct HoldTests {
    let scratch: Scratch

    init() throws {
        scratch = try Scratch()
        try scratch.write("", to: "log")
    }

    /// Notes what is done in `log`.
    private func start(
        _ shell: Shell, take: String = ":", release: String = ":", whenAbandoned: String? = nil,
        limit: Duration = .seconds(60), patience: Duration = .seconds(60)
    ) throws -> Running {
        let log = "'\(scratch.path)/log'"
        let hold = Hold(
            "clients wait", on: "n-1", take: "echo it\necho taken >> \(log)\n\(take)",
            release: "\(release)\necho released >> \(log)",
            whenAbandoned: whenAbandoned.map { ("echo abandoned >> \(log)\n\($0)", .seconds(3)) },
            limit: limit, patience: patience)
        return try shell.start(hold.command.script)
    }

    private func log() throws -> [Substring] { try scratch.text("log").split(separator: "\n") }

    @Test("is let go once the input of its command ends", arguments: Shell.different)
    func ends(shell: Shell) throws {
        let held = try start(shell)
        #expect(held.firstOutput() == "held\n")
        #expect(try log() == ["taken"])
        #expect(held.end().status == 0)
        #expect(held.output == "held\n")
        #expect(try log() == ["taken", "released"])
    }

    @Test(
        "waits for the step's outcome only if the connection closes without a release",
        arguments: Shell.different)
    func abandoned(shell: Shell) throws {
        let released = try start(shell, whenAbandoned: "exec sleep 600")
        #expect(released.firstOutput() == "held\n")
        #expect(released.release().status == 0)
        #expect(try log() == ["taken", "released"])
        let abandoned = try start(shell, whenAbandoned: "exec sleep 600")
        #expect(abandoned.firstOutput() == "held\n")
        #expect(abandoned.end().status == 0)
        #expect(try log().dropFirst(2) == ["taken", "abandoned", "released"])
    }

    @Test("is let go when nobody is heard of any more", arguments: Shell.different)
    func silence(shell: Shell) throws {
        let held = try start(shell, patience: .seconds(2))
        #expect(held.firstOutput() == "held\n")
        let later = ContinuousClock.now + .milliseconds(2500)
        try until("its patience is over", every: .milliseconds(50)) {
            held.say(Data("\n".utf8))
            return ContinuousClock.now > later
        }
        #expect(try log() == ["taken"])
        #expect(held.wait().status == 0)
        #expect(try log() == ["taken", "released"])
    }

    @Test(
        "is let go when any one process of its command is killed",
        arguments: Shell.different, 0..<3)
    func killed(shell: Shell, number: Int) throws {
        let held = try start(shell, patience: .seconds(3))
        #expect(held.firstOutput() == "held\n")
        let children = try String(
            contentsOfFile: "/proc/\(held.id)/task/\(held.id)/children", encoding: .utf8)
        let all = [held.id] + children.split(separator: " ").compactMap { pid_t($0) }
        #expect(all.count == 3)
        kill(all[number], SIGKILL)
        try until("it was let go") {
            if number > 0 { held.say(Data("\n".utf8)) }
            return try log() == ["taken", "released"]
        }
        held.end()
        #expect(try log() == ["taken", "released"])
    }

    @Test("is let go when all its processes are told to end", arguments: Shell.different)
    func signalled(shell: Shell) throws {
        let held = try start(shell)
        #expect(held.firstOutput() == "held\n")
        let children = try String(
            contentsOfFile: "/proc/\(held.id)/task/\(held.id)/children", encoding: .utf8)
        for id in [held.id] + children.split(separator: " ").compactMap({ pid_t($0) }) {
            kill(id, SIGTERM)
        }
        try until("it was let go") { try log() == ["taken", "released"] }
    }

    @Test("is let go where it was taken in part, or not in time", arguments: Shell.different)
    func notTaken(shell: Shell) throws {
        let failed = try start(shell, take: "echo no pooler >&2; exit 3").end()
        #expect(failed.status == 1)
        #expect(failed.output == "")
        #expect(failed.errors == "it\nno pooler\n")
        let late = try start(shell, take: "sleep 60", limit: .seconds(1)).wait()
        #expect(late.status == 1 && late.errors.hasSuffix("it took longer than 1 s\n"))
        #expect(try log() == ["taken", "released", "taken", "released"])
    }

    @Test("is let go at a later attempt where the first one fails", arguments: Shell.different)
    func again(shell: Shell) throws {
        let file = "'\(scratch.path)/tried'"
        let held = try start(shell, release: "[ -e \(file) ] || { touch \(file); exit 1; }")
        #expect(held.firstOutput() == "held\n")
        #expect(held.end().status == 0)
        #expect(try log() == ["taken", "released"])
    }
}

extension Running {
    /// Releases a hold as `HeldCommand` does, and waits until its command has exited.
    @discardableResult
    func release() -> Outcome {
        say(Data("released\n".utf8))
        return end()
    }
}
