@testable import Core
import TestCluster
import Testing

/// `status`: what somebody needs to know at 3 a.m., on one screen.
struct StatusTests {
    private func status(_ world: World) throws -> ClusterStatus {
        ClusterStatus(try Look(world.desired, nil, world.observed, options: PlanOptions()))
    }

    @Test("a copy that somebody restored and forgot must be told, with the way to remove it")
    func copies() throws {
        var world = try converged()
        world.observed.nodes["node-3"] = world.observed.nodes["node-3"]?.map {
            var node = $0
            node.neighbours = [
                Neighbour(
                    name: "\(world.desired.project.name)-copy-early",
                    ports: [PortMapping(host: 5532, container: 5432)]), Neighbour(name: "web"),
                Neighbour(
                    name: "\(world.desired.project.name)-copy-postgres-1-1", project: "crm-copy"),
            ]
            return node
        }
        #expect(
            try status(world).text(.plain).contains(
                "copies      early on node-3, port 5532; to remove it: matriarch restore --remove early\n"
            ))
        let copy = JSONValue.object([
            "name": .string("early"), "node": .string("node-3"), "port": .int(5532),
        ])
        #expect(try status(world).json()["copies"] == .array([copy]))
    }

    @Test("an apply that runs must be told, by the lock and the history of the servers")
    func running() throws {
        var world = try converged()
        let author = Author(apply: "apply-1", who: "ada@laptop", process: 7)
        let holder = LockHolder(author: author, since: "2026-12-23T07:00:00Z", purpose: "apply")
        let record = ApplyRecord(
            author: author, cluster: "crm", plan: "1f9a3c0b12ab", stepCount: 3,
            startedAt: "2026-12-23T07:00:00Z")
        let history = record.json.canonicalText
        world.observed.applies = ["node-1": "held\napply-1\n4711\n\(holder.line)\n\(history)\n"]
        #expect(
            try status(world).next == [
                "ada@laptop is applying changes. When the apply has finished, run status again"
            ])
        world.observed.applies = ["node-1": "free\n\(history)\n"]
        #expect(try status(world).next.isEmpty)
    }

    @Test("who answers readers must be told as HAProxy chooses: a replica, else the leader")
    func readers() throws {
        func words(_ up: [String: MemberName]) throws -> String? {
            var world = try converged()
            for node in world.desired.nodes.map(\.name) {
                world.observed.haproxy[node] = .known(
                    up.map { ProxyServer(backend: $0, server: $1.rawValue, status: "UP") })
            }
            return try status(world).waysIn.map(\.words).first.map { String($0.drop { $0 != ":" }) }
        }
        let all: [String: MemberName] = [
            "pg_write": "postgres-1", "pg_read": "postgres-2", "pg_replicas": "postgres-3",
        ]
        #expect(try words(all) == ": writes to postgres-1, reads from postgres-2")
        #expect(
            try words(all.filter { $0.key != "pg_read" })
                == ": writes to postgres-1, reads from postgres-1")
        #expect(
            try words(all.filter { $0.key == "pg_replicas" })
                == ": writes to no member, reads from postgres-3")
    }

    @Test(
        "a moment must be read as it is written",
        arguments: [
            ("1970-01-01T00:00:00Z", 0), ("2026-12-21T07:56:11Z", 1_797_839_771),
            ("2024-02-29T23:59:59.123456+00:00", 1_709_251_199),
            ("2024-02-29T23:59:59+02:00", 1_709_243_999),
            ("now", nil), ("2024-02-29T23:59:59+9000000000000000000:00", nil),
        ] as [(String, Int64?)])
    func moments(text: String, seconds: Int64?) {
        #expect(Moments.seconds(of: text) == seconds)
    }
}
