@testable import Core
import TestCluster

/// Two sites, whose operators switch, promote and start them with current and stale manifests, while sites lose power
/// or SSH and a switch dies after any of its changes. It checks S20.
///
/// The plans and the checks before each step are the real ones. Steps that do not concern a site's role have no effect.
struct SiteStory {
    private var chance: Seed
    private var sites: [ClusterName: SimulatedSite] = [
        "east": SimulatedSite(name: "east", isStandby: false),
        "west": SimulatedSite(name: "west", isStandby: true),
    ]
    /// `sites.primary` in the repository.
    private var declared: ClusterName = "east"
    /// The site that was last promoted, whose rows count.
    private var rightful: ClusterName = "east"
    /// A site that a promotion could not fence, and that nothing has fenced since.
    private var unfenced: Set<ClusterName> = []
    private var clock = 0
    private var hasFaults = true
    private(set) var trace: [String] = []
    private(set) var problems: [String] = []

    init(seed: UInt64) { chance = Seed(seed) }

    private static func opposite(_ name: ClusterName) -> ClusterName {
        name == "east" ? "west" : "east"
    }

    private subscript(name: ClusterName) -> SimulatedSite {
        get { sites[name] ?? SimulatedSite(name: name, isStandby: true) }
        set { sites[name] = newValue }
    }

    mutating func play() {
        do {
            for _ in 0..<25 { try next() }
            try calmDown()
        } catch {
            problems.append("\(error)")
        }
    }

    private mutating func next() throws {
        let site = chance.pick(["east", "west"] as [ClusterName])
        // One command in five comes from a checkout that lacks the last edit.
        let primary = chance.oneIn(5) ? Self.opposite(declared) : declared
        switch chance.number(0...9) {
        case 0, 1:
            declared = Self.opposite(declared)
            trace.append("sites.primary becomes \(declared)")
            try run(.manifest, at: Self.opposite(declared), primary: declared)
        case 2, 3, 4: try run(.manifest, at: site, primary: primary)
        case 5: try run(.working(nil), at: site, primary: primary)
        case 6:
            declared = site
            try run(.sitePromoted, at: site, primary: site, accepting: [.dataLoss, .unfenced])
        case 7 where self[site].isReachable && chance.oneIn(2):
            trace.append("somebody stops the member of \(site)")
            self[site].isContainerRunning = false
        default: strike(site)
        }
        tick()
    }

    private mutating func strike(_ site: ClusterName) {
        if self[site].isReachable {
            if chance.oneIn(2) { self[site].hasPower = false } else { self[site].hasSSH = false }
            // A paused Patroni does not start PostgreSQL after a boot.
            if !self[site].hasPower, self[site].isPaused { self[site].isPostgresStopped = true }
        } else {
            (self[site].hasPower, self[site].hasSSH) = (true, true)
        }
        trace.append("\(site): power \(self[site].hasPower), SSH \(self[site].hasSSH)")
    }

    /// Clients commit, a standby may catch up, and the oracle counts the writable sites.
    private mutating func tick() {
        clock += 1
        for name in ["east", "west"] as [ClusterName] {
            let row = clock
            if self[name].isWritable { self[name].rows?.append(row) }
            if !hasFaults || chance.oneIn(2) { replicate(to: name) }
            if self[name].isWritable, name != rightful, !unfenced.contains(name) {
                problems.append(
                    "S20: \(name) accepts writes, although \(rightful) was promoted later")
            }
        }
    }

    private mutating func replicate(to name: ClusterName) {
        let source = self[Self.opposite(name)]
        guard self[name].isStandby, self[name].isUp, !self[name].isPostgresStopped,
            source.isWritable
        else { return }
        self[name].rows = source.rows
    }

    /// Without faults, the manifest that names the last promoted site has to converge.
    private mutating func calmDown() throws {
        trace.append("the faults end")
        hasFaults = false
        for name in sites.keys { (self[name].hasPower, self[name].hasSSH) = (true, true) }
        let standby = Self.opposite(rightful)
        for _ in 0..<4 {
            // A site whose only member is stopped has no Patroni that could be asked or changed.
            for name in [rightful, standby] {
                try run(.manifest, at: name, primary: rightful, accepting: [.dataLoss])
                tick()
            }
        }
        replicate(to: standby)
        if !self[rightful].isWritable || !self[standby].isStandby || self[standby].isPaused
            || self[rightful].isPaused
            || self[standby].rows != self[rightful].rows
        {
            problems.append("S11: the sites did not converge: \(self["east"]), \(self["west"])")
        }
    }

    // MARK: - Matriarch

    private struct Start: Sendable {
        var desired: Desired
        var observed: Observed
    }

    private static let starts: [[ClusterName]: Start] = {
        var starts: [[ClusterName]: Start] = [:]
        for primary in ["east", "west"] as [ClusterName] {
            let files = [
                "east.yaml": """
                apiVersion: matriarch/v1
                kind: Cluster
                name: east
                nodes: { a: { address: 10.0.0.1 } }
                secrets: { superuser: { env: SUPERUSER }, replication: { env: REPLICATION } }
                etcd: { image: "etcd:v3.5.33", members: { etcd-1: { node: a } } }
                postgres: { image: "spilo-17:4.0-p2", updates: none, version: 17, database: shop, replicas: 0 }
                tls: none
                backups: { storage: { s3: { bucket: one }, iamRole: true }, encryption: none }
                sites: { identity: east, primary: \(primary), manifests: { east: east.yaml, west: west.yaml } }
                """,
                "west.yaml":
                    "{ apiVersion: matriarch/v1, kind: Cluster, name: west, extends: east.yaml, nodes: { a: { address: 10.1.0.1 } } }",
            ]
            for (file, text) in files {
                let decoded = ManifestDecoder.decode(Array(text.utf8), file: file) {
                    .success(BaseFile(path: $0, bytes: Array(files[$0, default: ""].utf8)))
                }
                guard let desired = decoded.clusters.first else { continue }
                let secrets = Secrets(["superuser": Secret("a"), "replication": Secret("b")])
                    .completed(for: desired)
                let leader = SimulatedSite(name: desired.name, isStandby: false).member
                starts[[desired.name, primary]] =
                    (try? Observed(matching: desired, secrets: secrets, leader: leader))
                    .map { Start(desired: desired, observed: $0) }
            }
        }
        return starts
    }()

    private func observe(_ start: Start) throws -> Observed {
        let (own, other) = (self[start.desired.name], self[Self.opposite(start.desired.name)])
        var observed = start.observed
        own.show(in: &observed, of: start.desired)
        observed.siteReadings = [
            "a": try own.reading(isStreaming: other.isWritable),
            NodeName("\(other.name):a"): try other.reading(isStreaming: own.isWritable),
        ]
        return observed
    }

    private mutating func run(
        _ goal: Goal, at name: ClusterName, primary: ClusterName, accepting: Set<Hazard> = []
    ) throws {
        guard let start = Self.starts[[name, primary]] else {
            throw MissingFact("the manifest of \(name) is invalid")
        }
        guard self[name].isReachable else { return }
        let look = try Planner.propose(
            desired: start.desired, secrets: nil, observed: try observe(start), goal: goal)
        let refusals =
            look.plan.blockers.compactMap(\.code?.id)
            + look.plan.hazards.subtracting(accepting.union([.outage])).map(\.rawValue)
        trace.append(
            "\(goal) at \(name), with the primary \(primary)"
                + (refusals.isEmpty ? "" : ": refused for \(refusals)"))
        guard refusals.isEmpty else { return }
        for step in look.plan.steps {
            if hasFaults, chance.oneIn(12) { return trace.append("  killed") }
            guard self[name].isReachable,
                step.action.task?.json["type"] != .string("site") || mayAct(step, look, start)
            else { return trace.append("  \(step.id) failed") }
            trace.append("  \(step.id)")
            guard perform(step.action, at: name) else {
                return trace.append("  \(step.id) did not finish")
            }
            tick()
        }
    }

    /// The step's own check, on the readings that a run refreshes for it.
    private func mayAct(_ step: Step, _ look: Look, _ start: Start) -> Bool {
        guard let fresh = try? observe(start) else { return false }
        var observed = look.observed
        observed.take(step.action.traits(in: look.topology).reads, from: fresh)
        return (try? ActionEffects(look.blueprint).effects(of: step.action, seeing: observed))
            != nil
    }

    /// - Returns: whether the action succeeded.
    private mutating func perform(_ action: Action, at name: ClusterName) -> Bool {
        switch (action, action.task) {
        case (_, let task as ChangeSite): return change(task)
        case (_, let task as FenceMember):
            (self[task.site].hasFenceNote, self[task.site].isContainerRunning) = (true, false)
            unfenced.remove(task.site)
        case (_, is SetDataAside):
            if self[name].isUp {
                problems.append("S16: the data of \(name) was moved while its member ran")
            }
            self[name].dataAside += [self[name].rows].compactMap(\.self)
            if name == rightful, self[name].rows != nil {
                problems.append("S20: the newest data, at \(name), was set aside")
            }
            self[name].rows = nil
        case (_, is DeclareStandby):
            if self[name].rows != nil {
                problems.append("S6: Patroni would rewind the data of \(name)")
            }
            (self[name].isStandby, self[name].record) = (true, SiteRecord(in: nil))
            self[name].resume()
            unfenced.remove(name)
        case (.files(.remove, [FenceMember.note.path], _), _): self[name].hasFenceNote = false
        case (.container(let verb, _, .postgres), _)
        where [.start, .create, .recreate, .restart].contains(verb):
            (self[name].hasContainer, self[name].isContainerRunning) = (true, true)
            self[name].isPostgresStopped = self[name].isPaused
            replicate(to: name)
        default: break
        }
        return true
    }

    /// The changes of site_switch.py, in their order. Its server can crash between any two of them.
    private mutating func change(_ task: ChangeSite) -> Bool {
        let (site, other) = (task.site, Self.opposite(task.site))
        switch task.verb {
        case .catchUp: replicate(to: other)
        case .resume(let keepsRecord):
            self[site].resume()
            if !keepsRecord { self[site].record.isSwitching = false }
            if !keepsRecord, self[site].isStandby { self[site].record = SiteRecord(in: nil) }
        case .finishSwitch(let position):
            guard self[site].serves, self[site].rows?.count ?? 0 >= position else { return false }
            promote(site, isForced: false)
        case .force:
            guard self[site].serves else { return false }
            if !self[other].isReachable { unfenced.insert(other) }
            promote(site, isForced: true)
        case .switchOver:
            (self[site].isPaused, self[site].record.isSwitching) = (true, true)
            guard survives(site) else { return false }
            self[site].isPostgresStopped = true
            if self[other].serves { self[other].rows = self[site].rows }
            guard survives(site) else { return false }
            (self[site].isStandby, self[site].record.finalPosition) = (
                true, Int64(self[site].rows?.count ?? 0)
            )
            guard survives(site) else { return false }
            promote(other, isForced: false)
            guard survives(site) else { return false }
            self[site].resume()
            self[site].record = SiteRecord(in: nil)
        }
        return true
    }

    private mutating func survives(_ site: ClusterName) -> Bool {
        guard hasFaults, chance.oneIn(6) else { return true }
        if chance.oneIn(2) { strike(site) }
        return false
    }

    private mutating func promote(_ name: ClusterName, isForced: Bool) {
        let former = self[Self.opposite(name)]
        if !isForced, self[name].rows?.starts(with: self[rightful].rows ?? []) != true {
            problems.append("S20: \(name) was promoted without all commits of \(rightful)")
        }
        if former.isWritable, !unfenced.contains(former.name) {
            problems.append("S20: \(name) was promoted while \(former.name) accepted writes")
        }
        (rightful, self[name].isStandby, self[name].record) = (name, false, SiteRecord(in: nil))
        self[name].record.promotedAt = Int64(clock + 1)
        clock += 1
    }
}
