/// What a member was busy with during a window of time, from `workload.sh`.
package struct MemberWorkload: Equatable, Sendable {
    /// A session that is not idle, or that blocks another.
    struct Session: Equatable, Sendable {
        var pid: Int64
        var role, database, application, type, state: String
        /// The wait event with its type, such as `Lock:relation`; `nil` while the session uses a CPU.
        var wait: String?
        var statement: StatementText
        /// The time since its lock wait began or else its state last changed, and since its transaction began.
        var seconds: Double
        var transactionSeconds: Double?
        /// The sessions whose locks it waits for. 0 stands for a prepared transaction.
        var blockers: [Int64]
        var lockMode: String?
        /// The table that it waits for; its OID if the name could not be read.
        var table: String?
    }

    /// The executions of one statement that ended in the window, from `pg_stat_statements`.
    struct Statement: Equatable, Sendable {
        var database, id: String
        var text: StatementText
        var calls, milliseconds, rows, pages: Double
    }

    /// What happened in one database in the window.
    struct Database: Equatable, Sendable {
        var name: String
        var commits, rollbacks, scannedRows, changedRows, hits, reads, temporaryBytes: Double
    }

    struct Disk: Equatable, Sendable {
        var free, size: Double
        /// The bytes that were used up in the window; `nil` without a window.
        var growth: Double?
    }

    struct Lag: Equatable, Sendable {
        var bytes: Double
        var seconds: Double?
    }

    struct Slot: Equatable, Sendable {
        var name: String
        var isActive: Bool
        var heldBytes: Double
    }

    /// `nil` if PostgreSQL did not answer; `failure` then says why.
    var isPrimary: Bool?
    var failure: String?
    /// Whether PostgreSQL refused even a superuser for lack of connection slots.
    var isFull = false
    var openConnections = 0, allowedConnections = 0, reservedConnections = 0
    /// The number of sessions that are not idle, by what they wait for.
    var waits: [String: Int] = [:]
    /// The 100 longest lock waits with their blockers, and the 100 oldest other transactions.
    var sessions: [Session] = []
    /// The true length of the window in seconds; `nil` if only one moment was read.
    var window: Double?
    var walBytes: Double?
    /// `nil` without a window, or if `pg_stat_statements` in the database `postgres` could not be read.
    var statements: [Statement]?
    var databases: [Database] = []
    /// The WAL position that a primary has written, or that a replica has replayed.
    var position: Double?
    /// Why a replica does not replay; `nil` if nothing shows that.
    var replayObstacle: String?
    /// The lag of each replica that streams from this member, by name.
    var replicas: [String: Lag] = [:]
    /// The replication slot that retains the most WAL.
    var slot: Slot?
    var load: Double?
    /// The shares of the server's CPU time that were used, and spent waiting for I/O, from 0 to 1.
    var cpu: Double?, ioWait: Double?
    /// The data disk or the WAL disk, whichever has the smaller share of free space.
    var disk: Disk?

    var lockWaits: Int { waits.filter { $0.key.hasPrefix("Lock:") }.values.reduce(0, +) }

    /// - Parameter seconds: the window for rates; 0 reads only the present moment.
    static func inspection(seconds: Int) -> Inspection<MemberWorkload> {
        let text = program.text(with: [
            "programs": Spilo.paths.programs, "seconds": seconds,
            "workload_sql": queries.text(with: ["seconds": seconds]),
        ])
        return Inspection("workload", at: .member, within: .seconds(seconds + 8), text) {
            output, _ in MemberWorkload(output)
        }
    }

    private static let program = ServerProgram.readingPostgres(PackageResources.workload_sh)
    private static let queries = SQLProgram(PackageResources.workload_sql)
}
