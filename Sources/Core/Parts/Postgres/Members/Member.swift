/// How one member of Postgres is, by all that was seen of it in one look. Judged here alone: planner, guards,
/// concerns and reports read this.
package struct Member: CustomStringConvertible, Sendable {
    /// What it is worth as a copy of the data.
    package enum State: Equatable, Sendable {
        case leads
        /// Streams on the leader's timeline. The lag is what it has not replayed yet.
        case streams(Lag, syncStandby: Bool)
        /// Replays the WAL archive for good, as its tags say: no copy to rely on (S1, S3, S6), and nobody
        /// waits for it.
        case replays
        /// Answers, and is on its way or stuck: says how.
        case notStreaming(String, state: MemberState)
        case unreachable(String)
        /// Nobody asked it.
        case unseen
    }

    /// What a member that is no healthy copy does about it by itself, and so how long it is left alone.
    package enum Recovery: Equatable, Sendable {
        /// It is seen to get there, for as long as it takes. `attempt`: as of `Verdict.underWay`.
        case seen(String, attempt: Int64? = nil)
        /// Patroni says so, or has a word for its state that is not known here, and nothing shows it.
        case told(String)
        /// It may get there. It is broken if it still is so after that long, or after `alone` where no other
        /// copy streams.
        case possible(Duration, alone: Duration)
        /// Nothing that was seen, or it needs nothing.
        case none
    }

    package let name: MemberName
    package var description: String { name.rawValue }
    /// Of its Patroni.
    package let answer: PatroniMember?
    /// What its Postgres says that it does; `nil`: it was not asked, or did not say.
    let activity: PostgresActivity?
    package private(set) var state = State.unseen
    private(set) var recovery = Recovery.none
    /// What it was doing as it was last heard of, where it does not stream: by its own answer or, while it is
    /// silent, by the leader's view. It keeps its line there for as long as its key in etcd lasts (`ttl`).
    private(set) var lastState: MemberState?
    /// Seconds since it last reached etcd, where these are too many to be between two turns of its Patroni.
    let silence: Int64?
    /// The leader's own word, from `pg_stat_replication`.
    let isStreamedTo: Bool
    private var containers: [ContainerState] = []
    /// Its container is there, and was stopped.
    private(set) var wasStopped = false
    /// Since its container started, by the server that shows it.
    private var uptimes: [NodeName: Duration] = [:]
    private(set) var work: [DataWork] = []

    /// How long a container may take to answer, and a member to stream, before that is evidence for a repair:
    /// one that is cut short costs more than a late one.
    static let grace = Duration.seconds(60)

    init(
        _ name: MemberName, _ observed: Observed, leader: MemberName?,
        unseenLeader: MemberName? = nil
    ) {
        self.name = name
        answer = observed.members[name]?.value
        activity = observed.activity?[name]?.value
        silence = answer?.silence(turn: observed.turn)
        let leading = leader.flatMap { observed.members[$0]?.value }
        isStreamedTo = leading?.replication[name.rawValue]?.state == "streaming"
        for (node, reading) in observed.nodes {
            guard let container = reading.value?.container(name.service) else { continue }
            wasStopped = container.wasStopped && (wasStopped || containers.isEmpty)
            containers.append(container.state)
            if let work = observed.work(in: container) { self.work.append(work) }
            if container.state == .running {
                uptimes[node] = container.uptime(by: reading.value?.clock)
            }
        }
        switch observed.members[name] {
        case .known(let answer):
            state = judge(answer, leader: leading, unseenLeader, observed)
            if case .notStreaming(_, let state) = state { lastState = state }
        case .unreachable(let reason), .notObserved(let reason):
            state = .unreachable(reason)
            lastState =
                leader.flatMap { observed.views[$0]?.value }?.members.first { $0.name == name }?
                .state
        case nil: break
        }
        recovery = judgeRecovery(observed, leader)
    }

    // MARK: - What follows from that

    /// Whether it leads, or streams from the one that does, however far behind.
    var isHealthy: Bool {
        switch state {
        case .leads, .streams: true
        case .replays, .notStreaming, .unreachable, .unseen: false
        }
    }

    /// Whether it is as it should be: a healthy copy, or one that is never to stream.
    var isSound: Bool { isHealthy || state == .replays }

    /// What was not asked is not broken (S4), nor is a silent member that the leader streams to. For a minute
    /// the leader takes a paused one for such a member.
    var isBroken: Bool {
        if isPaused { return true }
        return switch state {
        case .notStreaming(_, let state): state != .streaming
        case .unreachable: !isStreamedTo
        case .leads, .streams, .replays, .unseen: false
        }
    }

    /// Whether it streams as a synchronous standby.
    var isSynchronous: Bool { if case .streams(_, true) = state { true } else { false } }

    /// Whether it is a standby leader that streams from another cluster.
    var streamsFromOtherCluster: Bool {
        answer?.role == .standbyLeader && answer?.replicationState == "streaming"
    }

    var isBeingCloned: Bool { lastState == .creatingReplica }

    var serves: Bool { answer?.serves == true }

    /// It says itself that its data is of no use as it is.
    var isWrecked: Bool { answer?.isWrecked == true }

    var failsToStart: Bool { answer?.state == .startFailed }

    var isPaused: Bool { containers.contains(.paused) }

    /// A container that runs, and a Patroni that does not answer: its Postgres may work.
    var isSilent: Bool { answer == nil && containers.contains(.running) }

    /// Whether it is neither a copy that works nor on its way to become one by itself. A replica that runs
    /// without a leader is what an election needs.
    var standsStill: Bool {
        guard let answer else { return true }
        return !answer.role.leads
            && (answer.state.isDown || [.startFailed, .initializing].contains(answer.state))
    }

    var isComing: Bool { if case .seen = recovery { true } else { false } }

    /// It gets there by itself, as far as that can be seen, or it began just now.
    /// - Parameter node: where it is to be (S14).
    func isOnItsWay(on node: NodeName) -> Bool {
        switch recovery {
        case .seen: true
        // Patroni says that it clones also while nothing gets anywhere.
        case .told where ![.creatingReplica, .initializing].contains(lastState):
            startsTooLong == nil
        case .told, .possible, .none: hasStarted(within: Self.grace, on: node)
        }
    }

    /// Seconds, where its Postgres gets nowhere: nothing replays its log, and it has started for longer than
    /// Patroni gives a leader (`primary_start_timeout`, 300 s). One that restarts or stops still tells the time
    /// of its old Postgres.
    var startsTooLong: Int64? {
        guard case .notStreaming(_, .starting) = state, case .told = recovery,
            let uptime = activity?.uptime, uptime > 300
        else { return nil }
        return uptime
    }

    private var mayRecover: Bool { if case .possible = recovery { true } else { false } }

    /// It is down after a crash, and its data may be rewound at this moment.
    var mayRewind: Bool { mayRecover && [.stopped, .crashed].contains(lastState) }

    var mayLeaveArchive: Bool { mayRecover && lastState == .inArchiveRecovery }

    /// Whether PostgreSQL runs without a stream. Patroni calls that archive recovery where there is an archive.
    var seeksStream: Bool {
        guard case .notStreaming(_, let state) = state else { return false }
        return state == .running || state == .inArchiveRecovery
    }

    /// Its log says why it does not stream. If that has passed, it streams within seconds.
    var isHeldUp: Bool {
        guard case .notStreaming(_, let state) = state, let activity, activity.complaint != nil
        else { return false }
        // What the leader no longer has, the archive may.
        return state == .running || state == .inArchiveRecovery && !activity.isTooOld
    }

    /// What is wrong with its data, where Postgres does not start from it. One that is cloned lacks files, too.
    var damage: String? {
        guard let activity, isWrecked else { return nil }
        let signs = ["checkpoint record", "pg_control", "global/", "pg_xact/", "pg_multixact/"]
        return activity.damage
            ?? activity.complaint.flatMap { text in
                signs.contains { text.contains($0) } ? text : nil
            }
    }

    /// Whether PostgreSQL refuses to start on the leader's timeline. Patroni has already decided against a rewind then.
    var hasDiverged: Bool { isWrecked && activity?.isOnOtherTimeline == true }

    /// What lets it stream again, where neither time nor another start does.
    var wayBack: String? {
        if isPaused { return "unpause the container: matriarch start" }
        // Somebody changed the password that it logs in to the leader with.
        if damage == nil, let user = activity?.refusedUser {
            return TestRow.passwordAgain(for: user)
        }
        return damage != nil || activity?.isTooOld == true || hasDiverged
            || activity?.isAheadOfLeader == true
            ? "rebuild the replica from the leader: matriarch rebuild \(name)" : nil
    }

    /// Nothing in its container may be cut short by a check that gives up.
    var isAtWork: Bool {
        work.contains { $0.makesWhole || $0 == .checkpoint } || isComing && lastState != .running
    }

    /// Whether its container started less than so long ago.
    /// - Parameter node: where it is to be (S14); `nil`: anywhere.
    func hasStarted(within time: Duration, on node: NodeName?) -> Bool {
        uptimes.contains { (node == nil || $0.key == node) && $0.value < time }
    }

    /// Why it is no healthy copy; `nil` when it is one, or is never to be one.
    func complaint(maxLag: ByteCount) -> String? {
        switch state {
        case .leads, .replays: nil
        case .streams(.known(let lag), _):
            // Whoever never takes over, by its own word (S14), may be as far behind as its reports need.
            lag <= maxLag || Rules.mayNotLead(answer?.tags ?? [:])
                ? nil
                : "\(name) is \(lag.rounded) behind the leader (limit: \(maxLag))"
                    + (answer?.isReplayPaused == true ? ", and its WAL replay is paused" : "")
        case .streams(.unknown, _): "the lag of \(name) is unknown"
        case .notStreaming(let reason, _): "\(name) \(reason)"
        case .unreachable(let reason): "\(name) is not responding: \(reason)"
        case .unseen: "\(name) could not be checked"
        }
    }
}
