import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Each command of docs/operate/backups.md and docs/repair/restore.md is typed here. Times, addresses and
    /// names come from what earlier ones print, as a person takes them from there.
    @Suite(.serialized) struct BackupPageTests {
        private static let moment = "2026-12-22T14:03:11Z"

        /// The cluster that the page speaks of.
        private static func shop() throws -> Manifest {
            try Manifest.three().withBackups()
                .replacing("name: lab\n", "name: shop\n")
                .replacing(
                    "{ name: lab, directory: /opt/lab }", "{ name: shop, directory: /opt/shop }"
                )
                .replacing("database: crm", "database: shop")
        }

        @discardableResult
        private func sql(_ statement: String, in database: String = "shop") throws -> String {
            try Lab.sql(statement, host: Lab.addresses["node-1"] ?? "", database: database)
        }

        private func films(in database: String = "shop") throws -> String {
            try sql("SELECT count(*) FROM film", in: database)
        }

        @Test("every command of the page on backups brings back what it says")
        func wholePage() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Self.shop()
            try Matriarch.apply(manifest)
            let page = try Page("backups", "restore", for: manifest)
            try sql("CREATE TABLE film (id int PRIMARY KEY, title text)")
            try sql("INSERT INTO film SELECT i, 'film ' || i FROM generate_series(1, 1000) i")
            try page.type("matriarch plan cluster.yaml")
            try getBackTable(page)
            try copyDatabase(page)
            try selectBackup(page)
            try goBack(page)
            try goBackByHand(page)
            try prove(page)
            try goWithoutMatriarch(page)
            try loseServers(page)
            #expect(page.untyped == [])
        }

        private func getBackTable(_ page: Page) throws {
            // Moments have whole seconds.
            Thread.sleep(forTimeInterval: 2)
            try sql("DROP TABLE film")
            let log = try page.type(
                "matriarch logs cluster.yaml postgres --since 12h --grep 'drop table'")
            let line = try #require(log.split(separator: "\n").last { $0.contains("film") })
            let dropped = try Date(
                line.prefix(19).replacing(" ", with: "T") + "Z", strategy: .iso8601)
            let before = [Self.moment: (dropped - 1).formatted(.iso8601)]
            let table = try page.type(
                "matriarch restore cluster.yaml --to \(Self.moment) --table film", before)
            #expect(table == "restored.film has 1000 rows\n")
            try sql("DROP SCHEMA restored CASCADE")
            let copy = try page.type(
                "matriarch restore cluster.yaml --to \(Self.moment) --as before-drop", before)

            let place = try BackupTests.place(of: copy)
            let leader = ["postgres-1": try Lab.leader()]
            func typed(_ lines: String) -> String {
                lines.replacing("10.0.0.2", with: place.host)
                    .replacing("5532", with: "\(place.port)") + "\n"
            }
            let start = "matriarch run cluster.yaml postgres-1 -- bash"
            let lines = String(try page.block(start).dropFirst(start.count + 1))
            // A person looks around in psql, and leaves it.
            let looking = lines.replacing(
                "-U postgres shop\n", with: "-U postgres shop -c 'table film'\n")
            try page.type(start, leader, input: typed(looking))
            #expect(try films() == "1000")

            try sql("DELETE FROM film WHERE id < 100")
            let password = try #require(lines.split(separator: "\n").first)
            let copying = try page.block("psql -h 10.0.0.2 -p 5532 -U postgres shop -c \"copy")
            try page.type(start, leader, input: typed("\(password)\n\(copying)"))
            #expect(try films() == "1000")
            try page.type("matriarch restore cluster.yaml --remove before-drop")
            try page.type(
                "matriarch restore cluster.yaml --to \(Self.moment) --in-place --accept data-loss"
                    + " --dry-run", before)
        }

        private func copyDatabase(_ page: Page) throws {
            try page.type("matriarch backup dump cluster.yaml -o shop.dump")
            try page.type("matriarch psql cluster.yaml -- -c 'create database old'")
            try page.type("matriarch backup load cluster.yaml shop.dump old")
            #expect(try films(in: "old") == "1000")
        }

        private func selectBackup(_ page: Page) throws {
            try page.type("matriarch backup create cluster.yaml")
            let names = try page.type("matriarch backup list cluster.yaml")
                .matches(of: /base_\w+/).map { String($0.0) }
            try #require(names.count == 2, "\(names)")
            let example = "base_000000010000000000000031"
            let older = try #require(names.min())
            let copy = try page.type(
                "matriarch restore cluster.yaml --to latest --backup \(example) --as older",
                [example: older])
            let place = try BackupTests.place(of: copy)
            let count = try Lab.sql(
                "SELECT count(*) FROM film", host: place.host, port: place.port, database: "shop")
            #expect(count == "1000")
            // A backup is named after its first WAL segment, which its label records.
            let label = try Lab.sql(
                "SELECT pg_read_file('backup_label.old')", host: place.host, port: place.port)
            #expect(label.contains("(file \(older.dropFirst("base_".count).prefix(24)))"))
            try page.type(
                "matriarch restore cluster.yaml --remove before-drop", ["before-drop": "older"])
        }

        private func goBack(_ page: Page) throws {
            let before = Date().formatted(.iso8601)
            Thread.sleep(forTimeInterval: 2)
            try sql("DELETE FROM film")
            try page.type(
                "matriarch restore cluster.yaml --to \(Self.moment) --in-place --accept data-loss",
                [Self.moment: before])
            #expect(try films() == "1000")
            try page.type("matriarch apply cluster.yaml")
            try page.type("matriarch restore cluster.yaml --undo --accept data-loss")
            #expect(try films() == "0")
        }

        /// The old data is now that with all films.
        private func goBackByHand(_ page: Page) throws {
            let history = try page.type("matriarch history cluster.yaml")
            let steps = history.components(separatedBy: " restore:")[0]
            let step = try #require(steps.matches(of: /stop:(postgres-\d)/).last)
            let member = String(step.1)
            let node = try Lab.node(of: member)
            let parts = try page.block("docker compose stop postgres-1")
                .components(separatedBy: "\ncd ")
            func type(_ lines: String) throws -> String {
                try Lab.ssh(
                    node,
                    """
                    cd /opt/shop
                    \(parts[0].replacing("postgres-1", with: member).replacing("-it", with: "-i")) <<'END'
                    cd \(lines)
                    END
                    """)
            }
            let looking = parts[1].split(separator: "\n").prefix(2).joined(separator: "\n")
            let newest = try #require(try type(looking).split(separator: "\n").max())
            _ = try type(parts[1].replacing(/data\.aside-\d\w+/, with: newest))

            try page.type(
                "matriarch recover cluster.yaml --keep postgres-1", ["postgres-1": member])
            #expect(try films() == "1000")
            try page.type("matriarch apply cluster.yaml")
            try page.type("matriarch backup create cluster.yaml")
            try page.type("matriarch restore cluster.yaml --forget --accept data-loss")
            let left = try Lab.ssh(
                node, "find /var/lib/docker/volumes -maxdepth 4 -name 'data.aside-*'")
            #expect(left == "")
        }

        private func prove(_ page: Page) throws {
            try page.type("matriarch backup list cluster.yaml")
            try Lab.lab("fault", "store", "stop")
            let failed = try Matriarch.run("backup", "verify", page.manifest)
            try Lab.lab("fault", "store", "start")
            #expect(failed.status == 1, "\(failed.text)")
            try page.type("matriarch backup verify cluster.yaml")
            let history = try Matriarch.run("history", page.manifest).output
            let proofs = history.split(separator: "\n").filter { $0.contains("backup verify on") }
            #expect(proofs.count == 2, "\(history)")
            #expect(proofs.first?.contains(": passed in ") == true, "\(proofs)")
            #expect(proofs.last?.contains(", failed after ") == true, "\(proofs)")
            let checked = try page.type(
                "matriarch verify cluster.yaml --checksums MEMBER", ["MEMBER": "postgres-2"])
            #expect(checked.contains("checksum"), "\(checked)")
        }

        private func goWithoutMatriarch(_ page: Page) throws {
            let node = try Lab.node(of: "postgres-1")
            let list = try Lab.ssh(
                node, "cd /opt/shop\n" + page.block("docker compose exec -u postgres postgres-1"))
            #expect(list.contains(#""isCurrent":true"#), "\(list)")

            let serving = try page.block("docker run --rm -p 127.0.0.1:5532:5432")
            try Lab.ssh(node, "(\(serving)) < /dev/null > /tmp/served 2>&1 &")
            try Lab.until("the copy answers on the server's port") {
                try Lab.ssh(
                    node,
                    """
                    cd /opt/shop
                    export PGPASSWORD="$(docker compose exec postgres-1 printenv PGPASSWORD_SUPERUSER)"
                    docker run --rm --network host -e PGPASSWORD --entrypoint psql \
                        ghcr.io/zalando/spilo-17:4.0-p3 -h 127.0.0.1 -p 5532 -U postgres shop \
                        -XAtc 'SELECT count(*) FROM film'
                    """) == "1000\n"
            }
            try Lab.ssh(node, "docker rm -f $(docker ps -q --filter publish=5532)")

            let place = try #require(list.firstMatch(of: /"place":"([^"]*)"[^{]*"isCurrent":true/))
            let secrets = try Lab.secrets()
            let fetching = try page.block("export AWS_ACCESS_KEY_ID=…")
                .replacing("KEY_ID=…", with: "KEY_ID='\(secrets["BACKUP_ACCESS_KEY"] ?? "")'")
                .replacing(
                    "ACCESS_KEY=…", with: "ACCESS_KEY='\(secrets["BACKUP_SECRET_KEY"] ?? "")'"
                )
                .replacing("https://store.example:9000", with: "http://172.30.0.6:9000")
                .replacing("shop-backups", with: "backups")
                .replacing("7722179814426288233", with: place.1)
            // On a machine that has nothing of the cluster.
            let fetched = try Lab.ssh(
                node,
                """
                docker run --rm -i --entrypoint bash ghcr.io/zalando/spilo-17:4.0-p3 <<'END'
                install -d -o postgres /srv/copy
                exec setpriv --reuid postgres --regid postgres --init-groups bash
                BACKUP_KEY='\(secrets["BACKUP_ENCRYPTION_KEY"] ?? "")'
                \(fetching)
                \(page.block("postgres -D /srv/copy")) > /tmp/log 2>&1 &
                until psql -h /tmp -U postgres shop -XAtc "SELECT 'films', count(*) FROM film" 2>/dev/null
                do sleep 1; kill -0 $! || { cat /tmp/log; exit 1; }; done
                END
                """)
            #expect(fetched.hasSuffix("films|1000\n"), "\(fetched)")
        }

        private func loseServers(_ page: Page) throws {
            try sql("INSERT INTO film VALUES (0, 'the last one')")
            // What was committed until then has reached the store.
            Thread.sleep(forTimeInterval: 12)
            try Lab.lab("reset", "node-1", "node-2", "node-3")
            // One yes is enough for all of it.
            try page.type(
                "matriarch restore cluster.yaml --to latest --in-place --accept data-loss",
                isAsked: true)
            #expect(try films() == "1001")
        }
    }
}
