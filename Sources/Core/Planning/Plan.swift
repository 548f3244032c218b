/// What `apply` would do: ordered steps, each with its reasons and its conditions.
package struct Plan: Equatable, Sendable {
    package var cluster: ClusterName
    /// In an order in which they may run one by one; `after` says what really has to wait.
    package var steps: [Step] = []
    /// Why something that the manifest asks for is not planned. Non-empty: `apply` refuses.
    package var blockers: [Blocker] = []
    /// What a reader should know of the plan: what is adopted, what has to wait.
    package var notes: [Note] = []
    /// What somebody has to see to, whether a step mends it or not.
    package var concerns: [Concern] = []
    /// Nothing of the cluster is there yet, whether a step makes it or something is in the way.
    package var isAbsent = false
    /// Of each server that has some.
    package var pins: [NodeName: Pins] = [:]
    package var isEmpty: Bool { steps.isEmpty && blockers.isEmpty }
    /// Made without the manifest's secrets: to be read, and never applied.
    package var isWithoutSecrets: Bool {
        notes.contains(where: \.isAboutSecrets)
    }
    /// Something was left out of it, so that writes go on.
    package var isWithoutWritePause: Bool {
        notes.contains { if case .leftForLater = $0 { true } else { false } }
    }
    /// What differs still, though an apply did what it could.
    package var withoutEffect: Set<Note> {
        Set(notes.filter { if case .didNotHelp = $0 { true } else { false } })
    }
    /// The notes on settings that are declared, are not in force, and have no step. They count as drift.
    package var notInForce: [Note] {
        notes.filter { $0.code.map(ProblemCode.driftNotes.contains) == true }
    }
    /// Whether the cluster differs from its manifest.
    package var hasDrift: Bool { !isEmpty || !notInForce.isEmpty }
    package var hazards: Set<Hazard> { steps.reduce(into: []) { $0.formUnion($1.hazards) } }

    /// How the cluster was found.
    package var health: Health {
        isAbsent && concerns.isEmpty ? .absent : concerns.map(\.health).max() ?? .healthy
    }

    /// What does not work or could not be looked at, and no step ends.
    package var alarms: [Concern] { concerns.filter(\.isAlarm) }
}

/// How a cluster was found, the worst last.
package enum Health: String, Comparable, Sendable, CaseIterable {
    case healthy
    case absent
    /// Not everything could be looked at.
    case unknown
    /// Something does not work, and clients can write.
    case degraded
    case down
    package static func < (left: Self, right: Self) -> Bool {
        allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
}

/// One change of the world: what, why, what it waits for, and how its end is told.
package struct Step: Equatable, Sendable {
    package var id: StepID
    package var action: Action
    /// What the action is called, where its verb says too little: `bootstrap the cluster`.
    package var title: String?
    package var causes: [Cause]
    /// Steps that must have succeeded before this one starts.
    package var after: [StepID] = []
    /// Re-read right before acting (S9).
    package var guards: [Guard] = []
    /// When it counts as done, and how long that may take.
    package var done: Condition
    package var limit: Duration
    package var disruption: Disruption = .none
    package var hazards: Set<Hazard> = []
    /// Fingerprints of what it writes, by path: a reviewed plan is not another one's content (S8).
    package var contents: [String: String] = [:]
    /// What is held from right before its act to its end (S15).
    package var holds: [Hold] = []
    /// What the step changes for clients, data and backups (S18).
    package var impacts: [Impact] = []
    /// What the manifest's `accept` has to name for each hazard. Only `--accept` allows a hazard that is missing here.
    var subjects: [Hazard: Set<String>] = [:]
    /// The hazards that the manifest accepts for this step.
    package var accepted: Set<Hazard> = []
}

/// Stable for the same change of the same cluster: made of verb and object, `recreate:postgres-2`.
package struct StepID: Name {
    package let rawValue: String
    package init(_ text: String) { rawValue = text }
}

/// Why a step is in the plan.
package enum Cause: Hashable, Sendable {
    /// A declared field differs. Reviews compare its name, so a field that is renamed gets a `label` for people.
    case field(String, from: FieldValue, to: FieldValue, label: String? = nil)
    /// A manifest key that takes effect through a file or a secret. A review covers it by the file's fingerprint.
    /// `files` are the paths whose difference it explains.
    case setting(String, from: FieldValue, to: FieldValue, files: [String] = [])
    case missing(Sentence)
    /// Evidence of ill health: `container exited (137)`.
    case broken(Sentence)
    /// It follows from another step or from the cluster's shape: `leads and has to be recreated`.
    case topology(Sentence)
    case leftManifest
    /// These files or fields differ only because another version of Matriarch rendered them.
    case changedDefault([String])
}

// A string literal selects the case itself, and so keeps its typed parts. These overloads take finished texts.
// They are generic because the compiler would prefer a parameter of type `String` for literals.
extension Cause {
    @_disfavoredOverload
    package static func missing(_ text: some StringProtocol) -> Cause {
        .missing(Sentence(verbatim: text))
    }
    @_disfavoredOverload
    package static func broken(_ text: some StringProtocol) -> Cause {
        .broken(Sentence(verbatim: text))
    }
    @_disfavoredOverload
    package static func topology(_ text: some StringProtocol) -> Cause {
        .topology(Sentence(verbatim: text))
    }
}

extension Cause {
    /// `nil` for a cause that is not a sentence.
    var sentence: Sentence? {
        switch self {
        case .missing(let text), .broken(let text), .topology(let text): text
        case .field, .setting, .leftManifest, .changedDefault: nil
        }
    }

    /// The cause after a change to its sentence, or to the texts of its values.
    func transformed(by change: (String) -> String) -> Cause {
        func value(_ old: FieldValue) -> FieldValue { old.literal.map { .text(change($0)) } ?? old }
        return switch self {
        case .field(let name, let from, let to, let label):
            .field(name, from: value(from), to: value(to), label: label)
        case .setting(let key, let from, let to, let files):
            .setting(key, from: value(from), to: value(to), files: files)
        case .missing(let text): .missing(text.transformed(by: change))
        case .broken(let text): .broken(text.transformed(by: change))
        case .topology(let text): .topology(text.transformed(by: change))
        case .leftManifest, .changedDefault: self
        }
    }
}

extension Cause: CustomStringConvertible {
    package var description: String {
        switch self {
        case .field(let field, let old, let new, _), .setting(let field, let old, let new, _):
            "\(field) \(old) → \(new)"
        case .missing(let what), .broken(let what), .topology(let what): what.description
        case .leftManifest: "no longer in the manifest"
        case .changedDefault(let names):
            "this version of Matriarch changed a default: \(names.joined(separator: ", "))"
        }
    }
}

/// What stands in the way: a plan with one is never applied.
package struct Blocker: Hashable, Sendable {
    /// What it is about: `postgres-2`, `node-3`.
    package var object: String
    package var seen: String
    package var expected: String
    /// The next thing to do.
    package var remedy: String
    /// `nil` only in a plan that another version saved.
    package var code: ProblemCode?
    /// The server of `object`, if that is a container.
    package var server: NodeName?
}

/// What the reader of a plan should know and no step comes of. What is wrong with the cluster is a `Concern`.
package enum Note: Hashable, Sendable {
    /// A container that was not made by Matriarch and matches the manifest.
    case adopted(ContainerAddress)
    /// Something in force that the manifest does not declare and Matriarch leaves alone.
    case undeclared(object: String, what: String)
    /// What the manifest changes of it has to wait.
    case waiting(object: String, reason: String)
    case advice(ProblemCode?, Sentence)
    case notCompared(NotCompared)
    /// The plan was made without secrets: those of these containers may differ or not.
    case withoutSecrets(notCompared: [ContainerAddress])
    /// Steps that are not in the plan, as they pause writes or come after one that does.
    case leftForLater([String])
    /// A container still differs in this after an apply made or changed it for that: no step does it again.
    case didNotHelp(object: String, what: String)

    /// Advice with a finished text. A string literal selects the case itself, and so keeps its typed parts.
    @_disfavoredOverload
    package static func advice(_ code: ProblemCode?, _ text: some StringProtocol) -> Note {
        .advice(code, Sentence(verbatim: text))
    }

    /// Whether a plan against the live servers may have steps that this one lacks.
    package var isAboutUnobservedPart: Bool {
        if case .notCompared(let part) = self { !part.hasFailed } else { false }
    }
    package var isAboutSecrets: Bool { if case .withoutSecrets = self { true } else { false } }
}

/// What a step costs those who use the cluster, the mildest first.
package enum Disruption: String, Comparable, Sendable, CaseIterable {
    case none
    case replicaRestart = "replica_restart"
    case writePause = "write_pause"
    case outage
    case dataLoss = "data_loss"
    package static func < (left: Self, right: Self) -> Bool {
        allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
}

/// A rule of the oath that has to hold right before a step acts. `Rules` evaluates it.
package enum Guard: Hashable, Sendable {
    /// Exactly one leader by every member's own answer, nobody paused, no failsafe, DCS fresh (S9).
    case clusterSettled
    /// The same, or nobody leads and no member's Postgres runs: a change of the configuration can harm
    /// nothing then, and may be the way back.
    case settledOrDown
    /// The member does not lead, by its own answer and by every view (S2).
    case notLeading(MemberName)
    /// Every other member that counts streams on the leader's timeline within `maxLag` (S1).
    case othersStreaming(besides: MemberName, maxLag: ByteCount)
    /// The same for every member on other servers: all on this one are to go.
    case othersElsewhereStreaming(NodeName, maxLag: ByteCount)
    /// `from` leads; `to` streams, may lead, is within `maxLag`, in sync mode is the sync standby (S3).
    /// With `isOptional` there is nothing to do where Patroni made another one the sync standby.
    /// One of `alternatives` takes the place of `to` if Patroni has made it the synchronous standby.
    case switchoverPossible(
        from: MemberName, to: MemberName, maxLag: ByteCount, isOptional: Bool = false,
        alternatives: [MemberName] = [])
    /// Every voter in etcd's list but these answers healthy, and a quorum of voters does (S5).
    case etcdHealthy(besides: [EtcdName])
    /// etcd's list was read and does not have the member: stopping it takes no vote away (S5).
    case etcdForgot(EtcdName)
    /// Without this member etcd has the quorum that it has with it: others enough are healthy, or by
    /// its members' own word there is none (S5).
    case etcdLosesNothing(EtcdName)
    /// No Patroni cluster of this name runs anywhere that could be seen, and everything could be seen.
    case nothingBootstrapped
    /// The member is still no healthy copy: a repair of one that recovered takes a copy away.
    case stillBroken(MemberName)
    /// Either this member is still unhealthy, or all others are healthy. Its recreation has other causes
    /// too, and is then like that of a healthy member.
    case brokenOrOthersStreaming(MemberName, maxLag: ByteCount)
    /// Where another member leads: this one does not, and it is broken or every other one is healthy.
    /// Where nobody leads: this one does not work, so taking it down can only bring a leader back.
    case canBeSpared(MemberName, maxLag: ByteCount)
    /// The member's Patroni has lost etcd for good: it does not lead, and takes part in no election.
    case outOfTouch(MemberName)
    /// The member holds the leader lock and serves nobody, and Patroni can promote a replica without it. Unless
    /// `acceptsLoss`, replication is synchronous.
    case leaderReplaceable(MemberName, acceptsLoss: Bool)
    /// Patroni says that the member has a pending restart.
    case restartPending(MemberName)
    /// The container is still the one that the plan saw (S9).
    case containerIs(ContainerAddress, id: String)
    /// Nothing in the container works on the member's data that is worth nothing when it is cut short:
    /// a clone, a rewind, a recovery, a backup.
    case nothingUnderWay(ContainerAddress)
    /// The container does not run, as the plan saw it: recreating it takes nothing away (S5).
    case containerDown(ContainerAddress)
    /// There is no container, as the plan saw it: whoever made one meanwhile is not acted upon (S9).
    case containerMissing(ContainerAddress)
    /// At least one other member is a healthy copy (S6).
    case healthyCopy(besides: MemberName)
    /// The member reaches the leader and may copy it: its own data is deleted first (S6).
    case canCopyLeader(MemberName)
    /// All data of the member is in mounts that outlive its container, and in `next` if a container with those mounts
    /// replaces it (S6). With `acceptsLoss`, a member that is still broken may lose data.
    case keepsData(ContainerAddress, next: [VolumeMount]?, acceptsLoss: Bool)
    /// The leader has no unlogged rows and no replication slots to lose besides these tables and slots (S6).
    case losesOnly(MemberName, [String])
    /// The member's start cannot make older data lead (S6). A leader answers, or the members `beside` it take part
    /// in the election, or the data in `comparing` shows that no other member has more.
    case keepsNewestData(MemberName, beside: [MemberName] = [], comparing: Set<ReadingNeed> = [])
}

/// When a step is done. `Rules` evaluates it against fresh readings.
package enum Condition: Hashable, Sendable {
    /// The command's success is all there is to know.
    case commandSucceeded
    case imagePresent(NodeName, ImageReference)
    /// Running, and healthy where it has a health check.
    case containerHealthy(ContainerAddress)
    case containerStopped(ContainerAddress)
    case containerAbsent(ContainerAddress, id: String)
    case etcdMemberHealthy(EtcdName, isLearner: Bool)
    case etcdMemberAbsent(EtcdName)
    /// The member leads, accepts writes, its view agrees, and every other that counts follows it.
    case leads(MemberName)
    /// The same, while the others have yet to start.
    case leadsFirst(MemberName)
    /// PostgreSQL accepts connections on the member, whatever its role.
    case memberServes(MemberName)
    /// Some member leads: etcd is back, and Patroni has elected one.
    case someoneLeads
    /// The leader streams from the other site, and the other members stream from the leader.
    case followsOtherSite
    /// A member other than this one leads.
    case leaderReplaced(MemberName)
    /// There is a leader, and it runs this major version of PostgreSQL.
    case leaderRuns(version: Int)
    /// The member streams on the leader's timeline within `maxLag`.
    case streaming(MemberName, maxLag: ByteCount)
    /// The member answers as leader or streams: whatever it was before a restart.
    case memberHealthy(MemberName, maxLag: ByteCount)
    case noPendingRestart(MemberName, maxLag: ByteCount)
    /// Patroni tells another start of Postgres in the member than `since`, and the member is healthy.
    case restarted(MemberName, since: String, maxLag: ByteCount)
    case configurationHolds(JSONValue)
    /// Patroni's views no longer list the member.
    case memberForgotten(MemberName)
    /// The component answers, runs with the declared configuration, and has no trouble. `formerPlaces` is as
    /// in the action that loads it.
    case componentWorks(ContainerAddress, formerPlaces: [ListedMember] = [])
}
