@testable import Core
import Testing

/// Members whose etcd was made anew: it knows nobody, and Patroni does not go back to it by itself.
@Suite("Back to an etcd that is new") struct ReturnTests {
    /// Nobody leads, every Patroni has lost etcd, and postgres-2 has the newest data.
    private func lost(isEtcdThere: Bool) throws -> World {
        var world = try converged()
        for (number, location) in [(1, 2000), (2, 3000), (3, 1000)] as [(Int, Int64)] {
            world.change(MemberName("postgres-\(number)")) {
                $0.role = .replica
                $0.replicationState = nil
                $0.location = location
                $0.dcsLastSeen = 9_000
            }
        }
        world.observed.views = world.observed.views.mapValues { _ in .unreachable("503") }
        world.observed.configuration = .unreachable("503")
        for number in 1...3 {
            let node = NodeName("node-\(number)")
            world.change(container: ServiceName("etcd-\(number)"), on: node) {
                $0.startedAt = 9_100
            }
        }
        guard !isEtcdThere else { return world }
        for number in 1...3 {
            world.change(NodeName("node-\(number)")) { node in
                node.containers.removeAll { $0.service.rawValue.hasPrefix("etcd") }
                node.volumes.removeAll { $0.hasPrefix("etcd") }
            }
        }
        world.observed.etcd = world.observed.etcd.mapValues { _ in .unreachable("refused") }
        return world
    }

    private func verdicts(_ id: StepID, _ plan: Plan, _ world: World) throws -> [Verdict] {
        let topology = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).topology
        return try #require(plan.steps.first { $0.id == id }).guards.map {
            Rules.check($0, topology: topology, observed: world.observed)
        }
    }

    /// An apply was cut off after the first, or a person restarted one. Patroni of the others never goes back.
    @Test("members that still miss an etcd that is new must not keep the cluster waiting for ever")
    func oneIsBack() throws {
        var world = try lost(isEtcdThere: true)
        let configuration = try converged().observed.configuration
        world.change("postgres-1") { ($0.role, $0.dcsLastSeen) = (.leader, 10_000) }
        let view = ClusterView(members: [
            ViewMember(name: "postgres-1", role: .leader, state: .running)
        ])
        world.observed.views["postgres-1"] = .known(view)
        world.observed.configuration = configuration
        let plan = try world.plan()
        #expect(plan.blockers == [])
        #expect(plan.steps.map(\.id) == ["restart:postgres-2", "restart:postgres-3"])
        let waits = try verdicts("restart:postgres-2", plan, world).filter { $0 != .holds }
        #expect(
            waits.contains(
                .mustLast("postgres-2 may reconnect to etcd by itself", after: .seconds(20))))
        #expect(waits.allSatisfy { if case .mustLast = $0 { true } else { false } }, "\(waits)")
        var newer = world
        newer.desired.postgres.image = ImageReference("spilo-17:4.0-p4")
        let recreation = try #require(
            newer.plan().steps.first { $0.id.rawValue.hasPrefix("recreate:postgres-2") })
        #expect(recreation.guards.contains(.outOfTouch("postgres-2")))
        // It ran all the time, so something is between it and them.
        var old = world
        old.change(container: "etcd-3", on: "node-3") { $0.startedAt = 8_000 }
        #expect(try !old.plan().steps.contains { $0.guards.contains(.outOfTouch("postgres-2")) })
        // Readers use those that stream, and nobody knows whether a restart helps.
        for name in ["postgres-2", "postgres-3"] as [MemberName] {
            world.change(name) { ($0.replicationState, $0.location) = ("streaming", 2000) }
        }
        #expect(try world.plan().steps == [])
        let concerns = try world.plan().concerns.filter { $0.kind == .etcd }
        #expect(concerns.map(\.object) == [.member("postgres-2"), .member("postgres-3")])
        #expect(concerns.first?.remedy?.contains("restart postgres-2") == true)
    }

    @Test("rows of a member whose container is gone must be named, and their loss accepted")
    func withoutContainer() throws {
        for isEtcdThere in [true, false] {
            var world = try lost(isEtcdThere: isEtcdThere)
            world.change("node-3") { $0.containers.removeAll { $0.service == "postgres-3" } }
            world.observed.members["postgres-3"] = nil
            let plan = try world.plan()
            #expect(plan.hazards == [.dataLoss])
            let first = try #require(plan.steps.first { $0.id == "restart:postgres-2" })
            #expect(
                first.causes.contains(.topology("postgres-3 may have rows that this member lacks")))
            // Without its volume there is nothing to lose.
            world.change("node-3") { $0.volumes.removeAll { $0 == "postgres-3" } }
            #expect(try world.plan().hazards == [])
        }
    }
}
