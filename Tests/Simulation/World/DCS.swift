@testable import Core

/// What Patroni keeps in etcd.
struct DCS: Sendable {
    var leader: MemberName?
    var leaderSince = Duration.zero
    var leaderSeen = Duration.zero
    /// When the leader's key was last given up or ran out.
    var vacantSince = Duration.zero
    var timeline = 0
    /// As `GET /history` shows it; written by whoever leads.
    var history: [JSONValue] = []
    var isInitialized = false
    /// The system identifier of the cluster. Patroni refuses to run data of another system.
    var system = DataIdentity().system
    var isPaused = false
    var sync: SyncKey?
    var standbys: [MemberName] { sync?.standbys ?? [] }
    var configuration: JSONValue? {
        didSet {
            let all = configuration?["postgresql"]?["parameters"]?.object ?? [:]
            wanted = all.filter { Self.restartParameters.contains($0.key) }
            func seconds(_ key: String, _ usual: Int64) -> Duration {
                .seconds(configuration?[key]?.integer ?? usual)
            }
            loopWait = seconds("loop_wait", 10)
            keyLifetime = seconds("ttl", 30) - loopWait
            demotionTime = loopWait + seconds("retry_timeout", 10) - .seconds(2)
            startTimeout = seconds("primary_start_timeout", 300)
            senderTimeout = .seconds(
                all["wal_sender_timeout"]?.string.flatMap { Int64($0.dropLast()) } ?? 60)
            isQuorum = configuration?["synchronous_mode"] == .string("quorum")
            isSynchronous = isQuorum || configuration?["synchronous_mode"] == .bool(true)
            isStrict = configuration?["synchronous_mode_strict"] == .bool(true)
        }
    }
    /// Restart-only parameters of the dynamic configuration.
    private(set) var wanted: [String: JSONValue] = [:]
    private static let restartParameters: Set = [
        "max_connections", "max_worker_processes", "max_wal_senders", "max_prepared_transactions",
        "max_locks_per_transaction", "wal_level",
    ]
    var configurationChangedAt = Duration.zero
    /// Members as `/cluster` lists them, until their key runs out.
    var members = Roster<MemberName, Listed>()
    var switchover: PendingSwitchover?

    struct Listed: Sendable {
        var node: NodeName
        var seen: Duration
        var postgresPort: UInt16
        var patroniPort: UInt16
    }
    struct PendingSwitchover: Sendable {
        var from: MemberName
        var to: MemberName
        var due: Duration
        /// Patroni will do it; else it gives up silently.
        var works: Bool
        /// Asked for with a time, by a person.
        var isScheduled = false
    }

    // The settings of `configuration`, which every tick reads.
    private(set) var loopWait = Duration.seconds(10)
    /// How long a key outlives a member that dies right before it would have renewed the key.
    private(set) var keyLifetime = Duration.seconds(20)
    /// How long a leader goes on without etcd: one cycle, and the time that it waits for a response.
    private(set) var demotionTime = Duration.seconds(18)
    private(set) var startTimeout = Duration.seconds(300)
    private(set) var senderTimeout = Duration.seconds(60)
    private(set) var isSynchronous = false
    private(set) var isQuorum = false
    private(set) var isStrict = false
}

extension World {
    /// patroni/ha.py, `update_cluster_history`: a leader that has promoted adds its line, with those of
    /// promotions that were never written, of which the log's history has no more than the start.
    mutating func keepHistory() {
        guard dcs.timeline > dcs.history.count + 1, let leader = dcs.leader,
            instances[leader]?.isLeading == true
        else { return }
        while dcs.history.count + 1 < dcs.timeline {
            let ended = dcs.history.count + 1
            var line: [JSONValue] = [
                .int(Int64(ended)), .int(position), .string("no recovery target specified"),
            ]
            if ended + 1 == dcs.timeline {
                line += [.string(Self.rfc3339(clock)), .string(leader.rawValue)]
            }
            dcs.history.append(.array(line))
        }
    }
}

/// Patroni and Postgres in one running container: two processes, of which each may die alone.
struct Instance: Sendable {
    enum Activity: Hashable, Sendable {
        /// The REST does not answer yet.
        case booting(until: Duration)
        /// No leader to clone from or to follow.
        case idle
        case bootstrapping(until: Duration)
        case cloning(until: Duration)
        case starting(until: Duration)
        /// Runs as a replica and restores from the WAL archive: it was away for too long.
        case replaying(until: Duration)
        case following
        /// Runs as a replica and streams from nobody: its leader or etcd is out of its reach.
        case detached
        /// Runs as a replica and cannot stream: its data has gone another way.
        case stuck
        /// Runs as a replica whose leader has just come to lead, or restarts.
        case reattaching(until: Duration)
        /// Its data led and did not hear of its successor: it is wound back before it starts.
        case rewinding(until: Duration)
        case promoting(until: Duration)
        case leading
        /// It gives the lead away, and still says that it has it.
        case steppingDown(until: Duration)
        /// `POST /restart`, in the role that it had.
        case restarting(until: Duration, leads: Bool)
        /// Postgres crashed, and replays its log. Its Patroni keeps the key, if it had it.
        case recovering(until: Duration, leads: Bool)
        /// Its data does not start.
        case failing
    }
    let node: NodeName
    var activity: Activity
    /// Bytes behind the leader.
    var lag: Int64 = 0
    /// Something holds its replay: it falls behind and does not catch up.
    var isHeld = false
    /// Restart-only parameters as Postgres started with them.
    var applied: [String: JSONValue] = [:]
    var tags: [String: JSONValue] = [:]
    /// When its Patroni last reached etcd.
    var dcsSeen = Duration.zero
    /// Somebody on another machine reads all of it.
    var dump: Dump?
    struct Dump: Sendable {
        var since: Duration
        var until: Duration
    }
    /// How often Postgres was restarted in its container.
    var restarts = 0
    /// When its Postgres last crashed.
    var crashedAt: Duration?
    /// Its Patroni has died, and Spilo starts it again then. Postgres goes on as it was.
    var patroniReturns: Duration?

    init(node: NodeName, activity: Activity) {
        self.node = node
        self.activity = activity
    }

    /// Its Postgres answers.
    var takesSessions: Bool {
        switch activity {
        case .replaying, .following, .detached, .stuck, .reattaching, .promoting, .leading,
            .steppingDown:
            true
        case .booting, .idle, .bootstrapping, .cloning, .starting, .rewinding, .restarting,
            .recovering, .failing:
            false
        }
    }
    /// It says that it does not take anybody yet.
    var isStarting: Bool {
        switch activity {
        case .starting, .restarting, .recovering: true
        default: false
        }
    }
    var isFollowing: Bool { activity == .following }
    var isLeading: Bool { activity == .leading }
    /// Nothing about it changes by itself.
    var isStill: Bool {
        patroniReturns == nil && ((isFollowing && !isHeld && lag == 0) || isLeading)
    }
}

extension DCS {
    /// The cluster exists from now on, with Spilo's default configuration.
    mutating func initialize() {
        isInitialized = true
        configuration = .object([
            "ttl": .int(30), "loop_wait": .int(10), "retry_timeout": .int(10),
            "maximum_lag_on_failover": .int(33_554_432),
            "postgresql": .object(["use_pg_rewind": .bool(true)]),
        ])
    }
}
