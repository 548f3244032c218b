/// What a member's Postgres says that it does: what a plan has to name before the member goes down,
/// and how far a clone is.
package struct PostgresActivity: Equatable, Sendable, Codable {
    /// Whether Postgres itself answered: what it does is not known otherwise.
    package var isKnown = false
    /// It was asked, and took too long to answer or had no connection left.
    package var isBusy = false
    /// Why it serves nobody although it runs; `nil` if nothing shows that.
    var hang: Hang?
    /// It was asked, and refused even its superuser: every connection is taken.
    package var isFull = false
    /// What ordinary roles have of its connections.
    package var connections: Connections?
    /// A dump, or else the oldest of those that have been open for more than ten seconds.
    package var transaction: OpenTransaction?
    /// The oldest that has been open for more than five minutes and is no dump.
    package var oldest: OpenTransaction?
    /// The oldest that keeps a lock for which others have waited for more than a minute.
    package var blocker: OpenTransaction?
    /// The oldest that was prepared, of those that nobody ended for ten minutes.
    package var prepared: Prepared?
    /// Sessions that have waited for a lock on data for more than a minute.
    package var waiting = 0
    /// Sessions whose commit has waited for ten seconds until a replica has it.
    package var unconfirmed: Int?
    /// Whether PostgreSQL is out of recovery, whatever Patroni says.
    package var isPrimary: Bool?
    /// It takes no writes, unless a session asks for that.
    package var isReadOnly: Bool?
    /// Databases of which the same was set alone, up to twenty; `nil`: none.
    package var readOnlyDatabases: [String]?
    /// The databases that refuse ordinary logins, and the manifest's database if it is missing; `nil`: none.
    var closedDatabases: [String: Closure]?
    /// `nil`: there are none, or PostgreSQL is older than 15.
    var collationMismatches: [CollationMismatch]?
    var hasChecksums: Bool?
    /// Whether `synchronous_commit` lets commits wait for a standby by default.
    var waitsForStandby: Bool?
    /// Transaction numbers; at their end it takes no writes.
    package var numbers: Numbers?
    /// The last page of its data that was not as it had written it; `nil`: none that it has read.
    package var damagedPage: DamagedPage?
    /// Seconds since it ended all sessions, as one of its processes was killed or crashed; `nil`: not since it
    /// was started.
    package var crashed: Int64?
    /// What ended that process, such as `signal 11: Segmentation fault`; `nil` if the log does not say.
    var crashSignal: String?
    /// Seconds since pg_rewind changed its data directory; `nil` if that has not happened since it was cloned.
    package var rewound: Int64?
    /// Seconds since its processes began together, by its start or as one of them was killed.
    package var calm: Int64?
    /// The newest write that it refused in the last minute, by its log.
    package var refusal: Refusal?
    /// Why its data cannot be read, while it does not run.
    package var damage: String?
    /// Base backups that it sends: clones, and backups of somebody's.
    package var copies = 0
    /// Those that it has sent, and that wait for its WAL archive, which fails: they never end.
    package var stuckCopies = 0
    /// The only one of them.
    package var copy: Copying?
    /// What a copy of it takes.
    package var size: ByteCount?
    /// Its log goes to an archive; `nil`: it did not say. Spilo's `archive_command` is `/bin/true`
    /// without one.
    package var archives: Bool?
    /// Its archiver fails, and has for more than five minutes.
    package var archiving: ArchiveFailure?
    /// How long the oldest file of its log has waited for the archive; `nil`: none does.
    package var archiveWaits: Int64?
    /// What its log grows by in a second, since the last checkpoint.
    package var growth: ByteCount?
    /// The slot that holds back the most log, of those that nobody reads.
    package var idleSlot: IdleSlot?
    /// The same of those that are read: beside an idle one its reader may be far behind, too.
    package var slowReader: IdleSlot?
    /// All of a leader's replication slots, up to a hundred.
    package var slots: [String] = []
    /// Those of them that PostgreSQL itself brings to its standbys, since 17.
    package var failoverSlots: [String] = []
    /// The leader's logical replication slots, up to a hundred; `nil` if it has none.
    package var logicalSlots: [String]?
    /// A leader's unlogged tables that are not empty, as `crm.public.cache`: no replica has their rows.
    package var unloggedTables: [String] = []
    /// `true` if a database could not be searched for such tables, or if there are too many to list.
    var hasUnlistedTables: Bool?
    /// Who is connected at this moment, Patroni aside.
    package var clients: Clients?
    /// Seconds since its Postgres was started, whether it serves yet or not.
    package var uptime: Int64?
    /// Seconds since it was made the leader; `nil`: it is none, or has been from the start.
    package var reign: Int64?
    /// What it shows its clients; `nil`: it takes no TLS, has none but Spilo's own, or did not say.
    package var certificate: Certificate?
    /// Extensions of which its image has a newer version than a database uses.
    package var outdated: [Extension] = []
    /// The installed extensions that Spilo updates at a promotion; `nil` if they were not asked for.
    package var updatedAtPromotion: [Extension]?
    /// Roles that log in by a password that is stored as md5, up to twenty.
    package var oldPasswords: [String] = []
    /// Asked before its data is deleted for a new copy.
    package var access: Reading<LeaderAccess>?
    /// Parameters that it reads at its start only, in small letters: its version and its extensions
    /// decide. `nil`: it did not say.
    package var readAtStart: Set<String>?
    /// Of the parameters that were asked for those that it knows, in small letters; `nil`: it did not say.
    package var settings: [String: Setting]?
    /// The settings that were made with `ALTER SYSTEM`, `ALTER ROLE` or `ALTER DATABASE`; `nil` if there are none.
    var overrides: [SettingOverride]?
    /// The declared roles that cannot log in, according to a leader; `nil` if there are none.
    var logins: [StoredLogin]?
    /// Why it does not start or stream, as its own log said since it began to.
    package var complaint: String?
    /// When, as its log writes it: `22:14:03 UTC`.
    package var complainedAt: String?
    /// The user whose password the leader refused then.
    package var refusedUser: String?
    /// The digest of the fence's program in the member's container, as `Fence.digest`; `nil` if it has none.
    var fenceProgram: String?
    /// An error of the server's own that its log keeps repeating; empty if logs may not be quoted.
    var continuingError: String?
    /// Why PostgreSQL could not start with its current configuration files; empty if that may not be quoted.
    var configurationError: String?
    /// The first declared database in which a leader could not start a session.
    var failedLogin: FailedLogin?
    /// The database at which a leader's checks ended without a result, so that it and the later ones may be damaged.
    var uncheckedDatabase: String?
    /// Why even the superuser could not start a session, for a reason that is not known to pass; empty if it may not
    /// be quoted.
    var loginError: String?

    /// It was away for longer than the leader keeps its log.
    var isTooOld: Bool { complaint?.contains("has already been removed") == true }

    /// Whether the replica has WAL that its upstream lacks on the same timeline. Patroni does not rewind in that case.
    var isAheadOfLeader: Bool { complaint?.contains("is ahead of the WAL flush position") == true }

    /// It was away for longer than max_slot_wal_keep_size allows: PostgreSQL 18 lets nobody use such a slot.
    var hasLostSlot: Bool {
        complaint?.contains("can no longer access replication slot") == true
    }

    /// It is to follow a timeline that began before what its own data has.
    var isOnOtherTimeline: Bool {
        complaint?.contains("is not a child of this server's history") == true
            || complaint?.contains("does not contain minimum recovery point") == true
    }

    struct FailedLogin: Equatable, Sendable, Codable {
        var database: String
        /// PostgreSQL's message; `nil` if it may not be quoted.
        var reason: String?
    }

    enum Hang: String, Sendable, Codable {
        /// A login got no answer within five seconds.
        case login
        /// Clients wait for WAL to be written, and none was flushed for three seconds.
        case wal
    }

    package struct Connections: Equatable, Sendable, Codable {
        package var open: Int
        /// Without those that are kept for superusers and for maintenance.
        package var allowed: Int
    }

    package struct Clients: Equatable, Sendable, Codable {
        package var sessions: Int64
        /// Those of them that are in a transaction.
        package var busy: Int64 = 0
        /// Those whose last statement was a LISTEN. Postgres shows to nobody else who listens.
        package var listeners: Int64 = 0
    }

    package struct Numbers: Equatable, Sendable, Codable {
        package var left: Int64
        /// The one that has used the most.
        package var database: String
        /// As many are used before autovacuum begins to free them, whatever else it has to do.
        package var usual: Int64
        /// The oldest slot, transaction or standby that holds back `VACUUM`, as a phrase; `nil` if none is old.
        package var holder: String?
    }

    package struct Refusal: Equatable, Sendable, Codable {
        /// Its log's words; `nil`: they may not be told.
        package var reason: String?
        /// As its log writes it: `22:14:03 UTC`.
        package var at: String?
        /// It was no longer ago than writers need to try again.
        package var isNow = true
        /// The disk was full.
        package var isForRoom = false
    }

    package struct DamagedPage: Equatable, Sendable, Codable {
        /// Since it was read.
        package var seconds: Int64
        /// Safe to show. Empty: all databases share it.
        package var database: String
    }

    package struct Prepared: Equatable, Sendable, Codable {
        package var seconds: Int64
        /// As it was given; safe to show.
        package var name: String
        package var database: String
        /// Others have waited for a lock of a prepared transaction for more than a minute.
        package var isWaitedFor = false
    }

    package struct OpenTransaction: Equatable, Sendable, Codable {
        package var seconds: Int64
        package var user: String
        package var application: String
        package var pid: Int64?

        /// Also one that runs on another machine: in the member's container nothing shows it.
        var isDump: Bool { application.hasPrefix("pg_dump") }
    }

    package struct Copying: Equatable, Sendable, Codable {
        /// Seconds since the epoch: one that begins again and again gets nowhere.
        package var began: Int64
        package var seconds: Int64
        package var done: ByteCount
        /// `nil` until Postgres has counted it.
        package var total: ByteCount?
    }

    package struct IdleSlot: Equatable, Sendable, Codable {
        package var name: String
        /// Its reader is connected, and does not keep up.
        package var isRead = false
        package var held: ByteCount
        /// What the log grows by in a second, since the last checkpoint.
        package var growth: ByteCount
    }

    package struct Extension: Equatable, Sendable, Codable {
        package var database: String
        package var name: String
        package var old: String
        package var new: String
    }

    package struct ArchiveFailure: Equatable, Sendable, Codable {
        /// Since the last file that went through; `nil`: none ever did.
        package var seconds: Int64?
        package var file: String
        /// The last thing that the archive's program said of it.
        package var reason: String?

        /// Follows the member's name.
        var text: String {
            let since =
                seconds.map { "for \(Duration.rounded(seconds: $0))" } ?? "since it was created"
            return "has not archived any WAL \(since), and the file \(file) is still pending"
        }

        /// A new cluster's log begins with this file.
        var isOfFirstFile: Bool { file == "000000010000000000000001" }
    }
}

extension Observed {
    /// A log may quote a secret, also one that no manifest has.
    /// - Parameter redactor: `nil` leaves out all quotations from logs.
    package func quotingLogs(by made: @autoclosure () -> Redactor?) -> Observed {
        // Few logs have a word to quote, and to make one takes long.
        lazy var redactor = made()
        var observed = self
        observed.activity = activity?.mapValues {
            $0.map { $0.quoting { (redactor?.redact($0)).map(RowValues.removed) } }
        }
        for case (let name, .known(var node)) in nodes
        where node.containers.contains(where: { $0.lastError ?? $0.continuingError != nil }) {
            func quote(_ line: String) -> String? {
                (redactor?.redact(line).replacing(
                    /\(sensitive\)@\S*@/, with: "\(Secret.placeholder)@")).flatMap(LogMask.quote)
            }
            for (index, container) in node.containers.enumerated() {
                node.containers[index].lastError = container.lastError.flatMap(quote)
                node.containers[index].continuingError = container.continuingError.map {
                    quote($0) ?? ""
                }
            }
            observed.nodes[name] = .known(node)
        }
        return observed
    }
}

extension PostgresActivity {
    /// With what it quotes of its log changed, or left out.
    func quoting(_ change: (String) -> String?) -> Self {
        var activity = self
        activity.complaint = complaint.flatMap(change)
        activity.archiving?.reason = archiving?.reason.flatMap(change)
        activity.refusal?.reason = refusal?.reason.flatMap(change)
        activity.failedLogin?.reason = failedLogin?.reason.flatMap(change)
        activity.loginError = loginError.map { change($0) ?? "" }
        activity.configurationError = configurationError.map { change($0) ?? "" }
        activity.continuingError = continuingError.map { change($0).flatMap(LogMask.quote) ?? "" }
        return activity
    }
}

extension PostgresActivity.Copying {
    /// `40 % of 120 GiB, 20 min left`. Coarse, so that a log gets no new line at every look.
    package var text: String {
        guard let total, total.bytes > 0, done <= total else { return "\(done.rounded) copied" }
        let percent = Int(Double(done.bytes) / Double(total.bytes) * 20) * 5
        let share = "\(percent) % of \(total.rounded)"
        guard seconds >= 10, done.bytes > 0, done < total else { return share }
        let rate = max(1, done.bytes / seconds)
        return
            "\(share), about \(Duration.rounded(seconds: (total.bytes - done.bytes) / rate)) left"
    }
}
