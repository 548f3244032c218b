@testable import Core
import Foundation
import TestProcesses
import TestSSHServer
import Testing

@Suite("Measuring round trips", .ownThreads)
struct RoundTripScriptTests {
    /// The start and end of each sample, by the index of its target.
    private func samples(of targets: [Endpoint], in shell: Shell) throws -> [Int: [Double]] {
        let scratch = try Scratch()
        // Without the time limit, the result does not depend on this machine's load.
        try scratch.program("timeout", "shift\nexec \"$@\"")
        let script = try RoundTrips.question(on: "node-1", to: targets).script.get()
        let answer = try shell.run(script, path: scratch.path)
        #expect(answer.status == 0 && answer.errors == "")
        let processes = try scratch.calls().filter { $0.hasPrefix("2 bash") }
        #expect(processes.count == targets.count)
        var times: [Int: [Double]] = [:]
        for line in answer.output.split(separator: "\n") {
            let words = line.split(separator: " ")
            times[try #require(Int(words[0])), default: []] += words.dropFirst().compactMap {
                Double($0)
            }
        }
        return times
    }

    /// Simultaneous samples shared one wait for a CPU, so `verify` took a busy server for a distant one.
    @Test(
        "an open and a closed port each get three consecutive samples", arguments: Shell.different)
    func consecutiveSamples(shell: Shell) throws {
        let listener = try TCPListener()
        defer { withExtendedLifetime(listener) {} }
        let targets = [listener.port, try freePort()].map { Endpoint("127.0.0.1", $0) }
        let times = try samples(of: targets, in: shell)
        #expect(times.mapValues(\.count) == [0: 6, 1: 6])
        #expect(times.values.allSatisfy { $0 == $0.sorted() }, "samples overlap")
    }

    @Test("an unreachable address is not mistaken for a nearby one", arguments: Shell.different)
    func unreachableTarget(shell: Shell) throws {
        // The kernel rejects TCP to the loopback's broadcast address at once, as it does without a route.
        let port = try freePort()
        let targets = ["127.255.255.255", "127.0.0.1"].map { Endpoint($0, port) }
        #expect(Array(try samples(of: targets, in: shell).keys) == [1])
    }
}
