import TestProcesses
import Testing

@testable import Core

@Suite("Why a member of etcd ends again and again")
struct LostEtcdDataTests {
    /// As etcd 3.4 and 3.5 write it.
    @Test(
        "is told by its own log, where its data is gone",
        arguments: [
            (
                #"{"level":"fatal","error":"member 628170c800dbcee has already been bootstrapped"}"#,
                true
            ),
            ("panic: tocommit(15) is out of range [lastIndex(0)]. Was the raft log lost?", true),
            (
                #"{"error":"error validating peerURLs {ClusterID:f0}: member count is unequal"}"#,
                true
            ),
            ("panic: tocommit(15) is out of range [lastIndex(9)]. Was the raft log lost?", false),
            (
                #"{"level":"fatal","error":"listen tcp 0.0.0.0:2380: address already in use"}"#,
                false
            ),
        ])
    func told(line: String, isLost: Bool) throws {
        let scratch = try Scratch()
        try scratch.write(line + "\n", to: "log")
        try scratch.program("docker", "cat '\(scratch.path)/log' >&2")
        let container = ObservedContainer(
            id: "c0ffee", service: "etcd-2", state: .restarting,
            image: ImageReference("quay.io/coreos/etcd:v3.5.33"), imageID: "i",
            startedAt: 1_797_000_000)
        let script = try container.hasLostEtcd(on: "node-2").script.get()
        for shell in Shell.different {
            let answer = try shell.run(script, path: scratch.path)
            #expect(answer.status == 0, "\(answer)")
            #expect(answer.output == (isLost ? "gone\n" : ""))
        }
        #expect(
            try scratch.calls().first == "logs --tail 100 --since 1797000000 c0ffee")
    }

    /// For a moment it runs, and its log says nothing yet.
    @Test("one that was just started again must be waited for")
    func waitedFor() throws {
        let scratch = try Scratch()
        try scratch.program("docker", "")
        let container = ObservedContainer(
            id: "c0ffee", service: "etcd-2", state: .running, restartCount: 3,
            image: ImageReference("quay.io/coreos/etcd:v3.5.33"), imageID: "i",
            startedAt: 1_797_000_000)
        let script = try container.hasLostEtcd(on: "node-2").script.get()
        #expect(try Shell.different.first?.run(script, path: scratch.path).status == 0)
        #expect(
            try scratch.calls() == ["wait c0ffee", "logs --tail 100 --since 1797000000 c0ffee"])
    }
}
