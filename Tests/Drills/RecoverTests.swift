import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// What does not come back by itself, while a client writes through HAProxy.
    @Suite(.serialized) struct RecoverTests {
        private func sql(_ member: String, _ statement: String) throws -> String {
            let node = try Lab.node(of: member)
            let id = try Lab.container(member, on: node)
            return try Lab.ssh(node, "docker exec \(id) psql -XqAt -U postgres -c \"\(statement)\"")
        }

        @Test("two members took writes: the chosen one leads, and the other's rows are kept aside")
        func splitBrain() throws {
            let manifest = try Manifest.deployed()
            let writer = try Writer()
            let leader = try Lab.leader()
            let other = try #require(try Lab.cluster().keys.filter { $0 != leader }.max())
            let node = try Lab.node(of: other)
            try manifest.operate("pause")
            _ = try sql(other, "SELECT pg_promote()")
            _ = try sql(other, "CREATE TABLE only_here AS SELECT 42 AS answer")
            try Lab.until("two members lead") {
                try Matriarch.plan(manifest).text.contains(
                    "more than one member reports being the leader")
            }
            // Each of these would cost the rows of one.
            try manifest.operate("resume", expecting: 3)
            try manifest.operate("stop", expecting: 3)
            let undecided = try manifest.operate("recover", expecting: 3)
            #expect(undecided.output.contains("that \(leader) lacks"), "\(undecided.text)")
            #expect(undecided.errors.contains("--keep \(leader)"))

            try manifest.operate("recover", "--keep", leader)
            #expect(try Lab.leader() == leader)
            let result = try writer.stop()
            print("measured: recovered from a split brain, writer through HAProxy: \(result.line)")
            #expect(result.lost == 0)
            try Matriarch.expectNoChanges(manifest)

            #expect(try answerAside(other, on: node) == "42\n")
        }

        @Test("two replicas were promoted from one place: the rows of neither are dropped")
        func promotedTwice() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer { _ = try? Lab.lab("reset", "three") }
            // The log of older versions tells a promotion in other words.
            let declared = "  image: ghcr.io/zalando/\(Images.older)\n"
            let manifest = try Manifest.three()
                .replacing(declared, declared + "  environment: { PGVERSION: \"15\" }\n")
            try Matriarch.apply(manifest)
            let old = try Lab.leader()
            let replicas = try Lab.cluster().keys.filter { $0 != old }.sorted()
            let (kept, other) = (replicas[0], replicas[1])
            let nodes = try Dictionary(
                uniqueKeysWithValues: [old, kept, other].map { ($0, try Lab.node(of: $0)) })
            func stop(_ member: String) throws {
                let node = nodes[member] ?? ""
                try Lab.ssh(node, "docker stop -t 20 \(try Lab.container(member, on: node))")
            }
            try manifest.operate("pause")
            try stop(old)
            for member in replicas { _ = try sql(member, "SELECT pg_promote()") }
            _ = try sql(other, "CREATE TABLE only_here AS SELECT 42 AS answer")
            for table in ["one", "two", "three"] {
                _ = try sql(kept, "CREATE TABLE \(table) AS SELECT generate_series(1, 1000)")
            }
            for member in replicas { try stop(member) }

            let undecided = try manifest.operate("recover", expecting: 3)
            #expect(undecided.output.contains("that \(kept) lacks"), "\(undecided.text)")
            try manifest.operate("recover", "--keep", kept)
            #expect(try Lab.leader() == kept)
            #expect(try sql(kept, "SELECT count(*) FROM three") == "1000\n")
            #expect(try answerAside(other, on: nodes[other] ?? "") == "42\n")
        }

        /// It led with the rows of the promoted one: the archive had that timeline.
        @Test("with backups on, the chosen replica and the chosen leader keep their own rows")
        func splitBrainWithBackups() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Manifest.freshWithBackups()
            for keepsLeader in [false, true] {
                let leader = try Lab.leader()
                let replicas = try Lab.cluster().keys.filter { $0 != leader }.sorted()
                let (follower, promoted) = (replicas[0], replicas[1])
                let kept = keepsLeader ? leader : follower
                _ = try sql(leader, "CREATE TABLE IF NOT EXISTS said (word text)")
                try manifest.operate("pause")
                _ = try sql(promoted, "SELECT pg_promote()")
                _ = try sql(promoted, "INSERT INTO said VALUES ('of the promoted one')")
                let own = "of the leader \(keepsLeader)"
                _ = try sql(leader, "INSERT INTO said VALUES ('\(own)')")
                try Lab.until("the follower has the row") {
                    try sql(follower, "SELECT count(*) FROM said WHERE word = '\(own)'") == "1\n"
                }
                // Its timeline gets to the store, and the leader's last checkpoint is after the fork.
                _ = try sql(promoted, "SELECT pg_switch_wal()")
                _ = try sql(leader, "CHECKPOINT")
                Thread.sleep(forTimeInterval: 15)
                try manifest.operate("recover", "--keep", kept)
                #expect(try Lab.leader() == kept)
                for member in [leader, follower, promoted] {
                    let words = try sql(member, "SELECT word FROM said")
                    #expect(words.contains(own), "\(member)")
                    #expect(!words.contains("of the promoted one"), "\(member)")
                }
                let node = try Lab.node(of: kept)
                let id = try Lab.container(kept, on: node)
                let place = "/home/postgres/pgdata/pgroot"
                #expect(try Lab.ssh(node, "docker exec \(id) ls \(place)").contains("data.aside-"))
                try Matriarch.expectNoChanges(manifest)
            }
        }

        /// What the old data of a member has, which starts as it was.
        private func answerAside(_ member: String, on node: String) throws -> String {
            let id = try Lab.container(member, on: node)
            return try Lab.ssh(
                node,
                """
                docker exec -u postgres \(id) sh -c '
                    cd /home/postgres/pgdata/pgroot && rm -rf try && cp -a data.aside-* try &&
                    PATH="/usr/lib/postgresql/$(cat try/PG_VERSION)/bin:$PATH" &&
                    rm -f try/standby.signal try/postmaster.pid && mkdir -p /tmp/try &&
                    echo local all all trust > /tmp/try/hba &&
                    echo max_connections=100 > /tmp/try/conf &&
                    pg_ctl -s -w -D try -l /tmp/try/log -o "-p 5999 -k /tmp/try -c listen_addresses= \
                -c hba_file=/tmp/try/hba -c config_file=/tmp/try/conf -c logging_collector=off" start
                    psql -h /tmp/try -p 5999 -XqAt -U postgres -c "SELECT answer FROM only_here"
                    pg_ctl -s -m immediate -D try stop; rm -rf try /tmp/try data.aside-*'
                """)
        }

        /// All of its data had to be copied anew, as Patroni had dropped its slot.
        @Test("a server that rests for longer than Patroni keeps slots streams again by itself")
        func longMaintenance() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Manifest.three().replacing(
                "    loop_wait: 5\n", "    loop_wait: 5\n    member_slots_ttl: 20s\n")
            try Matriarch.apply(manifest)
            let leader = try Lab.leader()
            let other = try #require(try Lab.cluster().keys.filter { $0 != leader }.max())
            let node = try Lab.node(of: other)
            try manifest.operate("maintain", node)
            for _ in 1...4 {
                _ = try sql(
                    leader,
                    "CREATE TABLE filler AS SELECT repeat('x', 1000) FROM generate_series(1, 100000);"
                        + " DROP TABLE filler")
                _ = try sql(leader, "SELECT pg_switch_wal()")
                _ = try sql(leader, "CHECKPOINT")
            }
            Thread.sleep(forTimeInterval: 60)
            try manifest.operate("maintain", node, "--done")
            try Lab.until("every member is listed healthy") { try Lab.isHealthy(members: 3) }
            try Matriarch.expectNoChanges(manifest)
        }

        @Test("most members of etcd lost their data: it goes on with the one that has it")
        func lostQuorum() throws {
            let manifest = try Manifest.deployed()
            let writer = try Writer()
            let leader = try Lab.leader()
            for number in [1, 2] {
                let node = "node-\(number)"
                let id = try Lab.container("etcd-\(number)", on: node)
                try Lab.ssh(node, "docker rm -fv \(id) && docker volume rm lab_etcd-\(number)")
            }
            try manifest.operate("recover")
            try Lab.until("somebody leads", within: 60) { try Lab.leader() == leader }
            try Matriarch.apply(manifest)
            let result = try writer.stop()
            print("measured: recovered from a lost quorum, writer through HAProxy: \(result.line)")
            #expect(result.lost == 0)
        }
    }
}
