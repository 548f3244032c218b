@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("The lock on a node", .ownThreads)
struct LockCommandTests {
    let scratch: Scratch
    let project: Project
    let shell = Shell(arguments: ["/bin/sh"])

    init() throws {
        scratch = try Scratch()
        project = Project(name: "crm", directory: "\(scratch.path)/it's")
    }

    func hold(
        _ apply: String, saying holder: String = "{}", in shell: Shell? = nil,
        patience: Duration = .seconds(60)
    ) throws -> Running {
        try (shell ?? self.shell).start(
            try LockCommands.hold(by: apply, saying: holder, in: project, patience: patience)
                .script)
    }

    /// A command of an apply that ends when its input does.
    func working(_ apply: String, _ summary: String = "wait") throws -> Running {
        let command = Command(
            summary, Script("echo begun > '\(scratch.path)/begun'; cat", limit: .seconds(60)))
        let process = try shell.start(try command.underLock(of: apply, in: project).script)
        try until("the command began") { try scratch.names().contains("begun") }
        return process
    }

    @Test(
        "a second holder is refused and told who has it; the end of the first lets it in",
        arguments: Shell.different)
    func refused(shell: Shell) throws {
        let first = try hold("a-1", saying: "{\"who\":\n\"ada\"}", in: shell)
        #expect(first.firstOutput() == "held\n")
        let second = try hold("b-1", in: shell)
        #expect(second.firstOutput() == "")
        #expect(
            second.wait().errors
                == "a-1\n\(first.id)\n{\"who\": \"ada\"}\n")
        #expect(second.end().status == LockCommands.notFree)
        #expect(first.end().status == 0)
        #expect(
            try scratch.names() == ["it's", "it's/.matriarch.lock", "it's/.matriarch.work"])
        let third = try hold("b-2", in: shell)
        #expect(third.firstOutput() == "held\n")
        #expect(third.end().status == 0)
    }

    /// The cure of a full disk, a switchover, failed at its own lock.
    @Test(
        "a disk without room keeps nobody from the lock, nor lets a second one in",
        arguments: Shell.different)
    func fullDisk(shell: Shell) throws {
        try FileManager.default.createDirectory(
            atPath: project.directory, withIntermediateDirectories: true)
        // As an apply left it that was killed while there was room.
        try scratch.write("z-1\n1\n{}\n", to: "it's/.matriarch.lock.holder")
        // Whatever is written there has no room.
        try FileManager.default.createSymbolicLink(
            atPath: "\(project.directory)/.matriarch.lock.holder.new",
            withDestinationPath: "/dev/full")
        let first = try hold("a-1", saying: #"{"who":"ada"}"#, in: shell)
        #expect(first.firstOutput() == "held\n")
        let second = try hold("b-1", in: shell).end()
        #expect(second.status == LockCommands.notFree)
        #expect(second.errors == "a-1\n\(first.id)\n{}\n")
        let state = try shell.run(
            Script(Prelude.text + LockCommands.look(in: project), limit: .seconds(10)))
        #expect(state.output == "held\na-1\n\(first.id)\n{}\n")
        let own = try working("a-1")
        #expect(own.end().status == 0)
        let other = try Command("write", Script("echo wrong", limit: .seconds(10)))
            .underLock(of: "z-1", in: project)
        #expect(try shell.run(other.script).status == LockCommands.notFree)
        #expect(
            try shell.run(LockCommands.free(from: "a-1", in: project).script).status == 0)
        first.end()
        #expect(
            try scratch.names().filter { $0.hasPrefix("it's") }
                == ["it's", "it's/.matriarch.lock", "it's/.matriarch.work"])
    }

    @Test("a holder that was killed holds nothing from that moment on", arguments: Shell.different)
    func killed(shell: Shell) throws {
        let first = try hold("a-1", in: shell)
        #expect(first.firstOutput() == "held\n")
        kill(first.id, SIGKILL)
        first.wait()
        // The input of the first is still open: what it had started waits there.
        let second = try hold("b-1", in: shell)
        #expect(second.firstOutput() == "held\n")
        #expect(second.end().status == 0)
        first.end()
    }

    @Test(
        "a holder that says nothing more is let go, though nothing has closed its input",
        arguments: Shell.different)
    func silent(shell: Shell) throws {
        let first = try hold("a-1", in: shell, patience: .seconds(1))
        #expect(first.firstOutput() == "held\n")
        #expect(first.wait().status == 0)
        #expect(
            try scratch.names() == ["it's", "it's/.matriarch.lock", "it's/.matriarch.work"])
    }

    @Test("a holder that is heard of keeps the lock for longer than it may be silent")
    func beating() throws {
        let patience = Duration.seconds(2)
        let first = try hold("a-1", patience: patience)
        #expect(first.firstOutput() == "held\n")
        let later = ContinuousClock.now + patience + .milliseconds(500)
        try until("its patience is over", every: .milliseconds(50)) {
            first.say(Data("\n".utf8))
            return ContinuousClock.now > later
        }
        #expect(first.isRunning)
        let second = try hold("b-1")
        #expect(second.end().status == LockCommands.notFree)
        #expect(first.end().status == 0)
    }

    @Test(
        "a command that outlives its apply keeps the next one out, and is named",
        arguments: Shell.different)
    func stillWorking(shell: Shell) throws {
        let first = try hold("a-1", in: shell)
        #expect(first.firstOutput() == "held\n")
        let command = try working("a-1", "recreate\npostgres-2")
        #expect(first.end().status == 0)
        let second = try hold("b-1", in: shell)
        #expect(
            second.wait().errors
                == "\(command.id) recreate postgres-2\n")
        #expect(second.end().status == LockCommands.stillWorking)
        #expect(command.end().status == 0)
        let third = try hold("b-2", in: shell)
        #expect(third.firstOutput() == "held\n")
        #expect(third.end().status == 0)
    }

    @Test(
        "a command that arrives when the lock is another's, or nobody's, does nothing",
        arguments: Shell.different)
    func fenced(shell: Shell) throws {
        let command = try Command(
            "write", Script("echo > '\(scratch.path)/done'", limit: .seconds(60))
        ).underLock(of: "a-1", in: project)
        let refusal = Shell.Answer(
            status: LockCommands.notFree, output: "",
            errors: "the cluster's lock on this node is no longer held by this apply\n")
        let first = try hold("a-1", in: shell)
        #expect(first.firstOutput() == "held\n")
        #expect(first.end().status == 0)
        #expect(try shell.run(command.script) == refusal)
        let second = try hold("b-1", in: shell)
        #expect(second.firstOutput() == "held\n")
        #expect(try shell.run(command.script) == refusal)
        #expect(second.end().status == 0)
        let third = try hold("a-1", in: shell)
        #expect(third.firstOutput() == "held\n")
        #expect(try !scratch.names().contains("done"))
        #expect(try shell.run(command.script) == Shell.Answer(status: 0, output: "", errors: ""))
        #expect(try scratch.names().contains("done"))
        #expect(third.end().status == 0)
    }

    @Test(
        "a command under the lock keeps its status, its input, its complaints, and errors end it",
        arguments: Shell.different)
    func transparent(shell: Shell) throws {
        let lock = try hold("a-1", in: shell)
        #expect(lock.firstOutput() == "held\n")
        func run(_ text: String) throws -> Shell.Answer {
            try shell.run(
                Command(
                    "it's", Script(preluded: text, input: .plain("in\nput"), limit: .seconds(60))
                ).underLock(of: "a-1", in: project).script)
        }
        #expect(
            try run("cat\necho 'it'\"'\"'s' >&2\nexit 7\n")
                == Shell.Answer(status: 7, output: "", errors: "in\nputit's\n"))
        #expect(try run("false\necho not reached\n").status == 1)
        #expect(try run("kill -KILL $$\n").status == 137)
        #expect(lock.end().status == 0)
    }

    @Test(
        "a command whose reader has gone away, and that is hung up on, still goes to its end",
        arguments: Shell.different)
    func survives(shell: Shell) throws {
        let lock = try hold("a-1", in: shell)
        #expect(lock.firstOutput() == "held\n")
        let text = """
            echo > '\(scratch.path)/begun'
            cat > /dev/null
            for number in 1 2 3; do /bin/echo talk; /bin/echo talk >&2; done
            kill -HUP $$
            echo > '\(scratch.path)/done'

            """
        let reader = Pipe()
        let command = try shell.start(
            try Command("talk", Script(preluded: text, limit: .seconds(60)))
                .underLock(of: "a-1", in: project).script, output: reader.fileHandleForWriting)
        try until("the command began") { try scratch.names().contains("begun") }
        try reader.fileHandleForWriting.close()
        try reader.fileHandleForReading.close()
        kill(command.id, SIGHUP)
        command.end()
        #expect(try scratch.names().contains("done"))
        #expect(lock.end().status == 0)
    }

    @Test("whoever takes the lock clears away what a killed write had left half done")
    func leftovers() throws {
        try FileManager.default.createDirectory(
            atPath: "\(project.directory)/env", withIntermediateDirectories: true)
        for name in [
            ".matriarch-77", ".compose.yaml.matriarch-77", "env/.a.env.matriarch-77", "env/a.env",
            ".matriarch-network.lock",
        ] { try scratch.write("x", to: "it's/\(name)") }
        let lock = try hold("a-1")
        #expect(lock.firstOutput() == "held\n")
        #expect(lock.end().status == 0)
        #expect(
            try scratch.names() == [
                "it's", "it's/.matriarch-network.lock", "it's/.matriarch.lock",
                "it's/.matriarch.work", "it's/env", "it's/env/a.env",
            ])
    }

    @Test(
        "no other user can open a lock, and so hold it, nor one that an older version made",
        arguments: Shell.different)
    func closed(shell: Shell) throws {
        let locks = [
            ".matriarch.lock", ".matriarch.work", ".matriarch-network.lock", "state/.history.lock",
        ]
        try scratch.program("docker", "[ $1 != network ]")
        let names = locks.joined(separator: " ")
        let older = "mkdir -p state; touch \(names); chmod 644 \(names)"
        for preparing in ["rm -rf state .matriarch*", older] {
            for command in [
                try LockCommands.hold(by: "a-1", saying: "{}", in: project),
                try .composeUp(
                    "rest", in: project, recreating: false, grace: .seconds(1), limit: .seconds(9)),
                try HistoryCommands.append(.object([:]), in: project),
            ] {
                var script = command.script
                script.text =
                    "umask 022; mkdir -p \"\(project.directory)\"; cd \"\(project.directory)\"\n"
                    + "\(preparing)\n" + script.text
                let answer = try shell.run(script, path: scratch.path)
                #expect(answer.status == 0, "\(command.summary): \(answer.errors)")
                let used = locks.filter { (try? scratch.mode("it's/\($0)")) == 0o600 }
                #expect(used.count == (command.summary == "hold the lock" ? 2 : 1))
            }
        }
    }

    @Test(
        "a command does not wait for ever for a file that somebody else has locked",
        arguments: Shell.different)
    func kept(shell: Shell) throws {
        let lock = try hold("a-1", in: shell)
        #expect(lock.firstOutput() == "held\n")
        let file = "\(project.directory)/.matriarch.work"
        let other = try shell.start(
            Script("exec 8< \"\(file)\"; flock 8; echo in; cat", limit: .seconds(60)))
        #expect(other.firstOutput() == "in\n")
        let command = try Command("write", Script("echo done", limit: .seconds(60)))
            .underLock(of: "a-1", in: project, patience: .seconds(1))
        let refused =
            "another process holds \(file), so nothing was done; find the process with: "
            + "fuser -v \(file)\n"
        #expect(
            try shell.run(command.script)
                == Shell.Answer(status: LockCommands.notFree, output: "", errors: refused))
        #expect(other.end().status == 0)
        #expect(lock.end().status == 0)
    }

    @Test("the state of the lock is told without taking it", arguments: Shell.different)
    func status(shell: Shell) throws {
        let status = try LockCommands.question(in: project, on: "n-1").script.get()
        let free = Shell.Answer(status: 0, output: "free\n", errors: "")
        #expect(try shell.run(status) == free)
        let lock = try hold("a-1", saying: "{\"who\":\"ada\"}")
        #expect(lock.firstOutput() == "held\n")
        #expect(
            try shell.run(status)
                == Shell.Answer(
                    status: 0,
                    output: "held\na-1\n\(lock.id)\n{\"who\":\"ada\"}\n",
                    errors: ""))
        let command = try working("a-1", "recreate postgres-2")
        #expect(lock.end().status == 0)
        // What still runs keeps the lock from everybody: it was called free.
        #expect(
            try shell.run(status)
                == Shell.Answer(
                    status: 0, output: "working\n\(command.id) recreate postgres-2\n", errors: ""))
        #expect(command.end().status == 0)
        #expect(try shell.run(status) == free)
        // Its shell was killed, and what that had begun runs on: nobody is given the lock.
        let child = try shell.start(
            Script(
                "exec 8< '\(scratch.path)/it'\\''s/.matriarch.work'; flock -s 8; echo in; cat",
                limit: .seconds(60)))
        #expect(child.firstOutput() == "in\n")
        #expect(
            try shell.run(status) == Shell.Answer(status: 0, output: "working\n", errors: ""))
        #expect(child.end().status == 0)
    }

    @Test("the end of what still runs can be awaited")
    func awaiting() throws {
        let lock = try hold("a-1")
        #expect(lock.firstOutput() == "held\n")
        let command = try working("a-1")
        let question = Command.awaitEnd(in: project, on: "n-1", limit: .seconds(60))
        let wait = try shell.start(try question.script.get())
        try until("it has opened the file, and waits") {
            try shell.run(Script("ls -l /proc/\(wait.id)/fd/8", limit: .seconds(60))).status == 0
        }
        #expect(wait.isRunning)
        #expect(command.end().status == 0)
        #expect(wait.wait().status == 0)
        #expect(lock.end().status == 0)
    }
}
