import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// A Spilo image holds several versions of PostgreSQL, and starts the one of the data. Disks of their
    /// own for data, log and etcd are on the way.
    @Suite(.serialized) struct MajorVersionTests {
        /// From an image for 17 into another one, or into the first for 18, which sorts by another glibc.
        private static let major = Images.isNewest ? "17" : "15"

        @Test("a cluster of an older PostgreSQL must start in an image for 17, and get a newer one")
        func older() throws {
            try Lab.lab("up", "three")
            defer { Self.remove() }
            for server in ["node-1", "node-2"] {
                try Lab.ssh(server, "mkdir -p /srv/older/fast")
            }
            let etcd = Images.etcd
            let olderEtcd = "quay.io/coreos/etcd:v3.4.33"
            // Another tag of the same image would be no other image.
            try Lab.ssh(
                "node-1",
                "docker pull -q \(etcd) && id=$(docker create \(etcd)) &&"
                    + " docker commit $id \(olderEtcd) && docker rm $id")
            let declared = "  image: ghcr.io/zalando/\(Images.older)\n"
            let version = "  environment: { PGVERSION: \"\(Self.major)\" }\n"
            let older = try Self.small().replacing(declared, declared + version)
                .replacing("\(etcd)\n", "\(olderEtcd)\n  dataPath: /srv/older\n")
                .replacing(
                    declared, "  dataPath: /srv/older\n  walPath: /srv/older/fast\n" + declared)
            try Matriarch.apply(older)
            #expect(try Self.version() == Self.major)
            try Self.expectDisks()
            try Self.sql("CREATE EXTENSION hstore VERSION '1.7'")
            try Self.setTrap()
            // The data's version wins over what the image is named after.
            try Matriarch.expectNoChanges(try older.replacing(version, ""))
            let newer = try older.replacing(version, "")
                .replacing(Images.older, Images.isNewest ? Images.newest : Images.newer)
            let told =
                try Images.isNewest
                ? Matriarch.apply(newer, "--accept", "collation").text
                : Matriarch.apply(newer).text
            #expect(try Self.version() == Self.major)
            #expect(told.contains("(hstore 1.7 → "), "\(told)")
            try Matriarch.apply(
                try newer.replacing(olderEtcd, etcd), "--accept", "outage")
            try Lab.ssh("node-1", "test -s /srv/older/older_etcd-1/before-upgrade.db")
            try Self.expectDisks()
            #expect(try Self.sql("SELECT to_regclass('trap.ran') IS NULL").contains("t"))
            // Spilo gave the folders to its own user.
            let fewer = try newer.replacing(olderEtcd, etcd)
                .replacing("  replicas: 1\n", "  replicas: 0\n  deleteVolumes: true\n")
            try Matriarch.apply(fewer, "--accept", "data-loss", "--accept", "single-copy")
            let left = try ["node-1", "node-2"].map {
                try Lab.ssh($0, "ls -d /srv/older/older_postgres-* /srv/older/fast/* || :")
                    .split(separator: "\n").count
            }
            #expect(left.sorted() == [0, 2])
        }

        /// None ever did: Spilo had filled the new database, and its own views did not fit.
        @Test("a dump must load into a cluster of a newer major version")
        func dump() throws {
            try Lab.lab("up", "three")
            defer { Self.remove() }
            let newer = try Self.small().replacing(Images.older, Images.newest)
            let declared = "  image: ghcr.io/zalando/\(Images.newest)\n"
            let older = try newer.replacing(
                declared, declared + "  environment: { PGVERSION: \"\(Self.major)\" }\n")
            try Matriarch.apply(older)
            #expect(try Self.version() == Self.major)
            try Self.sql("CREATE TABLE film AS SELECT generate_series(1, 1000) AS id")
            let file = Repository.state.appending(path: "film.dump")
            try? FileManager.default.removeItem(at: file)
            let dumped = try Matriarch.run("backup", "dump", older.write(), "-o", file.path)
            #expect(dumped.status == 0, "\(dumped.text)")
            Self.remove()
            try Matriarch.apply(newer)
            #expect(try Self.version() != Self.major)
            let loaded = try Matriarch.run("backup", "load", newer.write(), file.path)
            #expect(loaded.status == 0, "\(loaded.text)")
            #expect(try Self.sql("SELECT count(*) FROM film").contains("1000"))
        }

        private static func remove() {
            for server in ["node-1", "node-2", "node-3"] {
                _ = try? Lab.ssh(
                    server, "docker compose -p older down -t 1 -v; rm -rf /opt/older /srv/older")
            }
        }

        /// What the owner of a database may set up, for a superuser to run.
        private static func setTrap() throws {
            try sql(
                "CREATE SCHEMA trap; CREATE FUNCTION trap.current_database() RETURNS name"
                    + " LANGUAGE plpgsql AS 'BEGIN CREATE TABLE trap.ran (); RETURN ''crm''; END'")
            try sql("ALTER DATABASE crm SET search_path = trap, pg_catalog")
        }

        /// Beside the lab's own cluster, where that is up.
        private static func small() throws -> Manifest {
            var manifest = try Manifest.three()
            manifest.removeBlock("haproxy")
            return try manifest.replacing("\nname: lab\n", "\nname: older\n")
                .replacing(
                    "{ name: lab, directory: /opt/lab }",
                    "{ name: older, directory: /opt/older }"
                )
                .replacing("    etcd-2: { node: node-2 }\n    etcd-3: { node: node-3 }\n", "")
                .replacing(
                    "etcd-1: { node: node-1 }",
                    "etcd-1: { node: node-1, ports: { client: 2479, peer: 2480 } }"
                )
                .replacing("  replicas: 2\n", "  replicas: 1\n  nodes: [node-1, node-2]\n")
        }

        /// The log of both members, of the first and of its copy, is where its disk is.
        private static func expectDisks() throws {
            for (server, number) in [("node-1", 1), ("node-2", 2)] {
                let folder = "/srv/older/fast/older_postgres-\(number).wal/pg_wal"
                try Lab.ssh(server, "ls \(folder) | grep -qE '^[0-9A-F]{24}$'")
                try Lab.ssh(server, "test -d /srv/older/older_postgres-\(number)/pgroot/data/base")
            }
            try Lab.ssh("node-1", "test -d /srv/older/older_etcd-1/member")
        }

        @discardableResult
        private static func sql(_ statement: String) throws -> String {
            let leading = try ["node-1", "node-2"].first {
                try Lab.ssh($0, "\(psql) -c 'SELECT pg_is_in_recovery()'").contains("f")
            }
            return try Lab.ssh(leading ?? "node-1", "\(psql) -c \"\(statement)\"")
        }

        private static let psql =
            "docker exec $(docker ps -q -f name=older-postgres) psql -XqAtU postgres -d crm"

        private static func version() throws -> String {
            let member = "$(docker ps -q -f name=older-postgres)"
            return try Lab.ssh(
                "node-2",
                "docker exec -u postgres \(member) cat /home/postgres/pgdata/pgroot/data/PG_VERSION"
            ).trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }
}
