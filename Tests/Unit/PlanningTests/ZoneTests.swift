@testable import Core
import Testing

@Suite("Zones, distance and public addresses")
struct ZoneTests {
    private func cluster(
        _ zones: String..., leader: MemberName = "postgres-1",
        adjust: (inout Desired) -> Void = { _ in }
    ) throws -> World {
        try converged(leader: leader) {
            for (index, zone) in zones.enumerated() { $0.nodes[index].zone = zone }
            adjust(&$0)
        }
    }

    private func look(_ world: World) throws -> Look {
        try Look(world.desired, world.secrets, world.observed, options: PlanOptions())
    }

    private func trips(_ times: Double?...) -> RoundTrips {
        let pairs: [(NodeName, NodeName)] = [
            ("node-1", "node-2"), ("node-1", "node-3"), ("node-2", "node-3"),
        ]
        return RoundTrips(
            links: zip(pairs, times).map { .init(from: $0.0, to: $0.1, milliseconds: $1) })
    }

    private func placed(_ replicas: Int, from members: Int = 0) throws -> [NodeName] {
        var world = World.three(replicas: max(0, members - 1)) {
            for (index, zone) in ["a", "a", "b"].enumerated() { $0.nodes[index].zone = zone }
            $0.postgres.members = []
        }
        if members > 0 { try world.observeConverged() }
        world.desired.postgres.replicas = replicas
        return Placement(world.desired, world.observed).topology.members.map(\.node)
    }

    @Test("members are spread over the zones, and a smaller cluster keeps one in each")
    func placement() throws {
        #expect(try placed(1) == ["node-1", "node-3"])
        #expect(try placed(2) == ["node-1", "node-3", "node-2"])
        #expect(Set(try placed(1, from: 3)) == ["node-1", "node-3"])
    }

    @Test("the leader moves to the preferred zone, and stays on any member there")
    func preferredZone() throws {
        let away = try cluster("a", "b", "b") { $0.rollout.preferredZone = "b" }
        #expect(try look(away).plan.steps.last?.id == "switchover:postgres-2")
        let topology = try look(away).topology
        #expect(topology.tags(of: "postgres-1") == [:])
        #expect(topology.tags(of: "postgres-3") == ["failover_priority": .int(2)])
        let there = try cluster("a", "b", "b", leader: "postgres-3") {
            $0.rollout.preferredZone = "b"
        }
        #expect(try look(there).plan.steps == [])
    }

    @Test("a member's own tags take precedence over its zone")
    func declaredTags() throws {
        let world = try cluster("a", "b", "b") {
            $0.rollout.preferredZone = "b"
            $0.postgres.members[1].tags = ["nofailover": .bool(true)]
        }
        #expect(try look(world).topology.tags(of: "postgres-2") == ["nofailover": .bool(true)])
        #expect(try look(world).plan.steps.last?.id == "switchover:postgres-3")
    }

    @Test("each HAProxy sends readers to its own zone first")
    func readers() throws {
        let topology = try look(try cluster("a", "b", "b")).topology
        let text = try #require(topology.desired.haproxy).text(on: "node-1", topology).text
        let backups = text.split(separator: "\n").filter { $0.hasSuffix(" backup") }
        #expect(backups.map { $0.split(separator: " ")[1] } == ["postgres-2", "postgres-3"])
    }

    @Test("plan and verify name the zone that the cluster cannot lose")
    func zoneLoss() throws {
        let two = try look(try cluster("a", "a", "b"))
        #expect(
            two.plan.notes == [
                .advice(
                    .zoneLossStopsWrites,
                    "the cluster does not survive the loss of zone a: etcd loses its quorum (1 of 3 members remain)"
                )
            ])
        #expect(two.zoneChecks.map(\.verdict) == [.broken, .holds])
        #expect(
            try look(try cluster("a", "b", "c")).zoneChecks.map(\.verdict) == [
                .holds, .holds, .holds,
            ])
        let loss = ZoneLoss(
            topology: two.topology, configuration: .object(["synchronous_mode": .bool(true)]))
        #expect(
            loss.consequences(of: "a").last
                == "the leader and its synchronous standby can both be there, and Patroni then promotes no replica"
        )
    }

    @Test("a member that is never synchronous cannot be promoted in synchronous mode")
    func neverSynchronous() throws {
        let world = try cluster("a", "b", "c") {
            for index in 1...2 { $0.postgres.members[index].tags = ["nosync": .bool(true)] }
        }
        let loss = ZoneLoss(
            topology: try look(world).topology,
            configuration: .object(["synchronous_mode": .bool(true)]))
        #expect(loss.consequences(of: "a") == ["no remaining member can be promoted"])
    }

    @Test("timings that are too tight come with values that fit")
    func timings() throws {
        var world = try cluster("a", "b", "c")
        func tight(retry: Int64 = 10) throws -> [String] {
            NetworkDistance(
                topology: try look(world).topology,
                configuration: .object(["retry_timeout": .int(retry)]), trips: trips(30, 100, 151)
            ).tightTimings
        }
        #expect(
            try tight() == [
                "etcd's election timeout of 1000 ms is too short for the round trip node-2–node-3 of 151 ms."
                    + " Set ETCD_HEARTBEAT_INTERVAL: 250 and ETCD_ELECTION_TIMEOUT: 2500 under etcd.environment"
            ])
        world.desired.etcd.environment["ETCD_ELECTION_TIMEOUT"] = "2500"
        #expect(try tight() == [])
        #expect(
            try tight(retry: 5) == [
                "Patroni's retry_timeout of 5 s is too short for the round trip node-2–node-3 of 151 ms,"
                    + " which needs 7 s. Choose a slower rollout.failover, or raise retry_timeout and ttl"
            ])
    }

    @Test("verify fails for a round trip that is too long, and is unsure about a missing one")
    func roundTripCheck() throws {
        let world = try cluster("a", "b", "c")
        let verdicts = try [trips(0.1, 30, 100), trips(0.1, 30, 101), trips(0.1, 30, nil)].map {
            var observed = world.observed
            observed.roundTrips = $0
            return try Look(world.desired, world.secrets, observed, options: PlanOptions())
                .distanceCheck?.verdict
        }
        #expect(verdicts == [.holds, .broken, .unknown])
    }

    @Test("the cost of a synchronous commit depends on the mode, and is not guessed")
    func commitDelay() throws {
        let topology = try look(try cluster("a", "b", "c")).topology
        func delay(_ mode: JSONValue, _ trips: RoundTrips) -> String? {
            NetworkDistance(
                topology: topology, configuration: .object(["synchronous_mode": mode]), trips: trips
            ).commitDelay(leader: "postgres-1")
        }
        #expect(
            delay(.bool(true), trips(30, 100, 150))
                == "synchronous replication adds 30 ms to 100 ms to each commit while postgres-1 is the leader,"
                + " depending on which replica Patroni makes synchronous, and up to 150 ms after a leader change"
        )
        #expect(
            delay(.string("quorum"), trips(30, 100, 150))
                == "synchronous replication adds 30 ms to each commit while postgres-1 is the leader,"
                + " and up to 100 ms after a leader change")
        #expect(delay(.bool(false), trips(30, 100, 150)) == nil)
        #expect(delay(.bool(true), trips(30, nil, 150)) == nil)
    }

    /// The first apply left a plan that made PgBouncer accept connections without TLS.
    @Test("HAProxy on a public address is no exposure if the members require TLS")
    func requiredTLS() throws {
        let world = try converged {
            for index in 0..<3 { $0.nodes[index].address = "203.0.113.1\(index)" }
            $0.postgres.environment[PlainConnections.variable] = "false"
        }
        #expect(Exposures.find(try look(world).topology, world.observed) == [:])
    }

    @Test("the shortest sample counts, and other lines are ignored")
    func samples() {
        let output = "0 10.0 10.2\n0 10.0 10.03\n1 5 4\n2 nan inf\nhello\n"
        #expect(RoundTrips.shortestTimes(in: Array(output.utf8)) == [0: 30])
    }

    @Test("only a request that stalls after the handshake points to the MTU")
    func largePackets() {
        let verdicts = ["0 0 0.03", "0 28 0.03", "0 28 0.000000", "0 7 0.0", ""].map {
            LargePackets.verdict(from: "a", to: ["b"], Array($0.utf8)).verdict
        }
        #expect(verdicts == [.holds, .broken, .unknown, .unknown, .unknown])
    }
}
