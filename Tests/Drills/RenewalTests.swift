import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Takes twenty minutes.
    @Suite(.serialized, DefaultCluster.Scope()) struct RenewalTests {
        @Test("a controller that may only repair keeps two-minute certificates valid")
        func controller() throws {
            let brief = try DefaultCluster.running()
                .replacing("ca: managed", "ca: managed, lifetime: 2m")
            try DefaultCluster.apply(brief)
            let folder = Repository.state.appending(path: "renewal")
            try? FileManager.default.removeItem(at: folder)
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            let policy = folder.appending(path: "policy.yaml").path
            try "{ apiVersion: matriarch/v1, kind: Policy, every: 5s, apply: { repair: now } }"
                .write(toFile: policy, atomically: true, encoding: .utf8)
            // The new image waits for an approval throughout, and must not hold up the renewals.
            let pending = try DefaultCluster.withOtherImage().write()
            let starts = try Lab.allStarts()
            let controller = try Child(
                Repository.program, ["watch", pending, "--policy", policy, "--state", folder.path],
                environment: try Lab.secrets(), limit: .seconds(1800))
            defer {
                controller.terminate()
                print("The controller's log:\n\(controller.wait().text)")
            }
            var rounds = 0
            try DefaultCluster.withWriters("renewals") {
                let end = ContinuousClock.now + .seconds(Shard.share(of: 1200))
                while ContinuousClock.now < end {
                    // Each new connection verifies the certificate that is being served.
                    for port in [5000, 5001, 6432] {
                        let login = try DefaultCluster.sql("select 1", port: port)
                        try #require(login.status == 0, "port \(port): \(login.text)")
                    }
                    for member in Lab.threeMembers {
                        let answer = try askPatroni(at: "\(member.host):\(member.port)")
                        try #require(
                            answer.status == 0, "Patroni on \(member.host): \(answer.text)")
                    }
                    rounds += 1
                    Thread.sleep(forTimeInterval: 3)
                }
            }
            print("measured: \(rounds) rounds of verified connections")
            #expect(try Lab.allStarts() == starts, "the unapproved image was applied")
        }

        /// Patroni closes its listener to load a certificate, which refuses or resets a connection at that moment.
        /// Only those errors are retried. A certificate that fails verification is curl's exit code 60.
        private func askPatroni(at address: String) throws -> Outcome {
            let words = [
                "-fsS", "-m", Timeout.seconds(30), "--cacert", DefaultCluster.authority,
                "https://\(address)/liveness",
            ]
            var answer = try run("curl", words)
            try Lab.until("Patroni at \(address) listens again") {
                guard [7, 35, 52, 56].contains(answer.status) else { return true }
                answer = try run("curl", words)
                return false
            }
            return answer
        }
    }
}
