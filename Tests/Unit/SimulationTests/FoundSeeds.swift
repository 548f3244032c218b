@testable import Core
import Testing

@testable import simulate

/// Bugs that the simulation found, each by the story that showed it.
@Suite("A story that found a bug")
struct FoundSeeds {
    /// - Parameter rounds: how often the tool is run before what is wrong with the servers ends.
    private func play(
        _ desired: Desired, rounds: Int = 0, sudden: Story.Sudden? = nil,
        _ prepare: @escaping @Sendable (inout World) -> Void = { _ in }
    ) async throws -> [String] {
        try await end(desired, rounds: rounds, sudden: sudden, prepare).problems
    }

    private func end(
        _ desired: Desired, rounds: Int = 0, sudden: Story.Sudden? = nil,
        _ prepare: @escaping @Sendable (inout World) -> Void = { _ in }
    ) async throws -> ClusterSimulation.Ending {
        var story = Story(desired)
        story.prepare = prepare
        (story.rounds, story.sudden) = (rounds, sudden)
        (story.kills, story.interrupts) = (.max, .max)
        let simulation = ClusterSimulation(number: 1, story: story)
        return try await apart {
            simulation.play(from: try ClusterSimulation.settled(.threeServers))
        }
    }

    @Test("a replica that only missed one question is not restarted while another is down")
    func lostReading() async throws {
        let problems = try await play(Shape.cluster()) { $0.killAReplicaAndSilenceAnother() }
        #expect(problems == [])
    }

    @Test("clients find the leader at every moment while members get other ports")
    func otherPorts() async throws {
        var desired = Shape.cluster()
        desired.postgres.members = (1...3).map {
            PinnedMember(
                name: MemberName("postgres-\($0)"), node: NodeName("node-\($0)"),
                ports: MemberPorts(postgres: 6432, patroni: 9008))
        }
        let end = try await end(desired) { $0.oracle.watchesClients = true }
        #expect(end.problems == [])
        // Each is found at its new port at once. Were it found when its step's time is up, the story would
        // take thrice that time besides its own pauses.
        #expect(end.length < desired.rollout.stepTimeout * 2 + .seconds(150))
        // The leader alone, and HAProxy is recreated besides.
        for member in desired.postgres.members {
            var one = Shape.cluster()
            one.postgres.members = [member]
            one.haproxy?.image = ImageReference("haproxy:3.1")
            #expect(try await play(one) { $0.oracle.watchesClients = true } == [])
        }
    }

    @Test("a cluster whose members have all stopped starts again, another image or not")
    func allStopped() async throws {
        let problems = try await play(Shape.cluster(image: "spilo-17:2")) { $0.killEveryMember() }
        #expect(problems == [])
    }

    @Test("replicas that are all broken are cloned anew: none was, for the cause might be common")
    func allReplicasWrecked() async throws {
        let problems = try await play(Shape.cluster()) { $0.wreckEveryReplica() }
        #expect(problems == [])
    }

    /// It took what it had confirmed and not sent with it, and was cloned anew as any wrecked replica.
    @Test("the last leader's wrecked data is cloned over only where its loss is accepted")
    func lastLeaderWrecked() async throws {
        // Who led the first timeline no history tells.
        for hasLedMore in [false, true] {
            let problems = try await play(Shape.cluster()) { world in
                if hasLedMore, let leader = world.dcs.leader,
                    let next = world.instances.names(where: { $0.isFollowing }).first
                {
                    world.move(from: leader, to: next)
                    world.advance(to: world.now + .seconds(10))
                }
                world.wreckTheLeader()
            }
            #expect(problems == [])
        }
    }

    @Test("a member whose server cannot be looked at is not made a second time elsewhere")
    func twin() async throws {
        let problems = try await play(Shape.cluster(replicas: 3)) {
            $0.servers["node-1"]?.isUp = false
        }
        #expect(problems == [])
    }

    @Test("etcd's last member but for a dead one is recreated under an accepted outage alone")
    func etcdOutage() async throws {
        var desired = Shape.cluster(etcd: 1)
        desired.etcd.image = ImageReference("etcd:3.6")
        let problems = try await play(desired) { $0.killEtcd("etcd-3", on: "node-3") }
        #expect(problems == [])
    }

    @Test("a voter that only lacks the others is not recreated as soon as one of them is back")
    func etcdQuorumComesBack() async throws {
        var desired = Shape.cluster()
        desired.etcd.image = ImageReference("etcd:3.6")
        let problems = try await play(desired, rounds: 2) {
            $0.servers["node-1"]?.isUp = false
            $0.killEtcd("etcd-2", on: "node-2")
        }
        #expect(problems == [])
    }

    /// Each apply started it, which docker refused.
    @Test("a member of etcd whose folder was deleted joins anew")
    func etcdFolderDeleted() async throws {
        let problems = try await play(Shape.cluster()) { $0.emptyEtcd("etcd-3", on: "node-3") }
        #expect(problems == [])
    }

    @Test("a stopped voter that left the manifest votes once more, where none can be removed")
    func etcdLeavesWithoutQuorum() async throws {
        let problems = try await play(Shape.cluster(etcd: 1)) {
            $0.etcd.members.removeAll { $0.name == "etcd-2" }
            $0.killEtcd("etcd-3", on: "node-3")
        }
        #expect(problems == [])
    }

    @Test("a member that is to be removed, died and is forgotten is no copy that others wait for")
    func forgotten() async throws {
        let problems = try await play(
            Shape.cluster(replicas: 1, image: "spilo-17:2"), rounds: 1,
            sudden: Story.Sudden(delay: .milliseconds(2500)) { $0.kill("postgres-3") })
        #expect(problems == [])
    }

    @Test("of two voters the one that answers is spared while the other comes back")
    func etcdPair() async throws {
        var desired = Shape.cluster()
        desired.etcd.image = ImageReference("etcd:3.6")
        let problems = try await play(desired) {
            $0.etcd.members.removeAll { $0.name == "etcd-3" }
            $0.servers["node-3"]?.containers["etcd-3"] = nil
            $0.servers["node-3"]?.volumes.remove("etcd-3")
            $0.etcdData[VolumeKey(node: "node-3", volume: "etcd-3")] = nil
            $0.killEtcd("etcd-2", on: "node-2")
        }
        #expect(problems == [])
    }

    @Test("of two containers that a power cut left of one service one is cleared away")
    func twoContainers() async throws {
        let problems = try await play(Shape.cluster(image: "spilo-17:2")) { world in
            let address = ContainerAddress("postgres-3", on: "node-3")
            while world.servers["node-3"]?.leftovers[address.service] == nil {
                world.performHalf(.up(address, recreating: true), on: address.node)
            }
        }
        #expect(problems == [])
    }

    @Test("replicas are not taken for broken where the leader's server does not let us in")
    func leaderBehindRefusedShell() async throws {
        let problems = try await play(Shape.cluster(image: "spilo-17:2"), rounds: 1) {
            $0.hide(.shellOfLeader)
        }
        #expect(problems == [])
    }

    /// Seed 730003. The oracle overlooked the consent to a step that only starts a member.
    @Test(
        "replicas start without the leader's unreachable data only with consent",
        arguments: [[], [Hazard.dataLoss]] as [Set<Hazard>])
    func newestDataUnreachable(_ accepted: Set<Hazard>) async throws {
        var story = Story(Shape.asynchronous.desired, from: .asynchronous)
        story.prepare = {
            $0.hide(.shellOfLeader)
            $0.killEveryMember()
        }
        (story.rounds, story.accepted, story.kills, story.interrupts) = (1, accepted, .max, .max)
        let simulation = ClusterSimulation(number: 1, story: story)
        let end = try await apart {
            simulation.play(from: try ClusterSimulation.settled(.asynchronous), isTold: true)
        }
        #expect(end.problems == [])
        #expect(end.trace.contains { $0.holds("confirmed rows are lost") } == !accepted.isEmpty)
    }

    /// Seed 16609524. A replica was reinitialized during the 24 seconds that the command took.
    @Test("a slow start of the consumer watcher does not outdate the guards of a restart")
    func slowWatcher() async throws {
        var story = Story(seed: 16_609_524)
        (story.shape, story.desired.rollout.recovery) = (.asynchronous, nil)
        story.desired.postgres.configuration = Replication.asynchronous.configuration(
            connections: 50)
        let simulation = ClusterSimulation(number: 16_609_524, story: story)
        let end = try await apart {
            simulation.play(from: try ClusterSimulation.settled(.asynchronous), isTold: true)
        }
        #expect(end.trace.contains { $0.holds("nothing on node-1: slow(24.0 seconds)") })
        #expect(end.problems == [])
    }

    /// Seed 1449. Each server waited for the other, so the command repeated one plan forever.
    @Test("a rolling maintenance resumes with two servers that are partly stopped")
    func twoPartlyStoppedServers() async throws {
        let maintained = try await apart {
            var start = try ClusterSimulation.settled(.threeServers)
            start.world.kill("postgres-2")
            start.world.stop(ContainerAddress("etcd-3", on: "node-3"))
            let time = VirtualTime(startingAt: start.world.now)
            let world = Simulated(start.world, time: time, answers: start.answers)
            var process = Process(
                desired: Shape.threeServers.desired, controller: Controller(1, in: world))
            process.operation = { try await RollingMaintenance(running: ["true"]).run(by: $0) }
            let end = time.run { [process] in await process.run() }
            #expect(end?.isSuccess == true, "\(end?.description ?? "")")
            #expect(world.look { $0.oracle.violations } == [])
            return world.look { $0.maintained }
        }
        #expect(maintained.count == 3)
    }

    /// Seed 7300285. The quorum's only voter was a replica that had stopped receiving WAL.
    @Test("a departed voter counts until another one has its commits")
    func departedVoter() async throws {
        let end = try await apart {
            let simulation = ClusterSimulation(number: 7_300_285, story: Story(seed: 7_300_285))
            return simulation.play(
                from: try ClusterSimulation.settled(simulation.story.shape), isTold: true)
        }
        #expect(end.problems == [])
    }

    /// In 485 (`restore --undo`), 1462 and 1630 (`start`), the comparison of the data was skipped. In 595 and 835, the
    /// story did not wait for a long rewind after a killed `verify --failover`.
    @Test(
        "older data does not lead after a start, and a killed failover test heals",
        arguments: [485, 1462, 1630, 595, 835] as [UInt64])
    func operations(_ seed: UInt64) async throws {
        var story = OperationStory(seed: seed)
        story.features.subtract([.synchronous, .asynchronous])
        story.features.insert([1462, 1630].contains(seed) ? .synchronous : .asynchronous)
        let played = story
        let problems: [String] = try await apart { played.play().problems }
        #expect(problems == [])
    }
}
