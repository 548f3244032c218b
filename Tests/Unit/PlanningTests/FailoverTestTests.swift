@testable import Core
import Testing

@Suite("The plan and the result of verify --failover") struct FailoverTestTests {
    private static let synchronous = """
        applied: { postgres: { configuration: { synchronous_mode: true } } }
        seen: { postgres-2: { role: syncStandby } }
        """

    private func look(_ parts: String...) throws -> Look {
        var stage = try Stage.healthy.get()
        let known = "seen: { postgres-1 postgres-2: { postgres: {} } }"
        for part in parts + [known] { try stage.play(Scenario.parts(of: part)[0]) }
        return try stage.look()
    }

    private func result(_ look: Look, lost: Int? = 0, late: Int = 0) throws -> FailoverTestResult {
        var result = FailoverTestResult(plan: try FailoverTestPlan(look))
        let paths = [24.0, 26.5, 25.0].map {
            FailoverWriters.Report.Path(confirmed: 100, pause: $0, hasResumed: true)
        }
        result.promotion = ("postgres-2", .seconds(23))
        (result.restart, result.rejoin) = (.seconds(28), .known(.seconds(50)))
        result.writes = .known(.init(paths: paths, late: late, lost: lost))
        return result
    }

    private func failures(_ result: FailoverTestResult) -> [String] {
        result.checks.filter { $0.verdict != .holds }.map {
            "\($0.verdict) \($0.code): \($0.measured)"
        }
    }

    @Test("the plan names the paths, the candidates and the expected pause")
    func plan() throws {
        let plan = try FailoverTestPlan(look(Self.synchronous))
        #expect(plan.leader.name == "postgres-1" && plan.candidates == ["postgres-2"])
        #expect(plan.paths.map(\.name) == (1...3).map { "HAProxy on node-\($0)" })
        #expect(plan.expectedPause == 20...40 && plan.promotionLimit == .seconds(60))
    }

    @Test("commits can be lost unless all of them wait for a replica")
    func dataLoss() throws {
        #expect(!FailoverTestPlan.mayLoseCommits(try look(Self.synchronous)))
        #expect(FailoverTestPlan.mayLoseCommits(try look()))
        let local = "seen: { postgres-1: { postgres: { waitsForStandby: false } } }"
        #expect(FailoverTestPlan.mayLoseCommits(try look(Self.synchronous, local)))
    }

    @Test(
        "it refuses unless the cluster is healthy and a replica can be promoted",
        arguments: [
            "seen: { postgres-3: { state: starting } }", "seen: { etcd-2 etcd-3: exited }",
            "seen: { postgres-1 postgres-2 postgres-3: { isPaused: true } }",
            "seen: { configuration: timed out }",
            "seen: { postgres-2 postgres-3: { tags: { nofailover: true } } }",
            "seen: { postgres-2 postgres-3: { lacksWatchdog: true } }",
            "applied: { haproxy: null }",
            "seen: { postgres-1: { postgres: { transaction: { seconds: 60, user: app, application: pg_dump } } } }",
        ])
    func refusals(situation: String) throws {
        let look = try look(situation)
        #expect(throws: ProcedureRefusal.self) { try FailoverTestPlan(look) }
    }

    @Test("in strict mode, it refuses if the new leader would have no standby")
    func strictMode() throws {
        let strict =
            "applied: { postgres: { replicas: 1, members: { postgres-3: null }, configuration: { synchronous_mode: true, synchronous_mode_strict: true } } }"
        let look = try look(strict, "seen: { postgres-2: { role: syncStandby } }")
        let refusal = #expect(throws: ProcedureRefusal.self) { try FailoverTestPlan(look) }
        #expect(refusal?.text.contains("strict synchronous mode") == true)
    }

    @Test("a test without faults passes, and its timeline is in order")
    func passes() throws {
        let result = try result(look(Self.synchronous))
        #expect(failures(result) == [])
        #expect(result.longestPause == .milliseconds(26_500))
        #expect(result.timeline.map(\.time.wholeSeconds) == [0, 23, 27, 28, 50])
    }

    @Test("lost rows fail the test only with synchronous replication, and late writes always")
    func commits() throws {
        #expect(
            failures(try result(look(Self.synchronous), lost: 2))
                == ["broken check-failover-commits: 300 rows confirmed, 2 lost"])
        #expect(failures(try result(look(), lost: 2)) == [])
        #expect(
            failures(try result(look(), late: 1)) == [
                "broken check-failover-commits: 1 write after the takeover"
            ])
        #expect(failures(try result(look(), lost: nil)).map { $0.prefix(7) } == ["unknown"])
    }

    @Test("each failure names its cause, and a missing report passes nothing")
    func causes() throws {
        var result = try result(look())
        result.writes = result.writes.map { report in
            var report = report
            report.paths[2] = .init(confirmed: 9, pause: 0.2, hasResumed: false, error: "no answer")
            return report
        }
        #expect(failures(result) == ["broken check-failover-writes: writes still fail: no answer"])
        #expect(result.longestPause == nil)
        (result.promotion, result.electionLogs) = (nil, ["postgres-2": "pre_promote failed"])
        (result.rejoin, result.writes) = (
            .unreachable("not within 10 minutes"), .unreachable("lost")
        )
        #expect(
            Set(failures(result)) == [
                "broken check-failover-promotion: none within 60 s. postgres-2 logged: pre_promote failed",
                "unknown check-failover-writes: lost", "unknown check-failover-commits: lost",
                "broken check-failover-rejoin: not within 10 minutes",
            ])
    }
}
