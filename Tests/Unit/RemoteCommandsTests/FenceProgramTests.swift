@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("The fence's program in a container", .ownThreads)
struct FenceProgramTests {
    @Test(
        "has the digest that plans expect, unless more than its comments differ",
        arguments: Shell.different)
    func digest(shell: Shell) throws {
        let scratch = try Scratch()
        let source = String(decoding: PackageResources.activity_sh, as: UTF8.self)
        let function = try #require(source.firstMatch(of: /(?s)report_fence\(\) \{.*?\n\}\n/)).0
        func reported(_ program: String?) throws -> String? {
            let path = scratch.path + "/run"
            try program?.write(toFile: path, atomically: true, encoding: .utf8)
            let text = "fence_program=\(path)\n\(function)echo\nreport_fence\n"
            let output = try shell.run(Script(text, limit: .seconds(9))).output
            return try PostgresActivity(Array(output.utf8)).fenceProgram
        }
        let current = Fence.program.content.reveal()
        #expect(try reported(nil) == nil)
        #expect(try reported(current) == Fence.digest)
        #expect(try reported(current + "  # A comment.\n") == Fence.digest)
        let other = try reported(current + "pass\n")
        #expect(other != nil && other != Fence.digest)
    }
}
