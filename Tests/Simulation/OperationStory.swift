@testable import Core

/// An operator runs a command that stops the cluster or replaces its data. The command is killed and disturbed, and
/// then repeated until it succeeds. The cluster has a random subset of the optional features.
struct OperationStory: Sendable {
    enum Kind: CaseIterable, Sendable {
        case rebuild, stopAndStart, destroy, update
        case splitBrain, lostLeader, lostEtcd
        case restore, restoreAndUndo, restoreOntoEmptyServers
        case upgrade, upgradeAndUndo
        case renew, maintainEach, forgetDuringUpgrade
        case allMembersDown, undoWithoutStorage, failoverTest

        /// These kinds do not depend on the seed's first draw, so the named seeds of the others keep their meaning.
        static let routines: [Kind] = [.renew, .maintainEach, .forgetDuringUpgrade]
        static let upgrades: [Kind] = [.upgrade, .upgradeAndUndo]

        var needsBackups: Bool {
            [.restore, .restoreAndUndo, .restoreOntoEmptyServers, .undoWithoutStorage].contains(
                self)
        }
    }

    let number: UInt64
    var kind: Kind
    var features: Features
    /// The rules that runs obey; others than the tool's own show whether the oracle notices.
    var judge: @Sendable (Topology) -> Judge = { Judge($0) }

    /// - Parameter withUpgrades: every sixth seed is an upgrade, and another sixth is one of `routines`.
    ///   In every twelfth, all members are down. In every 24th, a killed restore is undone, and in another a failover is tested.
    init(seed number: UInt64, withUpgrades: Bool = true) {
        self.number = number
        var seed = Seed(number ^ 0x6f70_6572)
        kind = seed.pick(
            withUpgrades && number % 6 == 0
                ? Kind.upgrades
                : Kind.allCases.filter {
                    !(Kind.upgrades + Kind.routines + [
                        .allMembersDown, .undoWithoutStorage, .failoverTest,
                    ])
                    .contains($0)
                })
        if withUpgrades, number % 6 == 3 { kind = Kind.routines[Int(number / 6 % 3)] }
        if withUpgrades, number % 12 == 11 { kind = .allMembersDown }
        if withUpgrades, number % 24 == 5 { kind = .undoWithoutStorage }
        if withUpgrades, number % 24 == 19 { kind = .failoverTest }
        features = Features(rawValue: seed.number(0...63))
        if features.contains(.synchronous), seed.oneIn(2) {
            features.formSymmetricDifference([.synchronous, .asynchronous])
        }
        if kind.needsBackups { features.insert(.backups) }
        if kind == .renew { features.insert(.tls) }
    }

    /// The same story with runs that ignore `ColdStart`'s guard that the members are down.
    var withoutColdStartGuard: OperationStory {
        var story = self
        story.judge = { topology in
            var judge = Judge(topology)
            judge.check = { [check = judge.check] rule, observed in
                if case .containerDown = rule { .holds } else { check(rule, observed) }
            }
            return judge
        }
        return story
    }

    var told: String { "\(kind) with \(features)" }

    struct Ending: Sendable {
        var problems: [String]
        var trace: [String] = []
    }

    func play(isTold: Bool = false) -> Ending {
        let start: Start
        do { start = try features.settled() } catch {
            return Ending(problems: ["\(told): \(error)"])
        }
        let time = VirtualTime(startingAt: start.world.now)
        var world = start.world
        world.seed = Seed(number)
        if isTold { world.story = [] }
        let simulated = Simulated(
            world, time: time, latency: .milliseconds(300), answers: start.answers)
        let complaint =
            time.run { () async -> [String] in
                var person = Operator(world: simulated, desired: start.world.base, judge: judge)
                do throws(Operator.Failure) {
                    await time.sleep(for: .seconds(60))
                    try await perform(&person, in: simulated)
                    return []
                } catch {
                    return [error.text, simulated.look { $0.description }] + person.log.suffix(8)
                }
            } ?? ["everything waits for something that will not come"]
        return Ending(
            problems: complaint.isEmpty ? [] : ["\(told): \(complaint[0])"] + complaint.dropFirst(),
            trace: simulated.look { $0.story ?? [] })
    }

    private func perform(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        switch kind {
        case .update: try await update(&person)
        case .upgrade, .upgradeAndUndo: try await upgrade(&person, in: world)
        case .renew: return try await renew(&person, in: world)
        case .maintainEach:
            try await person.run(startsByHand: false) {
                $0.operation = { try await RollingMaintenance(running: ["true"]).run(by: $0) }
            }
            try person.expect("the command has run on every server") { $0.maintained.count == 3 }
        case .forgetDuringUpgrade:
            person.colleague = { try await ForgetOldData().run(by: $0) }
            try await upgrade(&person, in: world)
            person.colleague = nil
            try await person.run(startsByHand: false) {
                $0.operation = { try await ForgetOldData().run(by: $0) }
            }
            try person.expect("the old data is deleted") { $0.dataAside.isEmpty }
        case .allMembersDown: try await applyWithAllMembersDown(&person, in: world)
        case .failoverTest: try await testFailover(&person, in: world)
        case .rebuild: try await rebuild(&person, in: world)
        case .stopAndStart:
            world.look { $0.protectAllData() }
            try await person.run { $0.goal = .stopped }
            try await person.run { $0.operation = { try await $0.reach(.working(nil)) } }
        case .destroy:
            try await person.run(startsByHand: false) {
                $0.goal = .destroyed(Removal(deletesData: true))
            }
            return try person.expect("nothing is left on the servers") { world in
                world.servers.values.allSatisfy { $0.allContainers.isEmpty && $0.volumes.isEmpty }
            }
        case .splitBrain, .lostLeader, .lostEtcd: try await recover(&person, in: world)
        case .restore, .restoreAndUndo, .restoreOntoEmptyServers:
            try await restore(&person, in: world)
        case .undoWithoutStorage: try await undoWithoutStorage(&person, in: world)
        }
        try await person.converge()
    }

    private func renew(_ person: inout Operator, in world: Simulated) async throws(Operator.Failure)
    {
        let path = CertificateFile.client.path
        let old = world.look { world in
            world.skippedSeconds += TLS.defaultLife.wholeSeconds * 4 / 5
            return world.servers.mapValues { $0.files[path]?.content }
        }
        try await person.run(startsByHand: false) {
            $0.operation = { try await CertificateRenewal().run(by: $0) }
        }
        try person.expect("every server has a new certificate") {
            $0.servers.allSatisfy { $1.files[path]?.content != old[$0] }
        }
    }

    /// A member other than the first is the leader, the replicas lag, and all three are killed.
    private func applyWithAllMembersDown(_ person: inout Operator, in world: Simulated)
        async throws(Operator.Failure)
    {
        let next = world.look {
            $0.confirmingStandby ?? $0.seed.pick($0.instances.names(where: \.isFollowing))
        }
        try await person.run(hasWorldFaults: false, startsByHand: false) { $0.goal = .leader(next) }
        await world.time.sleep(for: .seconds(30))
        world.look { world in
            for member in world.instances.names(where: \.isFollowing) {
                world.instances[member]?.isHeld = true
            }
        }
        await world.time.sleep(for: .seconds(3))
        world.look { $0.killEveryMember() }
        await world.time.sleep(for: .seconds(45))
        let lost = world.look { $0.writers.felt.lostRows }
        // With this change, the members are recreated and not only started.
        if number % 24 == 11 { person.desired.postgres.resources.sharedMemory = .mebibytes(4096) }
        try await person.run(hasWorldFaults: false, startsByHand: false) {
            ($0.secrets, $0.accepted) = (Shape.secrets, [])
        }
        try person.expect("no confirmed row is lost") { $0.writers.felt.lostRows == lost }
    }

    /// The test is killed twice, after which the cluster has to heal without a command. Then it has to pass.
    private func testFailover(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        func command(_ process: inout Process) {
            process.accepted = [.outage, .dataLoss]
            process.operation = { runner in
                let result = try await FailoverTest(id: "1", password: Secret("temporary")).run(
                    by: runner)
                let failed = result?.checks.first {
                    $0.verdict != .holds && $0.code != .checkSupabaseAPI
                }
                if let failed {
                    throw ProcedureRefusal.failure("\(failed.name): \(failed.measured)")
                }
            }
        }
        for _ in 0..<2 {
            try await person.interrupt(command)
            await world.time.sleep(for: .seconds(180))
            // The former leader may only now have begun a long rewind.
            await world.letDataWorkEnd()
            await world.time.sleep(for: .seconds(10))
            try person.expect("the cluster has healed by itself") {
                $0.instances.names(where: \.isLeading).count == 1
                    && $0.instances.names(where: \.isFollowing).count == 2
            }
        }
        try await person.run(hasWorldFaults: false, startsByHand: false, command)
        try person.expect("a failover has happened") { $0.writers.felt.pauses > 0 }
        try person.expect("every member is back") { $0.instances.values.allSatisfy(\.isStill) }
    }

    private func update(_ person: inout Operator) async throws(Operator.Failure) {
        person.desired.postgres.image = ImageReference("spilo-17:2")
        try await person.run(startsByHand: false) { $0.secrets = Shape.secrets }
    }

    private func upgrade(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        func expect(_ version: Int) throws(Operator.Failure) {
            try person.expect("the leader runs PostgreSQL \(version)") {
                $0.dcs.leader.flatMap($0.directory(of:))?.identity.majorVersion == version
            }
        }
        person.desired.postgres.image = ImageReference("spilo-18:1")
        person.desired.postgres.version = 18
        try await person.run(startsByHand: false) { $0.secrets = Shape.secrets }
        try await person.converge()
        try expect(18)
        guard kind == .upgradeAndUndo else { return }
        world.look { $0.protectAllData() }
        try await person.run { $0.goal = .upgradeUndone }
        person.desired.postgres.version = 17
        try await person.converge()
        try expect(17)
    }

    private func rebuild(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        guard let member = world.look({ $0.instances.names(where: \.isFollowing).last }) else {
            return
        }
        let (since, old) = world.look { ($0.startTime(of: member), $0.directory(of: member)?.id) }
        try await person.run(hasWorldFaults: false) { $0.goal = .rebuilt(member, since: since) }
        try person.expect("\(member) has a new copy") { $0.directory(of: member)?.id != old }
    }

    private func recover(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        let keep = world.look { world -> MemberName? in
            world.protectAllData()
            switch kind {
            case .splitBrain: world.splitBrain()
            case .lostLeader: world.loseLeaderAheadOfReplicas()
            default: world.loseEtcdMajority()
            }
            return kind == .splitBrain
                ? world.seed.pick(world.instances.names(where: \.isLeading)) : nil
        }
        await world.time.sleep(for: .seconds(60))
        let isCopied = number % 2 == 0
        try await person.run(hasWorldFaults: kind == .lostLeader) {
            $0.procedure = RecoverProcedure(
                keeping: keep, makesSafetyCopy: isCopied, isUnattended: false)
        }
        try person.expect("the chosen member is the only leader") { world in
            let leaders = world.instances.names(where: \.isLeading)
            return leaders.count == 1 && leaders[0] == keep ?? leaders[0]
        }
        // From here on, an apply may replace the data of a replica.
        world.look { $0.oracle.protected = [] }
    }

    private func restore(_ person: inout Operator, in world: Simulated) async throws(Operator
        .Failure)
    {
        let original = world.look { $0.store.lineages[0].identity.lineage }
        let earlier = RecoveryTarget.time(Moments.text(of: world.look { $0.clock - 20 }))
        let target = kind == .restoreAndUndo || number % 2 == 0 ? earlier : .latest
        if kind == .restoreOntoEmptyServers { world.look { $0.loseAllServers() } }
        try await restore(to: target, expecting: original, &person, in: world)
        guard kind == .restoreAndUndo else { return }
        try await person.converge()
        world.look { world in
            world.protectAllData()
            world.oracle.choice = nil
        }
        let restored = world.look { $0.dcs.leader.flatMap($0.directory(of:))?.identity.history }
        try await person.run { $0.operation = { try await UndoRestore().run(by: $0) } }
        try person.expect("the leader has the data of \(original)") { world in
            guard let identity = world.dcs.leader.flatMap(world.directory(of:))?.identity else {
                return false
            }
            return identity.history != restored
                && (identity.lineage == original || identity.ancestors.last == original)
        }
    }

    /// A restore is killed at any point, and then object storage fails.
    private func undoWithoutStorage(_ person: inout Operator, in world: Simulated)
        async throws(Operator.Failure)
    {
        let (original, confirmed) = world.look { world in
            world.protectAllData()
            return (world.store.lineages[0].identity, world.log.confirmed)
        }
        let earlier = RecoveryTarget.time(Moments.text(of: world.look { $0.clock - 20 }))
        try await person.interrupt {
            $0.procedure = RestoreProcedure(.init(to: earlier, accepted: [.dataLoss]))
        }
        guard world.look({ !$0.markedData.isEmpty }) else { return }
        world.look { $0.store.isUp = false }
        try await person.run(hasWorldFaults: false, startsByHand: false) {
            $0.operation = { try await UndoRestore().run(by: $0) }
        }
        try person.expect("the leader has every row from before the restore") { world in
            guard let leader = world.dcs.leader, let rows = world.log.copies[leader] else {
                return false
            }
            return world.directory(of: leader)?.identity == original
                && world.log.rows(of: confirmed, beyond: rows) == 0
        }
        world.look { $0.store.isUp = true }
    }

    /// Where the command cannot tell which backups are meant, it tells the operator to name them with `--from`.
    private func restore(
        to target: RecoveryTarget, expecting lineage: String,
        _ person: inout Operator, in world: Simulated
    ) async throws(Operator.Failure) {
        let before = world.look { world in
            world.protectAllData()
            world.oracle.choice = nil
            return world.lastDirectory
        }
        func procedure(_ selection: RestoreProcedure.Selection) -> RestoreProcedure {
            RestoreProcedure(
                RestoreProcedure.Request(to: target, from: selection, accepted: [.dataLoss]))
        }
        let (first, second) = (procedure(.automatic), procedure(.lineage(lineage)))
        try await person.run(orElse: { $0.procedure = second }) { $0.procedure = first }
        try person.expect("the leader has data that was restored from \(lineage)") { world in
            guard let identity = world.dcs.leader.flatMap(world.directory(of:))?.identity else {
                return false
            }
            let isFromThere =
                target == .latest
                ? identity.ancestors.contains(lineage) : identity.ancestors.last == lineage
            return identity.history > before && isFromThere
        }
    }
}

extension World {
    fileprivate mutating func protectAllData() { oracle.protect(data.values) }
}
