@testable import Core
import TestProcesses
import Testing

@Suite("The checkpoint before a shutdown", .ownThreads)
struct CheckpointCommandTests {
    /// - Parameters:
    ///   - freeKiB: on the disk for WAL.
    ///   - inodes: the total, used and free inodes of that disk.
    private func run(
        freeKiB: Int = 16_384, inodes: String = "99 9 90", failsIfDiskIsFull: Bool,
        in shell: Shell
    ) throws -> (answer: Shell.Answer, ranCheckpoint: Bool) {
        let scratch = try Scratch()
        try scratch.program("docker", "shift 2; PGDATA=/data exec \"$@\"")
        try scratch.program("psql", "touch '\(scratch.path)/checkpoint'; exit 2")
        try scratch.program(
            "df",
            """
            echo Filesystem Size Used Available; echo data 99999 9 99990
            if [ "$2" = -i ]; then echo wal \(inodes); else echo wal 99999 9 \(freeKiB); fi
            """)
        let text = try Checkpoint(member: "postgres-1", failsIfDiskIsFull: failsIfDiskIsFull)
            .script(in: "4f1c")
        let answer = try shell.run(
            Script(preluded: text, limit: .seconds(60)), path: scratch.path)
        return (answer, try scratch.names().contains("checkpoint"))
    }

    @Test("a checkpoint that fails does not stop the apply", arguments: Shell.different)
    func enoughSpace(shell: Shell) throws {
        for inodes in ["99 9 90", "0 0 0", "- - -"] {
            let result = try run(inodes: inodes, failsIfDiskIsFull: true, in: shell)
            #expect(result.answer.status == 0 && result.ranCheckpoint, "\(inodes)")
        }
    }

    @Test(
        "a full disk gets no checkpoint, and stops a switchover that could lose commits without consent",
        arguments: Shell.different, [false, true])
    func fullDisk(shell: Shell, fails: Bool) throws {
        for result in [
            try run(freeKiB: 16_383, failsIfDiskIsFull: fails, in: shell),
            try run(inodes: "99 99 0", failsIfDiskIsFull: fails, in: shell),
        ] {
            #expect(!result.ranCheckpoint)
            #expect((result.answer.status != 0) == fails)
            #expect(result.answer.errors.contains("--accept data-loss") == fails)
        }
    }
}
