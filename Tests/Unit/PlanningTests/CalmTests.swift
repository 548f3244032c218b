@testable import Core
import Synchronization
import Testing

/// Whoever is woken for nothing stops to look.
@Suite("What must wake nobody")
struct CalmTests {
    /// It has nothing of what happens inside Postgres: "verdict": "ok" was a guess.
    @Test("a plan from an old observation must have no verdict, and say what was not asked")
    func offline() throws {
        let look = try converged().look()
        let plan = PlanReport(
            look.plan, in: look.topology,
            origin: PlanOrigin(
                madeAt: "2026-12-22T10:00:00Z", commit: nil, isOffline: true, knowsPostgres: false))
        #expect(plan.json["summary"]?["verdict"] == nil)
        #expect(PlanText.render(plan).contains("(PostgreSQL itself was not queried)"))
        #expect(look.plan.isEmpty)
    }

    /// A plan left a replica alone that replayed its log, and one from a file wanted to wipe it.
    @Test("what is saved must tell a log that is replayed, as a plan sees it")
    func replaying() async throws {
        var world = try converged()
        world.change("postgres-3") { ($0.state, $0.replicationState) = (.running, nil) }
        let looks = Mutex<[Observed]>([])
        for place in [5_000, 6_000] as [Int64] {
            world.change("postgres-3") { $0.location = place }
            looks.withLock { $0.append(world.observed) }
        }
        let session = PlanningSession(
            world.desired, nil, time: NoTime(), readings: { _ in OldTransaction() },
            observe: { _ in looks.withLock { $0.removeFirst() } })
        let seen = await session.see()
        let saved = SavedObservation(cluster: "crm", key: "00", observed: seen).observed
        #expect(saved.replaying == ["postgres-3"])
        #expect(looks.withLock { $0.isEmpty })
    }

    /// It said in green that all is well, and had not asked.
    @Test("an apply must ask Postgres, too, before it says that there is nothing to do")
    func atRest() async throws {
        let world = try converged()
        let session = PlanningSession(
            world.desired, world.secrets, time: NoTime(), readings: { _ in OldTransaction() },
            observe: { _ in world.observed })
        let look = try await session.lookAtRest { _ in }
        #expect(look.plan.concerns.map(\.kind) == [.transaction])
    }

    /// It is looked at often, and shows no steps.
    @Test("status must not ask for what a plan's steps would cost")
    func costs() async throws {
        var world = try converged()
        world.desired.postgres.image = ImageReference("spilo-17:4.0-p4")
        world.observed.activity = [:]
        let seen = world.observed
        for withCosts in [true, false] {
            let source = Asked()
            let session = PlanningSession(
                world.desired, nil, time: NoTime(), readings: { _ in source },
                observe: { _ in seen })
            let look = try await session.look(withCosts: withCosts)
            #expect(!look.plan.steps.isEmpty)
            #expect(
                source.needs.withLock { $0 }
                    == (withCosts ? [.activityOf("postgres-1"), .extensions, .logins] : []))
        }
    }

    private final class Asked: ReadingSource {
        let needs = Mutex<Set<ReadingNeed>>([])
        func refresh(_ observed: Observed, _ needs: Set<ReadingNeed>) async -> Observed {
            self.needs.withLock { $0.formUnion(needs) }
            return observed
        }
        func complete(
            _ needs: Set<ReadingNeed>, knowing observed: Observed
        ) -> Set<ReadingNeed> { needs }
    }

    private struct NoTime: Timekeeper {
        let now = Duration.zero
        func sleep(for duration: Duration) async {}
    }

    private struct OldTransaction: ReadingSource {
        func refresh(_ observed: Observed, _ needs: Set<ReadingNeed>) async -> Observed {
            var observed = observed
            guard needs.contains(.vitals) else { return observed }
            let open = PostgresActivity.OpenTransaction(
                seconds: 11_000, user: "a", application: "b")
            observed.activity = [
                "postgres-1": .known(PostgresActivity(isKnown: true, oldest: open))
            ]
            return observed
        }
        func complete(
            _ needs: Set<ReadingNeed>, knowing observed: Observed
        ) -> Set<ReadingNeed> { needs }
    }
}
