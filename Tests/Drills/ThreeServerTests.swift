import Foundation
import TestProcesses
import Testing

/// One lab a machine: its suites run one after the other.
@Suite(
    .serialized, .ownLab,
    .compactMapIssues { issue in
        Testimony.take(issue)
        return issue
    }
) enum LabTests {}

extension LabTests {
    /// Changes and repairs on three real servers, without optional features. The tests run in this order,
    /// on one cluster; each leaves it as declared.
    @Suite(.serialized) struct ThreeServerTests {
        /// The cluster is there and healthy, whichever test runs first.
        private func ready() throws -> Manifest {
            try Lab.lab("up", "three")
            let manifest = try Manifest.three()
            for _ in 0..<2 where try Matriarch.plan(manifest).status != 0 {
                _ = try Matriarch.run("apply", try manifest.write(), "--yes")
            }
            let isHealthy: Void? = try? Lab.until("a healthy cluster", within: 30) {
                try Lab.isHealthy(members: 3)
            }
            if try isHealthy == nil || Matriarch.plan(manifest).status != 0 {
                try Lab.lab("reset", "three")
                try Matriarch.apply(manifest)
            }
            return manifest
        }

        @Test("1: empty servers must become a cluster that routes writes, reads and Supabase")
        func emptyServers() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            let manifest = try Manifest("lab-three").replacing(Images.older, Images.newest)
            let plan = try Matriarch.plan(manifest)
            #expect(plan.status == 2, "\(plan.text)")
            #expect(
                try Lab.ssh("node-1", "docker ps -aq; ls /opt") == "", "a plan changed a server")
            try Matriarch.apply(manifest)

            // /cluster is as old as a turn of Patroni's loop.
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3)
            }
            for node in Lab.servers {
                let host = Lab.addresses[node] ?? ""
                #expect(try Lab.sql("select pg_is_in_recovery()", host: host, port: 5000) == "f")
                #expect(try Lab.sql("select pg_is_in_recovery()", host: host, port: 5001) == "t")
            }
            _ = try Lab.sql(
                "create table proof(id int); insert into proof values (7)", host: "172.30.0.11",
                database: "crm")
            try Lab.until("the row is read from a replica") {
                try Lab.sql(
                    "select id from proof", host: "172.30.0.12", port: 5001, database: "crm")
                    == "7"
            }
            try Lab.expectSupabase()
            try Self.expectClosedDatabase(manifest)
            // The services leave as the manifest says.
            try Matriarch.apply(try Manifest.three().replacing(Images.older, Images.newest))
            #expect(try Lab.container("rest", on: "node-1") == "")
        }

        /// One that was there before has none of Spilo's extensions until the next promotion.
        private static func expectClosedDatabase(_ manifest: Manifest) throws {
            let host = "172.30.0.11"
            _ = try Lab.sql("create database legacy template template0", host: host)
            try Matriarch.apply(try manifest.replacing("database: crm", "database: legacy"))
            let leader = try #require(try Lab.cluster().first { $0.value.role == "leader" }).key
            let node = try Lab.node(of: leader)
            let container = try Lab.container(leader, on: node)
            try Lab.ssh(
                node, "docker exec -u postgres \(container) /scripts/post_init.sh zalandos postgres"
            )
            let open = try Lab.sql(
                """
                select string_agg(p.oid::regprocedure::text, ' ') from pg_proc p, pg_roles r
                where proname in ('set_user', 'set_user_u', 'set_session_auth')
                and rolname in ('anon', 'authenticated', 'service_role')
                and has_function_privilege(r.oid, p.oid, 'execute')
                """, host: host, database: "legacy")
            #expect(open == "")
            let count = "select count(*) from pg_proc where proname = 'set_user_u'"
            #expect(try Lab.sql(count, host: host, database: "legacy") == "1")
        }

        @Test("10: what only the cluster needs must answer on its private network alone")
        func closedPorts() throws {
            _ = try ready()
            // By which the world would reach the server.
            let other = "198.51.100.11"
            // Its name is another one after the server was unplugged.
            let device = "$(ip -o -4 address show to 172.30.0.11 | cut -d ' ' -f 2)"
            try Lab.ssh("node-1", "ip address replace \(other)/32 dev \(device)")
            try Lab.ssh("node-2", "ip route replace \(other) via 172.30.0.11")
            defer {
                _ = try? Lab.ssh("node-1", "ip address delete \(other)/32 dev \(device)")
                _ = try? Lab.ssh("node-2", "ip route delete \(other)")
            }
            let ports = [2379, 2380, 5000, 7000, 8008]
            #expect(try Ports.reached(ports, at: "172.30.0.11", from: "node-2") == ports)
            #expect(try Ports.reached(ports, at: other, from: "node-2") == [5000])
        }

        @Test("2: a fourth member must stream and be read from; when it goes its volume stays")
        func scale() throws {
            let manifest = try ready()
            try Matriarch.apply(try manifest.replacing("replicas: 2", "replicas: 3"))
            try Lab.until("postgres-4 is listed streaming") {
                try Lab.cluster()["postgres-4"]?.isStreaming == true
            }
            let place = try Lab.cluster()["postgres-4"]
            #expect(place?.host == "172.30.0.11" && place?.port == 5434, "\(place as Any)")
            #expect(try Lab.get("http://172.30.0.11:8009/patroni").status == 200)
            let node = try Lab.node(of: "postgres-4")
            for host in Lab.threeMembers.map(\.host) {
                try Lab.until("HAProxy on \(host) reads from postgres-4") {
                    try Lab.get("http://\(host):7000/;csv").body.split(separator: "\n").contains {
                        $0.hasPrefix("pg_read,postgres-4,") && $0.contains(",UP,")
                    }
                }
            }
            try Matriarch.apply(manifest)
            #expect(try Lab.cluster()["postgres-4"] == nil)
            for server in Lab.servers {
                #expect(try Lab.container("postgres-4", on: server) == "", "on \(server)")
            }
            #expect(try Lab.ssh(node, "docker volume ls -q").contains("postgres-4"))
            #expect(try !Lab.get("http://172.30.0.11:7000/;csv").body.contains("postgres-4"))
            // /cluster is as old as a turn of Patroni's loop.
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3)
            }
        }

        @Test("3: an image bump must lose no committed row and switch over once, old leader last")
        func rollingUpdate() throws {
            let manifest = try ready()
            let old = try Lab.leader()
            let timeline = try Lab.timeline()
            let writer = try Writer()
            let witness = try Witness()
            let newer = try manifest.replacing(Images.older, Images.newer)
            try Matriarch.apply(newer)
            let testimony = try witness.stop()
            #expect(testimony.violations == "", "one at a time, the leader never")
            #expect(testimony.stops == 3)
            let result = try writer.stop()
            print("measured: rolling update, writer through HAProxy: \(result.line)")
            #expect(result.lost == 0)
            #expect(result.rows > 100)
            #expect(try Lab.leader() != old)
            #expect(try Lab.timeline() == timeline + 1, "one switchover is one new timeline")
            var starts: [String: String] = [:]
            for member in try Lab.cluster().keys {
                let node = try Lab.node(of: member)
                #expect(try Lab.ssh(node, "docker ps --format '{{.Image}}'").contains(Images.newer))
                starts[member] = try Lab.starts(node)[member]
            }
            // "ID TIME"
            let times = starts.mapValues { $0.split(separator: " ").last ?? "" }
            #expect(times.max { $0.value < $1.value }?.key == old, "not last: \(old) in \(times)")
            try Matriarch.apply(manifest)
        }

        @Test("3b: other ports for all members must lose no row and cost one switchover")
        func otherPorts() throws {
            let manifest = try ready()
            func ports(_ postgres: Int, _ patroni: Int) throws -> Manifest {
                let members = try Lab.cluster().keys.sorted().map { member in
                    "    \(member): { node: \(try Lab.node(of: member)),"
                        + " ports: { postgres: \(postgres), patroni: \(patroni) } }\n"
                }
                return try manifest.replacing(
                    "  replicas: 2\n", "  replicas: 2\n  members:\n" + members.joined())
            }
            // What a switchover alone costs here.
            let usual = try Writer()
            let leader = try Lab.leader()
            let successor = try #require(try Lab.cluster().keys.filter { $0 != leader }.min())
            let switchover = try Matriarch.run(
                "switchover", try manifest.write(), "--to", successor, "--yes")
            #expect(switchover.status == 0, "\(switchover.text)")
            let pause = try usual.stop().longestPause
            let others = [(try ports(6432, 9008), 6432, 9008), (try ports(5432, 8008), 5432, 8008)]
            for (other, postgres, patroni) in others {
                let writer = try Writer()
                try Matriarch.apply(other)
                let result = try writer.stop()
                print("measured: other ports, writer through HAProxy: \(result.line)")
                #expect(result.lost == 0)
                // If HAProxy learnt the new ports late, writes would wait for whole recreations.
                #expect(result.longestPause < pause + 5, "a switchover alone: \(pause) s")
                let seen = try Lab.cluster(Lab.threeMembers.map { (host: $0.host, port: patroni) })
                #expect(seen.values.map(\.port) == [postgres, postgres, postgres])
            }
            try Matriarch.expectNoChanges(manifest)
        }

        @Test("4: an environment change on one replica must recreate that one; a comment, nothing")
        func oneEnvironment() throws {
            let manifest = try ready()
            let leader = try Lab.leader()
            let replica = try #require(
                try Lab.cluster().keys.filter { $0 != leader }.sorted().first)
            let node = try Lab.node(of: replica)
            let before = try Lab.servers.map { try Lab.starts($0) }
            let pinned = try manifest.replacing(
                "  replicas: 2\n",
                "  replicas: 2\n  members:\n    \(replica): { node: \(node), environment: { LOG_LEVEL: debug } }\n"
            )
            try Matriarch.apply(pinned)
            var changed: [String] = []
            for (node, starts) in zip(Lab.servers, before) {
                for (service, start) in try Lab.starts(node) where starts[service] != start {
                    changed.append(service)
                }
            }
            #expect(changed == [replica])
            #expect(try Lab.leader() == leader)
            try Matriarch.expectNoChanges(
                try pinned.reordered()
                    .replacing("replicas: 2\n", "replicas: 2   # leader and two\n"))
            try Matriarch.apply(manifest)
        }

        @Test("5a: a killed container must be started again, the leader untouched")
        func killedContainer() throws {
            let manifest = try ready()
            let (replica, node, leaderStart) = try replicaAndLeader()
            let id = try Lab.container(replica, on: node)
            try Lab.ssh(node, "docker kill \(id)")
            #expect(try Matriarch.steps(manifest).map(\.id) == ["start:\(replica)"])
            try Matriarch.apply(manifest)
            #expect(try Lab.container(replica, on: node) == id, "it was made anew")
            // /cluster is as old as a turn of Patroni's loop.
            try Lab.until("every member is listed healthy") {
                try Lab.isHealthy(members: 3)
            }
            #expect(try replicaAndLeader().leaderStart == leaderStart)
        }

        @Test("5b: wrecked data must be cloned anew, the leader untouched")
        func wreckedData() throws {
            let manifest = try ready()
            let (replica, node, leaderStart) = try replicaAndLeader()
            let id = try Lab.container(replica, on: node)
            try Lab.ssh(
                node,
                "docker exec \(id) sh -c 'cd /home/postgres/pgdata/pgroot/data && rm -rf global/pg_control base'"
                    + " && docker exec \(id) pkill -9 -x postgres || true")
            try Lab.until("Patroni gave up starting \(replica)") {
                try Lab.cluster()[replica]?.isStreaming != true
            }
            // The milder means are tried first, and what heals by itself is given its time. Data is
            // replaced where that is accepted.
            try Lab.until("\(replica) was repaired", within: 300) {
                _ = try Matriarch.start(
                    ["apply", try manifest.write(), "--yes", "--accept", "data-loss"]
                ).wait()
                return try Lab.isHealthy(members: 3)
            }
            try Matriarch.expectNoChanges(manifest)
            #expect(try replicaAndLeader().leaderStart == leaderStart)
        }

        private func replicaAndLeader() throws -> (
            replica: String, node: String, leaderStart: String
        ) {
            let leader = try Lab.leader()
            let before = try Lab.leaderBefore(leader)
            let replica = try #require(
                try Lab.cluster().keys.filter { $0 != leader && $0 != before }.sorted().last)
            let start = try Lab.starts(try Lab.node(of: leader))[leader] ?? ""
            return (replica, try Lab.node(of: replica), start)
        }

        @Test("6: max_connections up and down must reach every member, one restart each")
        func maxConnections() throws {
            let manifest = try ready()
            let containers = try Lab.allStarts()
            for value in ["150", "100"] {
                let leader = try Lab.leader()
                let restarts = try Lab.postmasterRestarts()
                try Matriarch.apply(
                    try manifest.replacing("max_connections: 100", "max_connections: \(value)"))
                for host in Lab.threeMembers.map(\.host) {
                    #expect(try memberSetting("max_connections", host: host) == value)
                }
                // A higher value comes with a switchover, since the leader is not stopped in its place.
                let isHigher = value == "150"
                #expect((try Lab.leader() != leader) == isHigher)
                let after = try Lab.postmasterRestarts()
                #expect(after.mapValues(\.count) == restarts.mapValues { $0.count + 1 })
                // Standbys first when it rises, the leader first when it falls.
                let first = after.min { ($0.value.last ?? "") < ($1.value.last ?? "") }?.key
                #expect((first == leader) != isHigher, "\(first ?? "nobody") was first")
            }
            #expect(try Lab.allStarts() == containers, "a container was restarted")
        }

        private func memberSetting(_ name: String, host: String) throws -> String {
            let member = try #require(try Lab.cluster().first { $0.value.host == host })
            return try Lab.sql("show \(name)", host: host, port: member.value.port)
        }

        @Test("7: an unreachable server must be said, and what lowers redundancy refused")
        func unreachable() throws {
            let manifest = try ready()
            let leader = try Lab.node(of: try Lab.leader())
            let victim = try #require(Lab.servers.first { $0 != leader })
            let lost = try Lab.cluster().filter { $0.value.host == Lab.addresses[victim] }.keys
            try Lab.lab("fault", "unplug", victim)
            defer {
                _ = try? Lab.lab("fault", "plug", victim)
                try? Lab.until("the server is back") { try Lab.isHealthy(members: 3) }
            }
            let plan = try Matriarch.plan(manifest)
            #expect(plan.text.contains(victim), "\(plan.text)")
            #expect(plan.status == 1, "\(plan.text)")
            let observe = try Matriarch.run("observe", try manifest.write())
            #expect(observe.status == 1)
            #expect(observe.errors.contains("\(victim) could not be checked"))
            #expect(observe.output.contains("\"postgres-"), "the others were not saved")
            let starts = try Lab.starts(leader)
            let newer = try manifest.replacing(Images.older, Images.newer)
            for step in try Matriarch.steps(newer) {
                for name in [victim] + lost {
                    #expect(!step.action.contains("\"\(name)\""), "\(step.id) is for \(name)")
                }
            }
            let apply = try Matriarch.run("apply", try newer.write(), "--yes")
            #expect(apply.status == 3, "\(apply.text)")
            #expect(apply.text.contains("could not be checked"), "\(apply.text)")
            #expect(try Lab.starts(leader) == starts)
        }

        @Test("7b: a reload, a late answer and replicas that are behind must cut no session")
        func sessions() throws {
            let manifest = try ready()
            let (writes, reads) = (try Sessions(port: 5000), try Sessions(port: 5001))
            try Matriarch.apply(
                try manifest.replacing("haproxy:\n", "haproxy:\n  maxReadLag: 1MiB\n"))
            let leader = try Lab.leader()
            // Longer than HAProxy waits for one answer.
            let patroni = "pkill -f '[p]atroni.*postgres.yml'"
            try Lab.ssh(
                try Lab.node(of: leader),
                "\(patroni) -STOP && sleep 2.6 && \(patroni) -CONT")
            let replicas = try Lab.cluster().keys.filter { $0 != leader }.map(Lab.node)
            func signal(_ name: String) throws {
                for node in replicas {
                    try PostgresProcess.startup.send(name, on: node)
                }
            }
            try signal("STOP")
            defer { try? signal("CONT") }
            _ = try Lab.sql(
                "drop table if exists ballast; create table ballast as"
                    + " select repeat('x', 1000) from generate_series(1, 8000)",
                host: "172.30.0.11")
            try Lab.until("HAProxy gives no new reader to a replica", within: 60) {
                let lines = try Lab.get("http://172.30.0.11:7000/;csv").body.split(separator: "\n")
                return lines.filter { $0.hasPrefix("pg_read,postgres-") }
                    .allSatisfy { $0.contains(",DOWN,") }
            }
            #expect(
                try Lab.sql("select pg_is_in_recovery()", host: "172.30.0.11", port: 5001) == "f")
            #expect(try writes.end() == Sessions.count)
            #expect(try reads.end() == Sessions.count)
            try signal("CONT")
            try Matriarch.apply(manifest)
            // Docker starts it again after a crash, although it was reloaded.
            let proxy = try Lab.container("haproxy", on: "node-3")
            try Lab.ssh("node-3", "kill -9 $(docker inspect -f '{{.State.Pid}}' \(proxy))")
            try Lab.until("docker has started HAProxy again", within: 60) {
                try Lab.ssh(
                    "node-3",
                    "docker inspect -f '{{.State.Running}} {{.RestartCount}}' \(proxy)"
                ) == "true 1\n"
            }
        }

        @Test("7c: what copies a member's data inside its container must be seen and left alone")
        func clone() throws {
            let newer = try ready().replacing(Images.older, Images.newer)
            let (replica, node, _) = try replicaAndLeader()
            let id = try Lab.container(replica, on: node)
            let folder = "/tmp/slow-copy"
            try Lab.ssh(
                node,
                "docker exec -d -u postgres \(id) sh -c 'PGPASSWORD=$PGPASSWORD_STANDBY"
                    + " exec pg_basebackup -h 127.0.0.1 -U standby -X none -c fast -r 64k -D \(folder)"
                    + " 2>/tmp/slow-copy.log'")
            defer {
                _ = try? Lab.ssh(
                    node,
                    // The server's side would wait for its next checkpoint before it sees that.
                    "pkill pg_basebackup; docker exec \(id) rm -rf \(folder);"
                        + " docker exec -u postgres \(id) psql -XAtc 'select"
                        + " pg_terminate_backend(pid) from pg_stat_progress_basebackup'")
            }
            try Lab.until("the copy is under way") {
                try Matriarch.plan(newer).text.contains(
                    "changes to \(replica) are postponed: its data is being cloned (")
            }
            #expect(try !Matriarch.steps(newer).contains { $0.id == "recreate:\(replica)" })
        }

        @Test("7d: a dump through the network must be named, and more processors restart nobody")
        func dumpAndLimits() throws {
            let manifest = try ready()
            let (replica, node, _) = try replicaAndLeader()
            let id = try Lab.container(replica, on: node)
            // Nothing in the container tells that it is a dump: its name in Postgres does.
            try Lab.ssh(
                node,
                "docker exec -d -e PGAPPNAME=pg_dump -u postgres \(id)"
                    + " psql -c 'select pg_sleep(300)'")
            let newer = try manifest.replacing(Images.older, Images.newer)
            var plan = ""
            do {
                try Lab.until("the dump is seen") {
                    plan = try Matriarch.plan(newer).text
                    return plan.contains(
                        "\(replica): a dump by the role postgres is running, and this plan"
                            + " waits for it to finish"
                    )
                }
            } catch { throw LabFailure("\(error)\n\(plan)") }
            let image = "image: \(Images.etcd)\n"
            let starts = try Lab.allStarts()
            for cpus in ["0.5", "0.75"] {
                let limited = try manifest.replacing(
                    image, "\(image)  resources: { cpus: \(cpus) }\n")
                try Matriarch.apply(limited)
                #expect(try Matriarch.plan(limited).status == 0)
            }
            #expect(try Lab.allStarts() == starts)
            try Lab.ssh(node, "pkill -f '[p]g_sleep' || true")
            try Matriarch.apply(manifest)
        }

        @Test("7f: rules of access and tags must restart nobody; unreadable ones are taken back")
        func localSettings() throws {
            let manifest = try ready()
            func with(_ rule: String) throws -> Manifest {
                try manifest.replacing(
                    "\npostgres:\n",
                    """

                    postgres:
                      tags: { clonefrom: true }
                      spiloConfiguration:
                        postgresql:
                          pg_hba:
                            - local all all trust
                            - local replication all trust
                            - \(rule)
                            - host replication standby all scram-sha-256
                            - host all all all scram-sha-256

                    """)
            }
            let (replica, node, _) = try replicaAndLeader()
            let starts = try Lab.allStarts()
            let wrong = try Matriarch.run(
                "apply", try with("host all all nowhere/99 reject").write(), "--yes")
            #expect(wrong.status == 4, "\(wrong.text)")
            #expect(wrong.text.contains("the old rules were restored"), "\(wrong.text)")
            let edited = try with("host all all 192.0.2.7/32 reject")
            try Matriarch.apply(edited)
            #expect(try Matriarch.plan(edited).status == 0)
            #expect(try Lab.allStarts() == starts)
            func expectRule(on member: String) throws {
                let place = try Lab.node(of: member)
                let rules = try Lab.ssh(
                    place,
                    "docker exec -u postgres \(try Lab.container(member, on: place)) psql -XAt -c"
                        + " \"select count(*) from pg_hba_file_rules where address = '192.0.2.7'\"")
                #expect(rules.contains("1"), "\(member)")
            }
            try expectRule(on: replica)
            try expectRule(on: try Lab.leader())
            // What it was given outlasts its next start.
            try Lab.ssh(node, "docker restart \(try Lab.container(replica, on: node))")
            try Lab.until("\(replica) streams again", within: 60) {
                try Lab.isHealthy(members: 3)
            }
            try expectRule(on: replica)
            #expect(try Matriarch.plan(edited).status == 0)
            try Matriarch.apply(manifest)
        }

        @Test("7e: an image that sorts text otherwise must stop the apply before a member gets it")
        func collation() throws {
            let manifest = try ready()
            let (old, new) = (
                "ghcr.io/zalando/\(Images.older)", "ghcr.io/zalando/spilo-17:4.0-other-glibc"
            )
            let nodes = Lab.addresses.keys.filter { $0.hasPrefix("node-") }
            // Only what tells the version is another one.
            for node in nodes {
                try Lab.ssh(
                    node,
                    "docker run --name sorter --entrypoint sh \(old)"
                        + " -c 'echo \"echo ldd 2.99\" > /usr/bin/ldd'"
                        + " && docker commit sorter \(new) > /dev/null; docker rm sorter")
            }
            defer { for node in nodes { _ = try? Lab.ssh(node, "docker rmi \(new)") } }
            let starts = try Lab.allStarts()
            let newer = try manifest.replacing(old, new)
            let apply = try Matriarch.run("apply", try newer.write(), "--yes")
            #expect(apply.status == 4, "\(apply.text)")
            #expect(apply.text.contains("sorts text differently (glibc 2.99"), "\(apply.text)")
            #expect(try Lab.allStarts() == starts)
            try Matriarch.apply(manifest)
        }

        @Test("8: a lagging replica must hold the rolling update up, and the leader still leads")
        func laggingReplica() throws {
            let manifest = try ready()
            let leader = try Lab.leader()
            let replica = try #require(
                try Lab.cluster().keys.filter { $0 != leader }.sorted().first)
            // Patroni resumes a paused replay by itself, so the process that replays is stopped.
            let node = try Lab.node(of: replica)
            func signal(_ name: String) throws {
                try PostgresProcess.startup.send(name, on: node)
            }
            try signal("STOP")
            defer { try? signal("CONT") }
            _ = try Lab.sql("drop table if exists ballast", host: "172.30.0.11")
            _ = try Lab.sql(
                "create table ballast as select repeat('x', 1000) from generate_series(1, 8000)",
                host: "172.30.0.11")
            // It stays as it is itself: recreating it would end its lag.
            let pin = "{ node: \(node), image: \"ghcr.io/zalando/\(Images.older)\" }"
            let newer = try manifest.replacing(Images.older, Images.newer)
                .replacing("replicas: 2\n", "replicas: 2\n  members:\n    \(replica): \(pin)\n")
                .replacing("stepTimeout: 5m", "stepTimeout: 15s")
            let apply = try Matriarch.run("apply", try newer.write(), "--yes")
            #expect(apply.status == 4, "\(apply.text)")
            #expect(apply.text.contains("behind the leader"), "\(apply.text)")
            #expect(try Lab.leader() == leader)
            try signal("CONT")
            // The short limit is for the apply that has to give up.
            try Matriarch.apply(try newer.replacing("stepTimeout: 15s", "stepTimeout: 5m"))
            try Matriarch.apply(manifest)
        }

        @Test("11: the manifest of three servers must come back from the address of one")
        func imported() throws {
            _ = try ready()
            let start = ContinuousClock.now
            let outcome = try run(
                "Tests/Lab/as-user", [Repository.program, "import", "root@172.30.0.11", "--yes"])
            print("measured: import from three servers: \(ContinuousClock.now - start)")
            #expect(outcome.status == 0, "\(outcome.text)")
            #expect(
                outcome.text.contains("3 servers, 3 PostgreSQL members, 3 etcd members"),
                "\(outcome.text)")
        }

        @Test("10: an unknown host key must be refused with its fingerprint, and nothing done")
        func unknownHostKey() throws {
            let manifest = try ready()
            let starts = try Lab.allStarts()
            try Lab.lab("fault", "rekey", "node-2")
            defer { _ = try? Lab.lab("fault", "trust", "node-2") }
            let plan = try Matriarch.plan(manifest)
            #expect(plan.status == 1, "\(plan.text)")
            #expect(plan.text.contains("node-2"))
            let prints = plan.text.ranges(of: "SHA256:").count
            #expect(prints >= 2, "both fingerprints: \(plan.text)")
            let newer = try manifest.replacing(Images.older, Images.newer)
            let apply = try Matriarch.run("apply", try newer.write(), "--yes")
            #expect(apply.status != 0 && apply.text.contains("node-2"), "\(apply.text)")
            try Lab.lab("fault", "trust", "node-2")
            let after = try Lab.allStarts()
            #expect(after == starts, "a container was touched: \(starts) \(after); \(apply.text)")
        }
    }
}
