@testable import Core
import Testing

/// Replicas that replay the WAL archive. Patroni says "running" of them, as of any replica that
/// runs, and what they replay from in `replication_state`.
@Suite struct ArchiveTests {
    /// `GET /patroni` of a replica of a cluster with a `restore_command`, 4.0 (api.py).
    private func answer(
        version: String = "4.0.7", replication: String? = "in archive recovery",
        timeline: Int = 1, noStream: Bool = false
    ) throws -> PatroniMember {
        let state = replication.map { #""replication_state": "\#($0)", "# } ?? ""
        let tags = noStream ? #""tags": {"nostream": true}, "# : ""
        let json = #"""
            {"state": "running", "postmaster_start_time": "2026-11-23 07:02:32.213774+00:00",
             "role": "replica", "server_version": 170011,
             "xlog": {"received_location": 0, "replayed_location": 900,
                      "replayed_timestamp": "2026-11-23 06:02:32.213774+00:00", "paused": false},
             "timeline": \#(timeline), \#(state)"dcs_last_seen": 10000, \#(tags)
             "database_system_identifier": "7711254332013690918",
             "patroni": {"version": "\#(version)", "scope": "crm", "name": "postgres-3"}}
            """#
        return try PatroniAnswer.Own(Array(json.utf8), date: 10_000).member
    }

    /// `postgres-3` answers so, and was started at that time.
    private func world(
        _ answer: PatroniMember, startedAt: Int64 = 100, adjust: (inout Desired) -> Void = { _ in }
    ) throws -> World {
        var world = try converged(adjust: adjust)
        world.observed.members["postgres-3"] = .known(answer)
        world.change(container: "postgres-3", on: "node-3") { $0.startedAt = startedAt }
        return world
    }

    private func check(_ rule: Guard, _ world: World) throws -> Verdict {
        let topology = try converged().topology()
        return Rules.check(rule, topology: topology, observed: world.observed)
    }

    private let lag = ByteCount.mebibytes(1)

    /// It was restarted, and soon after a boot its data was wiped.
    @Test("a replica that replays the archive must be waited for, not mended")
    func catchesUp() throws {
        let world = try world(answer())
        #expect(
            try check(.stillBroken("postgres-3"), world)
                == .wait("postgres-3 is replaying WAL from the archive"))
        #expect(
            try check(.othersStreaming(besides: "postgres-2", maxLag: lag), world)
                == .wait("postgres-3 is replaying the WAL archive and is not streaming yet"))
    }

    /// It was restarted and wiped again and again, and every other change waited for it.
    @Test("a member that is never to stream is as it should be, and no copy that can lead")
    func neverStreams() throws {
        for replication in ["in archive recovery", nil] {
            let answer = try answer(replication: replication, noStream: true)
            for startedAt: Int64 in [100, 9_000] {
                let plan = try world(answer, startedAt: startedAt).plan()
                #expect(plan.isEmpty && plan.notes.isEmpty)
            }
            var world = try world(answer)
            #expect(
                try check(.othersStreaming(besides: "postgres-2", maxLag: lag), world) == .holds)
            guard
                case .refused = try check(
                    .switchoverPossible(from: "postgres-1", to: "postgres-3", maxLag: lag), world)
            else {
                Issue.record("it may take the lead")
                return
            }
            let topology = try converged().topology()
            for done in [
                Condition.streaming("postgres-3", maxLag: lag),
                .memberHealthy("postgres-3", maxLag: lag), .leads("postgres-1"),
            ] {
                #expect(Rules.isMet(done, topology: topology, observed: world.observed) == .holds)
            }
            world.observed.members["postgres-2"] = .unreachable("timed out")
            #expect(
                try check(.healthyCopy(besides: "postgres-1"), world)
                    == .wait("no other healthy member is known"))
        }
        // The tag came with 3.3.0.
        #expect(
            try world(answer(version: "3.3.0", replication: nil, noStream: true)).plan().isEmpty)
        #expect(
            try world(answer(version: "3.2.2", replication: nil, noStream: true)).plan()
                .steps.map(\.id) == ["restart:postgres-3"])
    }
}

extension World {
    func topology() throws -> Topology {
        try Planner.propose(desired: desired, secrets: secrets, observed: observed).topology
    }
}
