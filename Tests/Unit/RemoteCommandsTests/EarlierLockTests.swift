@testable import Core
import Foundation
import TestProcesses
import Testing

extension LockCommandTests {
    /// A pipeline may have another version than the person who looks after it (S7).
    @Test(
        "an apply of an earlier release and one of this must keep each other out",
        arguments: [
            (".matriarch.lock", LockCommands.notFree),
            (".matriarch.work", LockCommands.stillWorking),
        ])
    func earlier(file: String, status: Int32) throws {
        try FileManager.default.createDirectory(
            atPath: project.directory, withIntermediateDirectories: true)
        // What commit c4a6119 does on a server, and what it leaves there for others to read.
        let script = """
            cd "$1" && exec 9>> \(file) && flock -n 9 || exit 75
            printf '%s\\n' a-1 $$ '{"apply":"a-1","pid":7,"since":"2026-12-22T07:00:00Z",\
            "purpose":"apply of shop","who":"ada@laptop"}' > .matriarch.lock.holder
            echo held
            cat
            """
        let command = ["/bin/sh", "-c", script, "sh", project.directory]
        let earlier = try Running(command)
        #expect(earlier.firstOutput() == "held\n")
        let refused = try hold("b-1").end()
        #expect(refused.status == status)
        if status == LockCommands.notFree {
            #expect(LockHolder(record: refused.errors.utf8)?.author.who == "ada@laptop")
        }
        earlier.end()
        let later = try hold("b-1")
        #expect(later.firstOutput() == "held\n")
        #expect(
            try Running(["flock", "-n", "\(project.directory)/.matriarch.lock", "true"]).end()
                .status == 1)
        later.end()
    }
}
