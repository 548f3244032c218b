@testable import Core
import Testing

/// What Patroni can really say, each word with each, held against what must never come of it. The
/// rules below are about the servers alone, and borrow no notion of the planner.
@Suite("Whatever Patroni says")
struct EveryAnswerTests {
    /// Every state of Patroni 4 (`PostgresqlState`), and what it says when its own question to Postgres
    /// got no answer in time.
    private static let words = [
        "running", "unknown", "starting", "start failed", "restarting", "restart failed",
        "stopping",
        "stopped", "stop failed", "crashed", "creating replica", "initializing new cluster",
        "initdb failed", "running custom bootstrap script", "custom bootstrap failed",
        "starting after custom bootstrap",
    ]

    /// A leader, a replica that may be in any state, and another one beside it.
    struct Scene: CustomStringConvertible {
        /// `nil`: its Patroni is silent.
        var leader: String? = "running"
        var replica: String? = "running"
        /// What Patroni adds in `replication_state`.
        var receives: String? = "streaming"
        var isBehindInTime = false
        /// Whether postgres-2 streams.
        var isOtherWell = true
        /// Whether its place in the log moved since the look before.
        var isReplaying = false
        /// What works on its data inside its container.
        var work: DataWork?
        /// Seconds since the container of the replica was started.
        var age: Int64 = 9_900

        var leaderServes: Bool { leader == "running" }
        /// Postgres answers, or nobody knows better.
        var replicaRuns: Bool { ["running", "unknown", nil].contains(replica) }
        var replicaStreams: Bool { replica == "running" && receives == "streaming" }
        var isOnItsWay: Bool {
            [
                "starting", "restarting", "stopping", "creating replica",
                "initializing new cluster",
                "running custom bootstrap script", "starting after custom bootstrap",
            ].contains(replica) || (isReplaying && replica == "running" && receives == nil)
                || work != nil
        }
        var description: String {
            "leader \(leader ?? "silent"), replica \(replica ?? "silent") \(receives ?? "-")"
                + "\(isBehindInTime ? " on an old timeline" : ""), started \(age) s ago, the other"
                + " \(isOtherWell ? "streams" : "does not stream")"
                + (isReplaying ? ", replaying" : "") + (work.map { ", \($0)" } ?? "")
        }

        func disturb(_ world: inout World) {
            set("postgres-1", leader, &world)
            set("postgres-3", replica, &world)
            world.change("postgres-1") {
                $0.role = .leader
                $0.replication = [
                    "postgres-2": StandbyState(state: "streaming", syncState: "async")
                ]
            }
            world.change("postgres-3") {
                $0.replicationState = replica == "running" ? receives : nil
                $0.timeline = isBehindInTime ? 1 : 2
            }
            world.change("postgres-2") {
                $0.replicationState = isOtherWell ? "streaming" : nil
                ($0.timeline, $0.patroniVersion) = (2, "4.0.4")
            }
            world.change(container: "postgres-3", on: "node-3") {
                $0.startedAt = 10_000 - age
                $0.work = work
            }
            world.observed.replaying = isReplaying ? ["postgres-3"] : []
        }

        private func set(_ name: MemberName, _ state: String?, _ world: inout World) {
            guard let state else {
                world.observed.members[name] = .unreachable("timed out")
                world.observed.views[name] = .unreachable("timed out")
                return
            }
            world.change(name) {
                $0.state = MemberState(patroni: state)
                $0.timeline = 2
                $0.patroniVersion = "4.0.4"
                $0.systemIdentifier = "75123"
            }
        }
    }

    private static let scenes: [Scene] = {
        var scenes: [Scene] = []
        // The leader's words differ in whether it serves; a replica's each mean something else.
        for leader in ["running", "unknown", "starting", "stopping", nil] {
            for replica in words.map({ Optional($0) }) + [nil] {
                let receiving: [String?] =
                    replica == "running" ? ["streaming", "in archive recovery", nil] : [nil]
                for receives in receiving {
                    for (isBehind, isHealthy) in [(false, true), (false, false), (true, true)] {
                        for age: Int64 in [9_900, 900] {
                            scenes.append(
                                Scene(
                                    leader: leader, replica: replica, receives: receives,
                                    isBehindInTime: isBehind, isOtherWell: isHealthy, age: age))
                        }
                    }
                }
            }
        }
        for age: Int64 in [9_900, 900] {
            scenes.append(Scene(receives: nil, isReplaying: true, age: age))
            // Patroni has no word of its own for them.
            for replica in ["stopped", "crashed", "running", nil] {
                for work in [DataWork.recovery, .rewind, .clone, .backup] {
                    scenes.append(Scene(replica: replica, receives: nil, work: work, age: age))
                }
            }
        }
        return scenes
    }()

    /// What the plan was made from may be otherwise by the time of the act.
    private static let later = [
        Scene(), Scene(leader: "starting", receives: nil, isOtherWell: false),
        Scene(leader: "unknown"), Scene(receives: nil, isOtherWell: false),
        Scene(replica: "unknown", isOtherWell: false), Scene(replica: "creating replica"),
        Scene(replica: "starting"), Scene(isOtherWell: false),
        Scene(receives: nil, isReplaying: true), Scene(replica: "stopped", work: .rewind),
        Scene(work: .backup),
    ]

    /// `make test-optimised` plays all scenes with all that is due.
    #if DEBUG
        private static let step = 3
    #else
        private static let step = 1
    #endif

    /// What the manifest asks for besides.
    enum Due: CaseIterable { case nothing, image, setting }

    @Test(
        "nobody who is well or on its way is taken down, and no data replaced unasked",
        arguments: Due.allCases)
    func everyAnswer(due: Due) throws {
        var complaints: [String: String] = [:]
        var acts = 0
        var base = try converged { $0.haproxy = nil }
        switch due {
        case .nothing: break
        case .image:
            base.desired.postgres.image = ImageReference("ghcr.io/zalando/spilo-17:4.0-p3")
        case .setting:
            base.desired.postgres.configuration = .object([
                "postgresql": .object(["parameters": .object(["max_connections": .int(200)])])
            ])
        }
        let later = Self.later.map { scene in
            var world = base
            scene.disturb(&world)
            return (scene, world.observed)
        }
        let first = (Due.allCases.firstIndex(of: due) ?? 0) % Self.step
        for number in stride(from: first, to: Self.scenes.count, by: Self.step) {
            let scene = Self.scenes[number]
            var world = base
            scene.disturb(&world)
            let proposal = try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed)
            guard proposal.plan.blockers.isEmpty else { continue }
            for step in proposal.plan.steps {
                guard let target = Target(step.action) else { continue }
                for (now, observed) in [(scene, world.observed)] + later {
                    guard
                        let pass = Pass(step.guards, proposal.topology, observed)
                    else { continue }
                    acts += 1
                    for complaint in Self.complaints(target, pass, now, step) {
                        complaints[complaint] =
                            "\(step.id): planned as \(scene); now \(now)"
                    }
                }
            }
        }
        #expect(acts > 100, "the guards let nothing pass")
        for (rule, example) in complaints.sorted(by: { $0.key < $1.key }) {
            Issue.record("\(rule), e.g. \(example)")
        }
    }

    /// Whom a step takes down, and whether its data goes.
    private struct Target {
        var member: MemberName
        var replacesData = false
        init?(_ action: Action) {
            switch action {
            case .container(.restart, _, .postgres(let name)),
                .container(.recreate, _, .postgres(let name)),
                .container(.remove, _, .postgres(let name)),
                .patroni(.restart(let name)), .patroni(.restartNow(let name)):
                member = name
            case .patroni(.reinitialize(let name)): (member, replacesData) = (name, true)
            default: return nil
            }
        }
    }

    /// How the guards let a step pass: at once, or when it still looks so after some time.
    private enum Pass {
        case atOnce, later
        init?(_ guards: [Guard], _ topology: Topology, _ observed: Observed) {
            self = .atOnce
            for rule in guards {
                switch Rules.check(rule, topology: topology, observed: observed) {
                case .holds: continue
                case .mustLast: self = .later
                case .wait, .underWay, .unneeded, .refused, .failing: return nil
                }
            }
        }
    }

    private static func complaints(
        _ target: Target, _ pass: Pass, _ now: Scene, _ step: Step
    ) -> [String] {
        var found: [String] = []
        if target.replacesData, !step.hazards.contains(.dataLoss) {
            found.append("data is replaced that nobody gave up")
        }
        guard target.member == "postgres-3" else { return found }
        if now.replicaRuns, !now.leaderServes {
            found.append("a member that runs goes down while the leader does not serve")
        }
        if now.isOnItsWay { found.append("a member that is on its way is cut off") }
        if now.replica == "unknown" {
            found.append("a member that could not be checked goes down")
        }
        if now.replicaStreams, !now.isOtherWell {
            found.append("a copy goes down while another is none")
        }
        // Seconds after a failover every replica looks so.
        if now.replica == "running", !now.isOtherWell, pass == .atOnce {
            found.append("a member that has yet to attach goes down at once")
        }
        return found
    }
}
