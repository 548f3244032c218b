import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// What `examples/ci` has is copied into repositories: its steps are run here as they stand there.
    @Suite(.serialized) struct PipelineTests {
        @Test(
            "a proposal is commented, a merge planned and applied, drift and failures seen",
            arguments: PipelineRunner.Service.allCases)
        func wholeWay(_ service: PipelineRunner.Service) throws {
            try Lab.lab("up", "three")
            // The null resets the value that the other service's run has applied.
            let old = try Manifest.three().replacing(
                "max_connections: 100", "max_connections: 100, work_mem: null")
            if try Matriarch.plan(old).status != 0 { try Matriarch.apply(old) }
            let memory = service == .github ? "5MB" : "6MB"
            let new = try old.replacing("work_mem: null", "work_mem: \(memory)")
            let runner = try PipelineRunner(service, reviewed: old)

            let proposed = try runner.play("propose", new)
            #expect(proposed.status == 0, "\(proposed.text)")
            #expect(try runner.comment().text.contains(memory), "\(proposed.text)")
            _ = try runner.play("propose", old)
            #expect(try runner.comment().text.contains("No changes"))
            #expect(try runner.comment().count == 1, "the one comment is brought up to date")

            // GitLab shows 2 as a warning; GitHub's step tells the next job.
            let planned = try runner.play("plan", new)
            let isGitHub = service == .github
            #expect(planned.status == (isGitHub ? 0 : 2), "\(planned.text)")
            if isGitHub { #expect(runner.outputs == "changes=true\n") }
            let drifted = try runner.play("drift", new)
            #expect(drifted.status == 2, "\(drifted.text)")
            let applied = try runner.play("apply", new)
            #expect(applied.status == 0, "\(applied.text)")
            #expect(try Lab.sql("show work_mem", host: "172.30.0.11") == memory)

            // Somebody runs the job once more.
            let again = try runner.play("apply", new)
            #expect(again.status == 0, "\(again.text)")
            let nothing = try runner.play("plan", new)
            #expect(nothing.status == 0, "\(nothing.text)")
            if isGitHub { #expect(runner.outputs == "changes=false\n") }

            // A key that is none must never look like "no changes".
            for job in ["plan", "drift"] {
                let refused = try runner.play(job, new, key: "no key\n")
                #expect(![0, 2].contains(refused.status), "\(job): \(refused.text)")
            }

            let leader = try Lab.node(of: try Lab.leader())
            let victim = try #require(Lab.servers.first { $0 != leader })
            try Lab.lab("fault", "unplug", victim)
            defer {
                _ = try? Lab.lab("fault", "plug", victim)
                try? Lab.until("the server is back") { try Matriarch.plan(new).status == 0 }
            }
            let unseen = try runner.play("propose", new)
            #expect(unseen.status == 1, "\(unseen.text)")
            #expect(try runner.comment().text.contains(victim), "a reviewer reads it, too")
            #expect(try runner.play("drift", new).status == 1)
        }
    }
}
