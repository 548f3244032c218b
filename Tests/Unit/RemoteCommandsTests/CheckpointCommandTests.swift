@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("The checkpoint before a shutdown, in the member's container", .ownThreads)
struct CheckpointCommandTests {
    private let scratch: Scratch

    init() throws {
        scratch = try Scratch()
        try scratch.program("psql")
    }

    /// A process that starts a child for each line of its input, with that line as the title. An empty line ends
    /// its children, as a crash does.
    private func postmaster() throws -> Running {
        let text = """
            cd '\(scratch.path)'
            trap 'kill $(jobs -p); exit 0' TERM
            trap 'kill $(jobs -p); exit 3' QUIT
            printf '%s\\nready   \\n' $$ > postmaster.pid
            echo started
            while IFS= read -r title; do
                case $title in
                    '') kill $(jobs -p); wait ;;
                    stopping) printf '%s\\nstopping\\n' $$ > postmaster.pid ;;
                    mark-*) touch "$title" ;;
                    *)
                        (exec -a "postgres: crm: $title" sleep 600 > /dev/null 2>&1) &
                        until grep -qa "^postgres: " /proc/$!/cmdline; do :; done ;;
                esac
            done
            kill $(jobs -p)
            """
        let process = try Shell(arguments: ["/usr/bin/env", "--default-signal=QUIT", "bash"])
            .start(Script(text, limit: .seconds(60)))
        try #require(process.firstOutput() == "started\n")
        try tell(process, ["checkpointer ", "walsender standby"])
        return process
    }

    private func tell(_ postmaster: Running, _ lines: [String]) throws {
        let mark = "mark-\(UUID())"
        postmaster.say(Data((lines + [mark, ""]).joined(separator: "\n").utf8))
        try until("the postmaster has read its input") { try scratch.names().contains(mark) }
    }

    /// - Parameter last: `wait` makes the command last as long as its background process.
    private func start(in shell: Shell, freeKiB: Int = 1 << 20, polls: Int, last: String = "wait")
        throws -> Running
    {
        try scratch.program(
            "df",
            "printf 'Filesystem Size Used Available\\ndata 9 9 1048576\\nwal 9 9 \(freeKiB)\\n'")
        let program = Checkpoint(member: "postgres-1").program(interval: 0, polls: polls)
        let text = "PGDATA='\(scratch.path)'\n\(program)echo watching; \(last)\n"
        let process = try shell.start(Script(text, limit: .seconds(60)), path: scratch.path)
        try #require(process.firstOutput() == "watching\n")
        return process
    }

    @Test("it is skipped on a full disk, where it would crash the server", arguments: [0, 16_384])
    func fullDisk(freeKiB: Int) throws {
        let server = try postmaster()
        defer { server.end() }
        let command = try start(in: try #require(Shell.all.first), freeKiB: freeKiB, polls: 0)
        #expect(command.wait().status == 0)
        #expect(try scratch.calls().contains { $0.hasSuffix("-c CHECKPOINT") } == (freeKiB > 0))
    }

    @Test("a shutdown that hangs after a crash is made immediate", arguments: Shell.different)
    func hang(shell: Shell) throws {
        let server = try postmaster()
        defer { server.end() }
        #expect(try start(in: shell, polls: 5000, last: "exit").wait().status == 0)
        server.say(Data("\ncheckpointer \nstopping\n".utf8))
        try until("the postmaster has ended") { !server.isRunning }
        #expect(server.wait().status == 3)
    }

    @Test(
        "any other state is left alone",
        arguments: [
            // A clean shutdown, crash recovery, and shutdowns after a recovery that still send or archive WAL.
            ["stopping"], ["", "checkpointer "], ["", "archiver ", "stopping"],
            ["", "walsender standby", "checkpointer ", "stopping"],
            ["", "archiver ", "checkpointer ", "stopping"],
        ])
    func otherStates(lines: [String]) throws {
        let server = try postmaster()
        // The first pause of the background process lasts until the state has been set.
        try scratch.program(
            "sleep", "until [ -e '\(scratch.path)/mark-set' ]; do /bin/sleep 0.01; done")
        let command = try start(in: try #require(Shell.all.first), polls: 4)
        try tell(server, lines + ["mark-set"])
        command.wait()
        #expect(server.end().status == 0)
    }
}
