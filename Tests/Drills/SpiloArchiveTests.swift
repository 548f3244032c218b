import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// The WAL archive that Spilo keeps by variables of its own.
    @Suite(.serialized) struct SpiloArchiveTests {
        @Test(
            "an archive that fails must hold up neither the first apply nor the one that mends it")
        func wrongKey() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer { _ = try? Lab.lab("reset", "three") }
            try Matriarch.apply(try Self.archiving(key: "superuser"))
            #expect(try Self.archived() == "nothing, and it fails")
            try Matriarch.apply(try Self.archiving(key: "store-key"))
            try Lab.until("the log is archived") {
                _ = try Lab.sql("select pg_switch_wal()", host: "172.30.0.11")
                return try Self.archived() == "something"
            }
        }

        /// Postgres waits for its archive command. A restart hung for twice its limit, without a word why.
        @Test("a restart that waits for the WAL archive must end in time, and status say why")
        func restartHangs() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Self.archiving(key: "store-key")
            try Matriarch.apply(manifest)
            let leader = try Lab.leader()
            let node = try Lab.node(of: leader)
            let id = try Lab.container(leader, on: node)
            _ = try Lab.ssh(
                node,
                """
                docker exec \(id) sh -c 'program=$(command -v wal-g) && mv $program $program.real &&
                    printf "#!/bin/sh\\nexec sleep 3600\\n" >$program && chmod 755 $program'
                """)
            _ = try Lab.sql("select pg_switch_wal()", host: "172.30.0.11")
            let hasty = try manifest.replacing("stepTimeout: 5m", "stepTimeout: 30s")
            let outcome = try Matriarch.run("restart", try hasty.write(), leader, "--yes")
            #expect(outcome.status == 4, "\(outcome.text)")
            let status = try Matriarch.run("status", try manifest.write())
            #expect(
                status.output.contains("once its archive command has finished with"),
                "\(status.text)")
            _ = try Lab.ssh(
                node,
                """
                docker exec \(id) sh -c 'program=$(command -v wal-g) && mv $program.real $program &&
                    pkill -x sleep'
                """)
            try Lab.until("all is well again") {
                try Matriarch.run("status", try manifest.write()).status == 0
            }
        }

        private static func archived() throws -> String {
            try Lab.sql(
                """
                select case when archived_count > 0 then 'something'
                    when failed_count > 0 then 'nothing, and it fails' else 'nothing' end
                from pg_stat_archiver
                """, host: "172.30.0.11")
        }

        static func archiving(key: String) throws -> Manifest {
            let image = "  image: ghcr.io/zalando/\(Images.older)\n"
            return try Manifest.three()
                .replacing(
                    "secrets:\n",
                    """
                    secrets:
                      store-key: { env: BACKUP_ACCESS_KEY }
                      store-secret: { env: BACKUP_SECRET_KEY }

                    """
                )
                .replacing(
                    image,
                    """
                    \(image)  environment:
                        USE_WALG_BACKUP: "true"
                        WALG_S3_PREFIX: s3://backups/spilo
                        AWS_ENDPOINT: http://172.30.0.6:9000
                        AWS_ACCESS_KEY_ID: { secret: \(key) }
                        AWS_SECRET_ACCESS_KEY: { secret: store-secret }

                    """)
        }
    }
}
