import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// S18 on real servers: the changes that docs/change/image-updates.md lists as "no disruption".
    @Suite(.serialized, DefaultCluster.Scope()) struct HarmlessChangesTests {
        private typealias Edits = KeyValuePairs<String, String>

        /// Limits that the batches raise, write access for the second role, and a limit on the WAL of a new slot.
        private static let start: Edits = [
            "max_connections: 100": "max_connections: 100, max_slot_wal_keep_size: 1GB",
            "connectionLimit: 10, reads: [crm]": "connectionLimit: 20, writes: [crm]",
            "  synchronous: true\n": "  synchronous: true\n  resources: { memory: 1GiB }\n",
            "pooler:\n": "pooler:\n  poolSize: 5\n",
        ]

        private static let batches: [Edits] = [
            [
                "wal_level: logical":
                    "wal_level: logical, work_mem: 8MB, log_min_duration_statement: 100",
                "  resources: { memory: 1GiB }\n":
                    "  resources: { memory: 2GiB }\n  tags: { clonefrom: true }\n  slots: { cdc: { type: physical } }\n",
                "connectionLimit: 20": "connectionLimit: 40",
                "[citext] }": "[citext, hstore] }\n    wiki: {}",
                "  roles:\n": "  roles:\n    staff: {}\n",
                "poolSize: 5": "poolSize: 6\n  settings: { server_idle_timeout: 300 }",
                "haproxy:\n": "haproxy:\n  maxConnections: 1500\n",
            ],
            [
                "names: [db.lab.example]":
                    "names: [db.lab.example, pg.lab.example], lifetime: 1 year",
                "kind: Cluster\n": "kind: Cluster\ndnsName: all.lab.example\n",
                "backups:\n":
                    "backups:\n  retention: 30 days\n  rpo: 30s\n  incrementals: 3\n  source: replica\n  limits: { bandwidth: 50MiB }\n",
            ],
            [
                "etcd:\n": "etcd:\n  environment: { TZ: UTC }\n",
                "nodes: [node-1, node-2]": "nodes: [node-1, node-2, node-3]",
                "connectionLimit: 40": "connectionLimit: 60",
            ],
        ]

        private static func edited(_ manifest: Manifest, _ edits: Edits) throws -> Manifest {
            try edits.reduce(manifest) { try $0.replacing($1.key, $1.value) }
        }

        @Test("no client notices, and the oldest backup restores, also after a key rotation")
        func batches() throws {
            var manifest = try DefaultCluster.running { try Self.edited($0, Self.start) }
            try #require(
                try DefaultCluster.sql("create table visits as select 'first' as who").status == 0)
            let time = String(try DefaultCluster.sql("select now()").output.dropLast())
            for (index, batch) in Self.batches.enumerated() {
                manifest = try Self.edited(manifest, batch)
                let plan = try Matriarch.plan(manifest)
                try #require(plan.output.contains(" · no disruption\n"), "\(plan.text)")
                try withClients("batch \(index + 1)") { try DefaultCluster.apply(manifest) }
            }
            #expect(try restoredRoles(at: time) == "first\n")

            manifest = try manifest.replacing("env: BACKUP_ENCRYPTION_KEY", "env: JWT_SECRET")
            let preview = try Matriarch.plan(manifest)
            #expect(preview.output.contains("requires --accept backup-key"), "\(preview.text)")
            #expect(try Matriarch.run("apply", try manifest.write(), "--yes").status == 3)
            try DefaultCluster.apply(manifest, "--accept", "backup-key")
            #expect(try restoredRoles(at: time) == "first\n")
            #expect(try restoredRoles(at: "latest") == "app first reports\n")
        }

        /// Runs `work` while each role writes through PgBouncer and HAProxy, both in one session and with new logins.
        private func withClients(_ name: String, _ work: () throws -> Void) throws {
            let stop = Repository.state.appending(path: "stop-clients").path
            try? FileManager.default.removeItem(atPath: stop)
            let script = """
                sql='insert into visits values (current_user) returning 1;' psql='psql -XAtq -v ON_ERROR_STOP=1'
                until [ -e "$0" ]; do $psql -c "$sql" >/dev/null; echo "$sql"; sleep 0.5; done | $psql
                """
            let clients = try ["app", "reports"].flatMap { role in
                try ["6432", "5000"].map { port in
                    let route = [
                        "PGHOST": role == "app" ? "172.30.0.11" : "172.30.0.12", "PGPORT": port,
                    ]
                    return try Child(
                        "sh", ["-c", script, stop],
                        environment: try DefaultCluster.login(of: role).merging(route) { $1 },
                        limit: .seconds(1800))
                }
            }
            let result = Result { try DefaultCluster.withWriters(name, work) }
            try Data().write(to: URL(filePath: stop))
            for outcome in clients.map({ $0.wait() }) {
                #expect(
                    outcome.status == 0 && outcome.errors.isEmpty && !outcome.output.isEmpty,
                    "\(name): \(outcome.errors)")
                print("measured: \(name): \(outcome.output.count / 2) logins")
            }
            #expect(try result.get().failed == 0)
        }

        /// The roles that had written by that time, according to a restored copy.
        private func restoredRoles(at time: String) throws -> String {
            let restore = try DefaultCluster.command(
                "restore", "--to", time, "--as", "drill", "--yes")
            let host = try #require(
                restore.output.matches(of: /172\.30\.0\.\d+/).last, "\(restore.text)")
            let rows = try DefaultCluster.sql(
                "select string_agg(distinct who, ' ' order by who) from visits",
                host: String(host.0), port: 5532)
            try DefaultCluster.command("restore", "--remove", "drill", "--yes")
            return rows.output
        }
    }
}
