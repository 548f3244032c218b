@testable import Core
import Testing

/// etcd keeps its quorum whatever is edited (S5).
@Suite struct EtcdTests {
    private func ids(_ plan: Plan) -> [String] {
        plan.steps.map(\.id.rawValue).filter { $0.contains("etcd") }
    }

    /// etcd as it is once those members are out of its list, their containers still there.
    private func forget(_ gone: Set<EtcdName>, _ world: inout World) {
        for (name, reading) in world.observed.etcd {
            guard case .known(var answer) = reading else { continue }
            answer.members.removeAll { gone.contains(EtcdName($0.name)) }
            world.observed.etcd[name] =
                gone.contains(name) ? .unreachable("removed") : .known(answer)
        }
    }

    private func verdict(_ rule: Guard, _ world: World) throws -> Verdict {
        let topology = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).topology
        return Rules.check(rule, topology: topology, observed: world.observed)
    }

    @Test(
        "a reviewed plan must be applied also when another member leads etcd by then (S8)",
        arguments: ["v3.5.33", "v3.6.4"])
    func leaderMoves(version: String) throws {
        var world = try converged()
        for number in 1...3 {
            world.change(container: ServiceName("etcd-\(number)"), on: NodeName("node-\(number)")) {
                $0.image = ImageReference("quay.io/coreos/etcd:v3.5.32")
                $0.imageID = "sha256:3532"
            }
        }
        world.desired.etcd.image = ImageReference("quay.io/coreos/etcd:\(version)")
        world.desired.postgres.image = ImageReference("ghcr.io/zalando/spilo-17:4.0-p3")
        func proposal(leader: UInt64) throws -> Look {
            world.lead(etcd: leader)
            return try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed)
        }
        let proposals = try (1...3).map { try proposal(leader: $0) }
        #expect(Set(proposals.map { ids($0.plan).last }).count == 3)
        #expect(Set(proposals.map { ReviewedPlan($0.plan, in: $0.topology).identity }).count == 1)
        let plans = try proposals.map {
            try #require(ReviewedPlan.all(json: PlanJSON.render($0.plan, in: $0.topology)).first)
        }
        for (reviewed, current) in zip(plans, plans.dropFirst() + plans.prefix(1)) {
            #expect(PlanComparison.differences(reviewed: reviewed, current: current) == [])
        }
        // What else changes still counts: one of them is stopped, and goes first.
        world.change(container: "etcd-2", on: "node-2") { $0.state = .exited }
        world.observed.etcd["etcd-2"] = .unreachable("refused")
        let now = try proposal(leader: 3)
        let differences = PlanComparison.differences(
            reviewed: plans[2], current: ReviewedPlan(now.plan, in: now.topology))
        #expect(differences.contains { $0.line.hasPrefix("recreate:etcd-2@node-2: guards: ") })
    }

    @Test("a plan on lost answers must not end a quorum: that there is none is for a member to say")
    func lostAnswers() throws {
        var world = try converged()
        world.desired.etcd.image = ImageReference("quay.io/coreos/etcd:v3.5.17")
        for name in world.observed.etcd.keys { world.observed.etcd[name] = .unreachable("silent") }
        let guards = try world.plan().steps.flatMap(\.guards)
        let rule = Guard.etcdLosesNothing("etcd-1")
        #expect(guards.contains(rule))
        #expect(
            try verdict(rule, world)
                == .mustLast("waiting for an etcd member to respond", after: .seconds(20)))
        let members = try #require(try converged().observed.etcd["etcd-1"]?.value?.members)
        var answer = ObservedEtcd(
            isHealthy: false, members: members, memberID: members[0].id, leaderID: members[1].id)
        world.observed.etcd["etcd-1"] = .known(answer)
        #expect(
            try verdict(rule, world)
                == .wait(
                    "etcd has a leader, but without etcd-1 only 0 of 3 voting members report"
                        + " that they follow that leader"))
        // A learner knows the leader and no list.
        world.observed.etcd["etcd-1"] = .known(
            ObservedEtcd(
                isHealthy: false, members: [], memberID: members[0].id, leaderID: members[1].id))
        #expect(try verdict(rule, world) != .holds)
        answer.leaderID = nil
        world.observed.etcd["etcd-1"] = .known(answer)
        #expect(
            try verdict(rule, world)
                == .mustLast(
                    "etcd has no leader; waiting for an election", after: .seconds(20)))
        world = try converged()
        #expect(try verdict(rule, world) == .holds)
        world.observed.etcd["etcd-2"] = .unreachable("silent")
        #expect(
            try verdict(rule, world) == .wait("etcd member etcd-2 is not healthy: silent"))
    }

    /// An alarm makes every member unhealthy: the edit that helps could never be applied.
    @Test("members that follow a leader and are unhealthy all the same must be changed one by one")
    func alarm() throws {
        var world = try converged()
        for (name, reading) in world.observed.etcd {
            world.observed.etcd[name] = reading.map {
                var answer = $0
                answer.isHealthy = false
                answer.leaderID = answer.members.first?.id
                return answer
            }
        }
        let rule = Guard.etcdLosesNothing("etcd-1")
        #expect(try verdict(rule, world) == .holds)
        var full = world
        full.observed.etcd["etcd-2"] = full.observed.etcd["etcd-2"]?.map {
            var answer = $0
            answer.alarm = "NOSPACE"
            return answer
        }
        #expect(
            try full.plan().alarms.map(\.text).contains(
                "etcd-2 has reached its storage quota and is rejecting writes"))
        world.observed.etcd["etcd-2"] = .unreachable("silent")
        #expect(
            try verdict(rule, world)
                == .wait(
                    "etcd has a leader, but without etcd-1 only 1 of 3 voting members report"
                        + " that they follow that leader"))
    }

    @Test("of two voters with one dead nothing may go: there is no quorum")
    func twoVoters() throws {
        var world = try converged { $0.etcd.members.removeLast() }
        world.observed.etcd["etcd-2"] = .unreachable("refused")
        #expect(
            try verdict(.etcdHealthy(besides: ["etcd-2"]), world)
                == .wait("only 1 of 2 voting etcd members are healthy"))
    }

    /// Found by the simulation: one that had missed a question was removed as dead beside a dead one.
    @Test("of two that looked dead the one that lives must not leave: the quorum needs it")
    func looksDead() throws {
        var world = try converged()
        world.observed.etcd["etcd-3"] = .unreachable("refused")
        #expect(
            try verdict(.etcdHealthy(besides: ["etcd-2", "etcd-3"]), world)
                == .wait("without etcd-2, etcd-3 only 1 of 3 voting etcd members would be healthy"))
        #expect(try verdict(.etcdHealthy(besides: ["etcd-3"]), world) == .holds)
    }

    /// A second etcd was planned on the data of the one that ran.
    @Test("a member that runs under another service's name must get no other one beside it")
    func otherService() throws {
        var world = try converged()
        world.change(container: "etcd-1", on: "node-1") {
            ($0.service, $0.managedBy, $0.environment["ETCD_NAME"]) = (
                "etcd", nil, ObservedText("etcd-1")
            )
        }
        world.observed.etcd["etcd"] = world.observed.etcd.removeValue(forKey: "etcd-1")
        let blockers = [
            Blocker(
                object: "etcd", seen: "this compose service runs the member etcd-1 on node-1",
                expected: "the manifest to declare each member with its service name",
                remedy: "Leave these members running, because they belong to the cluster."
                    + " Declare them under"
                    + " etcd.members: etcd-1: { node: node-1, service: etcd }",
                code: .serviceNameMismatch)
        ]
        #expect(try world.plan().blockers == blockers)
        // Also where etcd does not answer.
        for name in world.observed.etcd.keys { world.observed.etcd[name] = .unreachable("refused") }
        #expect(try world.plan().blockers == blockers)
    }

    /// etcd from three to one and back to three: the volume that was kept had the data of the ended
    /// membership, and etcd refuses such a member for ever.
    @Test("a member that comes back must not find the data of the membership that etcd ended")
    func threeToOneToThree() throws {
        var world = try converged()
        forget(["etcd-2"], &world)
        world.change("node-2") { node in node.containers.removeAll { $0.service == "etcd-2" } }
        let steps = try world.plan().steps.filter { $0.action.isAbout("etcd-2") }
        #expect(
            steps.map(\.action) == [
                .container(
                    .remove(id: nil, deletingVolume: "etcd-2"),
                    ContainerAddress("etcd-2", on: "node-2"), .etcd("etcd-2")),
                .etcd(.addLearner, "etcd-2"), .etcd(.promote, "etcd-2"),
            ])
        #expect(steps.map(\.guards).first == [.etcdForgot("etcd-2")])
        #expect(steps.map(\.hazards) == [[], [], []])
        world.change("node-2") { node in node.volumes.removeAll { $0 == "etcd-2" } }
        #expect(
            try world.plan().steps.filter { $0.action.isAbout("etcd-2") }.map(\.action) == [
                .etcd(.addLearner, "etcd-2"), .etcd(.promote, "etcd-2"),
            ])
    }

    @Test("a voter that never started must not hold up its own removal, only that of others")
    func namelessVoter() throws {
        var world = try converged()
        for (name, reading) in world.observed.etcd {
            guard case .known(var answer) = reading else { continue }
            answer.members.append(EtcdPeer(id: 0xff, name: "", hasStarted: false))
            world.observed.etcd[name] = .known(answer)
        }
        #expect(try verdict(.etcdHealthy(besides: ["ff"]), world) == .holds)
        #expect(
            try verdict(.etcdHealthy(besides: ["etcd-3"]), world)
                == .wait("etcd member ff has not started yet"))
    }
}

extension Action {
    fileprivate func isAbout(_ name: EtcdName) -> Bool {
        switch self {
        case .etcd(_, name): true
        case .container(_, let address, _): address.service == name.service
        default: false
        }
    }
}
