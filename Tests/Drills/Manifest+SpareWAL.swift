import Foundation
import TestProcesses

extension Manifest {
    /// Gives the leader spare WAL segments. Without them, it crashes at its next WAL switch on a full disk, and a
    /// failover races with `status`.
    func recycleWAL() throws {
        let segment = [
            "SELECT pg_logical_emit_message(true, 'drill', '')", "SELECT pg_switch_wal()",
        ]
        let spare =
            "SELECT count(*) >= 3 FROM pg_ls_waldir()"
            + " WHERE length(name) = 24 AND name > pg_walfile_name(pg_current_wal_lsn())"
        let statements =
            repeatElement(segment, count: 6).flatMap { $0 } + ["CHECKPOINT", spare]
        try Lab.until("the leader has spare WAL segments") {
            try Matriarch.start(
                ["psql", try write(), "--", "-At"]
                    + statements.map { "--command=\($0)" }
            ).wait().output.hasSuffix("t\n")
        }
    }
}
