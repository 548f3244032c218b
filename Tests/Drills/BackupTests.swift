import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Real archiving into a real store.
    @Suite(.serialized) struct BackupTests {
        private static let host = Lab.addresses["node-1"] ?? ""

        /// With the secrets, which a cluster that is made anew needs.
        private func restore(_ manifest: Manifest, _ words: String...) throws -> String {
            let path = try manifest.write()
            let outcome = try Matriarch.start(["restore", path, "--yes"] + words).wait()
            #expect(outcome.status == 0, "\(outcome.text)")
            return outcome.output
        }

        private static func ready() throws -> Manifest {
            try Lab.lab("up", "three")
            let manifest = try Manifest.three().withBackups()
            if try Matriarch.plan(manifest).status != 0 {
                try Lab.lab("reset", "three")
                try Matriarch.apply(manifest)
            }
            return manifest
        }

        private func rows(_ port: Int = 5000, host: String = host) throws -> String {
            try Lab.sql(
                "SELECT string_agg(word, ' ' ORDER BY word) FROM said", host: host, port: port)
        }

        private func say(_ word: String) throws -> String {
            _ = try Lab.sql("INSERT INTO said VALUES ('\(word)')", host: Self.host)
            // Moments have whole seconds.
            Thread.sleep(forTimeInterval: 1.1)
            let moment = try Lab.sql(
                "SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"')",
                host: Self.host)
            Thread.sleep(forTimeInterval: 1.1)
            return moment
        }

        @Test("what was committed comes back: in a copy, in the cluster's place, on empty servers")
        func comesBack() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            var manifest = try Manifest.freshWithBackups()
            _ = try Lab.sql("CREATE TABLE said (word text)", host: Self.host)
            let first = try say("one")
            let second = try say("two")
            _ = try say("three")

            let copy = try restore(manifest, "--to", first, "--as", "early")
            let place = try Self.place(of: copy)
            #expect(try rows(place.port, host: place.host) == "one")
            // Another server that does not answer does not keep the copy's disk full.
            let silent = try #require(
                Lab.addresses.keys.filter { $0 != "hil-1" && Lab.addresses[$0] != place.host }.min()
            )
            try Lab.lab("fault", "hang-ssh", silent)
            let removed = try restore(manifest, "--remove", "early")
            try Lab.lab("fault", "unhang-ssh", silent)
            #expect(removed == "Removed the copy early.\n")

            _ = try restore(manifest, "--to", second, "--in-place", "--accept", "data-loss")
            #expect(try rows() == "one two")
            try Matriarch.apply(manifest)
            _ = try say("four")
            // What was committed until then has reached the store.
            Thread.sleep(forTimeInterval: 12)

            try Lab.lab("reset", "node-1", "node-2", "node-3")
            // It is well only where its table is.
            let service = """
                services:
                  reader:
                    image: ghcr.io/zalando/spilo-17:4.0-p2
                    nodes: [node-1]
                    entrypoint: [sleep]
                    command: [infinity]
                    environment: { PGPASSWORD: { secret: superuser } }
                    health: { test: "psql -h \(Self.host) -p 5000 -U postgres -c 'table said'" }

                """
            manifest = try manifest.replacing("rollout:", service + "\nrollout:")
            _ = try restore(manifest, "--to", "latest", "--in-place", "--accept", "data-loss")
            #expect(try rows() == "four one two")
            try Matriarch.apply(manifest)
            let proof = try Matriarch.run("verify", try manifest.write())
            #expect(
                proof.status == 1
                    && proof.output.contains(
                        "no backup created since the last in-place restore has been tested yet")
            )
            _ = try Matriarch.run("backup", "verify", try manifest.write())
            let proven = try Matriarch.run("verify", try manifest.write())
            #expect(proven.status == 0, "\(proven.text)")
        }

        /// As `psql -h HOST -p PORT` in what the command prints.
        static func place(of copy: String) throws -> (host: String, port: Int) {
            let words = try #require(
                copy.split(separator: "\n").first { $0.contains("psql -h") }
            ).split(separator: " ")
            return (String(words[2]), Int(words[4]) ?? 0)
        }

        @Test("a copy of any moment must have each commit from before it, and none from after it")
        func anyMoment() throws {
            let manifest = try Self.ready()
            _ = try Lab.sql(
                """
                DROP TABLE IF EXISTS counted;
                CREATE TABLE counted (number int PRIMARY KEY, began timestamptz NOT NULL)
                """, host: Self.host)
            let writer = try Child(
                "psql",
                [
                    "-XAtq", "-h", Self.host, "-p", "5000", "-U", "postgres", "-c",
                    """
                    DO $$ BEGIN FOR i IN 1 .. 10000000 LOOP
                      INSERT INTO counted VALUES (i, clock_timestamp());
                      COMMIT;
                      PERFORM pg_sleep(0.005);
                    END LOOP; END $$
                    """,
                ], environment: ["PGPASSWORD": try Lab.secrets()["PGPASSWORD_SUPERUSER"] ?? ""],
                limit: .seconds(7200))
            defer {
                writer.kill()
                _ = writer.wait()
            }
            Thread.sleep(forTimeInterval: 20)
            var random = SystemRandomNumberGenerator()
            let count = Faults.areAllWanted ? 100 : 4
            // While four restores run at once, a login can take more than the default three seconds.
            let connectTimeout = 30
            for round in 0..<Shard.share(of: count / 4) {
                // Or each round would replay more of the log than the one before.
                if round > 0 {
                    _ = try Matriarch.run("backup", "create", try manifest.write())
                    Thread.sleep(forTimeInterval: 16)
                }
                let copies = try (0..<4).map { number in
                    let back = Double.random(in: 1...15, using: &random)
                    let moment = try Lab.sql(
                        "SELECT to_char((clock_timestamp() - interval '\(back) s') AT TIME ZONE 'UTC',"
                            + " 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"')", host: Self.host,
                        connectTimeout: connectTimeout)
                    let name = "random-\(round)-\(number)"
                    let child = try Matriarch.start(
                        [
                            "restore", try manifest.write(), "--yes", "--to", moment, "--as", name,
                        ])
                    return (name, moment, child)
                }
                for (name, moment, child) in copies {
                    let outcome = child.wait()
                    try #require(outcome.status == 0, "\(moment): \(outcome.text)")
                    let place = try Self.place(of: outcome.output)
                    let last = try Lab.sql(
                        "SELECT CASE WHEN count(*) = max(number) THEN max(number) END FROM counted",
                        host: place.host, port: place.port, connectTimeout: connectTimeout)
                    let number = try #require(Int(last), "rows are missing before \(last)")
                    // A row is committed after it began, and before the next one begins.
                    let isExact = try Lab.sql(
                        """
                        SELECT (SELECT began FROM counted WHERE number = \(number)) <= '\(moment)'
                           AND (SELECT began FROM counted WHERE number = \(number + 2)) > '\(moment)'
                        """, host: Self.host, connectTimeout: connectTimeout)
                    #expect(isExact == "t", "\(moment): the copy ends with row \(number)")
                    _ = try restore(manifest, "--remove", name)
                }
            }
        }

        /// It was deleted, and hours went by once more.
        @Test("what a restore in place brought while nobody was connected must be used")
        func endsAlone() throws {
            let manifest = try Self.ready()
            _ = try Lab.sql("CREATE TABLE IF NOT EXISTS said (word text)", host: Self.host)
            _ = try Lab.sql("TRUNCATE said", host: Self.host)
            let target = try say("before")
            _ = try say("after")
            let words = [
                "restore", try manifest.write(), "--yes", "--to", target, "--in-place", "--accept",
                "data-loss",
            ]
            let node = try Lab.node(of: "postgres-1")
            func files(_ name: String, _ condition: String = ":") throws -> String {
                try Lab.ssh(
                    node,
                    """
                    cd /var/lib/docker/volumes
                    for file in */_data/pgroot/backup-\(name); do
                      [ ! -e "$file" ] || ! \(condition) || stat -c '%n %y' "$file"
                    done
                    """)
            }
            func restored() throws -> String {
                try files("restored.json", "[ \"$file\" -nt \"${file%restored.json}begun\" ]")
            }
            let (earlier, begun) = (try restored(), try files("begun"))
            let child = try Matriarch.start(words)
            // Its container works on, whoever is connected.
            try Lab.until("the restore has begun") { try !["", begun].contains(files("begun")) }
            child.kill()
            #expect(child.wait().status == -SIGKILL)
            try Lab.until("the restore has ended on its server") {
                try !["", earlier].contains(restored())
            }
            let first = try restored()
            let next = try Matriarch.start(words).wait()
            #expect(next.status == 0, "\(next.text)")
            #expect(try restored() == first)
            #expect(try rows() == "before")
            try Matriarch.apply(manifest)
        }

        /// Where `restore --in-place` is killed.
        static let moments = [
            Moment(word: "begin"), .act(": stop"), .done(": stop", 3), .act("aside"),
            .done("aside", 3), .act(": restore"), .done(": restore"), .act(": start"),
            .done(": start"), .act("backup"),
        ]

        @Test(
            "SIGKILL of a restore in place: the same command must finish it",
            arguments: Faults.areAllWanted ? Shard.cases(of: moments) : [.done(": start")])
        func killed(at moment: Moment) throws {
            let manifest = try Self.ready()
            _ = try Lab.sql("CREATE TABLE IF NOT EXISTS said (word text)", host: Self.host)
            _ = try Lab.sql("TRUNCATE said", host: Self.host)
            let target = try say("before")
            _ = try say("after")
            let words = [
                "restore", try manifest.write(), "--yes", "--to", target, "--in-place", "--accept",
                "data-loss",
            ]
            let stage = Stage([Happening(at: moment) { $0.kill() }])
            let child = try Matriarch.start(words) { stage.look($0) }
            stage.child = child
            let outcome = child.wait()
            #expect(outcome.status == -SIGKILL, "\(outcome.text)")
            let next = try Matriarch.start(words).wait()
            #expect(next.status == 0, "\(next.text)")
            #expect(try rows() == "before")
            try Matriarch.apply(manifest)
            // Whoever does not know that it is done gives it once more.
            _ = try say("later")
            let last = try Matriarch.start(words).wait()
            #expect(last.status == 0, "\(last.text)")
            #expect(try rows() == "before later")
        }
    }
}
