import Foundation
import TestProcesses
import Testing

/// A cluster as `lab up` builds it by hand.
struct HandMade: CustomTestStringConvertible {
    var shape = "three"
    var option: String
    var places = Lab.threeMembers
    var nodes = ["node-1", "node-2", "node-3"]

    static let all = [
        HandMade(
            shape: "one", option: "--hand-built", places: Lab.referenceMembers, nodes: ["hil-1"]),
        HandMade(option: "--hand-built=one-file"), HandMade(option: "--hand-built=own-files"),
        HandMade(option: "--hand-built=host-network"), HandMade(option: "--hand-built=from-files"),
        HandMade(option: "--hand-built=etcd-apart"),
    ]

    var testDescription: String { "lab up \(shape) \(option)" }

    /// What a person relies on: when each Postgres was started, and each container but HAProxy's.
    func starts() throws -> [String] {
        let containers = try nodes.flatMap { node in
            try Lab.starts(node).filter { $0.key != "haproxy" }.map { "\(node): \($0) \($1)" }
        }
        return try Lab.postmasterStarts(places) + containers.sorted()
    }
}

extension LabTests {
    /// docs/setup/takeover.md, typed by somebody who has one server's address and nothing else.
    @Suite(.serialized) struct TakeoverPageTests {
        @Test(
            "a cluster made by hand must be taken over with one attempt at each command",
            arguments: HandMade.all)
        func takeover(_ cluster: HandMade) throws {
            try Lab.lab("down", cluster.shape)
            try Lab.lab("up", cluster.shape, cluster.option)
            let before = try cluster.starts()
            let file = Repository.state.appending(path: "manifests/taken.yaml")
            try? FileManager.default.removeItem(at: file)
            let start = ContinuousClock.now
            let outcome = try run(
                "Tests/Lab/as-user",
                [
                    "sh", "-c",
                    """
                    set -eu
                    mkdir -p "$(dirname "$2")"
                    "$1" import "root@$3" --yes -o "$2" 2> "$2.log" || { cat "$2.log"; exit 1; }
                    eval "$(grep '^  export ' "$2.log")"
                    "$1" plan "$2"
                    "$1" apply "$2" --accept adopt --no-write-pause --yes
                    "$1" apply "$2" --yes
                    "$1" plan "$2" --detailed-exitcode
                    """, "sh", Repository.program, file.path, cluster.places[0].host,
                ])
            print(
                "measured: taken over, with import and both applies: \(ContinuousClock.now - start)"
            )
            #expect(outcome.status == 0, "\(outcome.text)")
            let manifest = try String(contentsOf: file, encoding: .utf8)
            for secret in try Lab.secrets().values where secret.count > 10 {
                #expect(!manifest.contains(secret) && !outcome.text.contains(secret))
            }
            #expect(try cluster.starts() == before, "something was restarted: \(outcome.text)")
            try Lab.lab("down", cluster.shape)
        }
    }
}
