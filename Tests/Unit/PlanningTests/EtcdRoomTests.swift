@testable import Core
import Testing

/// The commands that were advised blocked all members at once, for a minute, and freed nothing.
@Suite("An etcd whose database is full")
struct EtcdRoomTests {
    private func world(_ adjust: (inout ObservedEtcd) -> Void) throws -> World {
        var world = try converged()
        world.lead(etcd: 1)
        for name in world.observed.etcd.keys {
            world.observed.etcd[name] = world.observed.etcd[name]?.map {
                var answer = $0
                adjust(&answer)
                return answer
            }
        }
        return world
    }

    @Test("keeps its reviewed plan also when another member leads by then (S8)")
    func reviewed() throws {
        var world = try world { $0.size = .mebibytes(1800) }
        func proposal(leader: UInt64) throws -> Look {
            world.lead(etcd: leader)
            return try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed)
        }
        let (before, now) = (try proposal(leader: 1), try proposal(leader: 3))
        let reviewed = try #require(
            ReviewedPlan.all(json: PlanJSON.render(before.plan, in: before.topology)).first)
        #expect(
            PlanComparison.differences(
                reviewed: reviewed, current: ReviewedPlan(now.plan, in: now.topology)) == [])
    }

    /// Each apply did the same once more.
    @Test("that did not get smaller needs another limit, and the same steps only once it has that")
    func inVain() throws {
        for isFull in [false, true] {
            var world = try world {
                $0.size = .mebibytes(1800)
                if isFull { ($0.isHealthy, $0.alarm) = (false, "NOSPACE") }
            }
            let look = try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed)
            let notes = TriedChanges.notes(
                of: look.plan.steps, look.blueprint, before: world.observed, after: world.observed)
            #expect(notes.count == 3)
            try world.leave(notes)
            let plan = try world.plan()
            #expect(plan.steps == [])
            #expect(
                plan.concerns.first { $0.kind == .etcdSpace }?.remedy
                    == "raise ETCD_QUOTA_BACKEND_BYTES in etcd.environment and apply, because"
                    + " the space is in use and cannot be reclaimed")
            // A full one takes no change before it was made to take writes.
            world.desired.etcd.environment["ETCD_QUOTA_BACKEND_BYTES"] = "4294967296"
            let steps = try world.plan().steps.map(\.id)
            #expect(steps.contains("disarm-etcd:etcd-1") == isFull)
            #expect(steps.contains("recreate:etcd-1@node-1"))
        }
    }
}
