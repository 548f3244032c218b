@testable import Core
import TestCluster

/// The cluster of a scenario: each part changes what the one before left.
struct Stage {
    /// The keys of a part that `play` knows.
    static let changes = [
        "from", "applied", "leader", "secrets", "manifest", "seen", "stored", "command", "later",
    ]

    private var manifest: JSONValue
    private var world: World
    private var goal = Result<Goal, UnknownName>.success(.manifest)
    private var options = PlanOptions()
    /// As it is once the steps' turn comes.
    private var then: World?
    private var restore: RestoreScript?
    /// What `restore --undo` has decided, in a scenario that lists data directories.
    private var undo: UndoRestore.Way?
    /// The lineages in object storage, as the archive program lists them.
    private var stored = JSONValue.array([])

    /// All as `Golden/cluster.yaml` has it. Most scenarios begin so.
    static let healthy = Result { try Stage() }

    /// - Parameter change: of that manifest; a text: nothing was applied yet.
    init(_ change: JSONValue = .object([:]), leader: MemberName = "postgres-1") throws {
        let standard = try JSONValue.object(Scenario.parts(of: Scenario.text(of: "cluster"))[0])
        manifest = change.string == nil ? standard.changed(by: change) : standard
        world = World(try Self.declared(manifest))
        for name in world.desired.secrets.keys where world.secrets[name] == nil {
            world.secrets.values[name] = Secret("s3cret-\(name)-of-this-cluster")
        }
        world.observed = Observed(empty: world.desired.nodes)
        guard change.string == nil else { return }
        try world.observeConverged(leader: leader)
        let declared = world.desired.postgres.configuration
        world.observed.configuration = world.observed.configuration?.map {
            $0.merged(with: declared)
        }
    }

    mutating func play(_ part: [String: JSONValue]) throws {
        // A procedure outlives a change of the whole cluster.
        let (restore, stored) = (restore, stored)
        if let name = part["from"]?.string {
            self = try Stage.healthy.get()
            for part in try Scenario(name).parts { try play(part) }
        }
        if part["applied"] != nil || part["leader"] != nil {
            let leader = part["leader"]?.string.map { MemberName($0) }
            self = try Stage(part["applied"] ?? .object([:]), leader: leader ?? "postgres-1")
        }
        (self.restore, self.stored) = (restore, part["stored"] ?? stored)
        for (name, value) in part["secrets"]?.object ?? [:] {
            world.secrets.values[SecretName(name)] = Secret(value.plainText)
        }
        if let change = part["manifest"] {
            manifest = manifest.changed(by: change)
            world.declare(try Self.declared(manifest))
        }
        if let changes = part["seen"] { try world.see(changes) }
        if let command = part["command"]?.string {
            try ask(command.split(separator: " ").map(String.init))
        }
        if !Set(part.keys).isDisjoint(with: Self.changes.dropLast()) { then = nil }
        if let changes = part["later"] {
            var world = then ?? world
            try world.see(changes)
            then = world
        }
    }

    private static func declared(_ manifest: JSONValue) throws -> Desired {
        let decoded = ManifestDecoder.decode(Array(manifest.prettyText.utf8), file: "manifest")
        guard let desired = decoded.clusters.first else {
            let problems = decoded.problems.map(\.description).joined(separator: "\n")
            throw Scenario.Mistake(description: "\(problems)\n\(manifest.prettyText)")
        }
        return desired
    }

    func look() throws -> Look { try world.look() }

    /// What somebody types after `matriarch`.
    private mutating func ask(_ words: [String]) throws {
        let look = try world.look()
        var names = Array(words.dropFirst())
        options = PlanOptions()
        if let place = names.firstIndex(of: "--accept"), names.count > place + 1 {
            let hazards = names.remove(at: place + 1).split(separator: ",")
            options.accepted = Set(hazards.compactMap { Hazard(rawValue: String($0)) })
            names.remove(at: place)
        }
        options.mayPauseWrites = !names.contains("--no-write-pause")
        names.removeAll { $0 == "--no-write-pause" }
        let member = names.last.map { MemberName($0) } ?? "nobody"
        let node = names.first.map { NodeName($0) } ?? "nowhere"
        goal = .success(.manifest)
        switch words.first {
        case "apply": break
        case "switchover":
            goal = try .success(
                names.isEmpty ? .successor(of: look.leaderToReplace()) : .leader(member))
        case "restart":
            do throws(UnknownName) { goal = .success(try look.restart(of: names)) } catch {
                goal = .failure(error)
            }
        case "rebuild":
            goal = .success(
                .rebuilt(member, since: world.observed.members[member]?.value?.startedAt))
        case "pause", "resume": goal = .success(.paused(words.first == "pause"))
        case "maintain":
            goal = .success(names.contains("--done") ? .working(node) : .inMaintenance(node))
        case "recover" where names.isEmpty: goal = .success(.etcdFounded)
        case "recover":
            // After `--keep` who leads then, and those whose data is kept aside.
            let others = Set(names.dropFirst(2).map { MemberName($0) })
            let chosen = Goal.ChosenData(timeline: 1, end: 0x901_48A0, newest: 2)
            goal = .success(
                .recovered(MemberName(names[1]), as: chosen, keepingAside: others))
        case "restore" where names.first == "--undo" && world.observed.upgrade != nil:
            undo = UndoRestore.way(in: look)
            goal = .success(.restoreUndone)
        case "restore" where names.first?.hasPrefix("--") == true:
            restore = RestoreScript(names, accepted: options.accepted)
            advanceRestore(look)
        case "restore":
            let target = RecoveryTarget(argument: names.first ?? "latest")
            goal = .success(.restored(Goal.Restore(to: target, in: look)))
        case "continue", "fail":
            if words.first == "fail" { restore?.fail() }
            advanceRestore(look)
        case "upgrade": goal = .success(.upgradeUndone)
        case "stop": goal = .success(.stopped)
        case "start": goal = .success(.working(nil))
        default: throw Scenario.Mistake(description: "no scenario knows the command \(words)")
        }
    }

    private mutating func advanceRestore(_ look: Look) {
        if let next = restore?.advance(look, stored: stored) { goal = .success(next) }
    }

    /// - Parameter words: what is told has one of these in it; empty: all is told.
    func answer(_ answer: Scenario.Answer, only words: [String]) throws -> String {
        let goal: Goal
        switch self.goal {
        case .success(let asked): goal = asked
        case .failure(let refusal): return "refused: \(refusal.text)"
        }
        let look = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed, goal: goal,
            options: options)
        func isTold(_ text: some StringProtocol) -> Bool {
            words.isEmpty || words.contains { text.contains($0) }
        }
        var plan = look.plan
        plan.steps.removeAll { !isTold($0.id.rawValue) }
        switch answer {
        case .plan:
            return plan.description.split(separator: "\n")
                .filter { $0.hasPrefix("[") || isTold($0) }.joined(separator: "\n")
        case .details:
            return plan.steps.map { $0.details(look.topology, world.observed, then?.observed) }
                .joined(separator: "\n")
        case .concerns:
            let status = ClusterStatus(look)
            let causes = status.verdict.causes.map {
                "\($0.level) \($0.kind.rawValue) \($0.object): \($0.text)"
                    + ($0.remedy.map { ". To do: \($0)" } ?? "")
            }
            return (["exit \(status.isHealthy ? 0 : 1)"] + causes.filter(isTold))
                .joined(separator: "\n")
        case .status:
            return ClusterStatus(look).text(.plain).split(
                separator: "\n", omittingEmptySubsequences: false
            ).filter(isTold).joined(separator: "\n")
        case .procedure:
            return undo.map { "\($0)".replacing("Core.RestoreProcedure.Selection", with: "") }
                ?? (restore?.transcript ?? []).joined(separator: "\n")
        case .transition:
            return look.transition.map {
                "\($0), for up to \(Transition.patience(world.observed).text)"
            } ?? ""
        case .verify:
            return look.promises().map {
                "\($0.verdict): \($0.name): \($0.measured)"
                    + ($0.remedy.map { ". To do: \($0)" } ?? "")
            }.filter(isTold).joined(separator: "\n")
        }
    }
}

extension Step {
    /// What it does, what has to hold before, with what that says now, and when it is done.
    fileprivate func details(_ topology: Topology, _ now: Observed, _ then: Observed?) -> String {
        let rules = guards.map { rule in
            let verdict = Rules.check(rule, topology: topology, observed: then ?? now)
            return "  if \(rule.json.words)" + (verdict == .holds ? "" : ": \(verdict.words)")
        }
        let progress = then.map { Rules.isMet(done, topology: topology, observed: $0) }
        let end = "  until \(done.json.words)" + (progress.map { ": \($0.words)" } ?? "")
        let deadEnd = then.flatMap { observed -> String? in
            guard case .wait? = progress else { return nil }
            return Judge(topology).deadEnd(done, true, observed)
        }
        let head = "\(id)" + (title.map { " (\($0))" } ?? "")
        let held = holds.map { "  while \($0.command.summary) on \($0.node)" }
        let lines =
            [head, "  does \(action.json.words)"] + held + rules + [end]
            + (deadEnd.map { ["  dead end: \($0)"] } ?? [])
        return lines.joined(separator: "\n")
    }
}

extension Verdict {
    /// `wait("postgres-2 is behind")`
    fileprivate var words: String { "\(self)".replacing(", detail: nil", with: "") }
}

extension JSONValue {
    /// `patroni switchover from=postgres-1 to=postgres-2`
    fileprivate var words: String {
        let first = ["type", "verb"]
        // Each limit of what a member may lack is this one, unless a scenario is about it.
        let isUsual = self["max_lag_bytes"] == .int(1 << 20)
        let others = (object ?? [:]).filter {
            !first.contains($0.key) && !(isUsual && $0.key == "max_lag_bytes")
        }.sorted { $0.key < $1.key }
        return
            (first.compactMap { self[$0]?.string }
            + others.map { "\($0.key)=\($0.value.plainText)" }).joined(separator: " ")
    }
}
