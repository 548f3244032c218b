import TestCluster
import Testing

@testable import Core

/// An import must never mislead anybody into harming what runs.
@Suite struct HarmTests {
    /// A wrong value was read back, and the next plan gave it to the services.
    @Test("each command must read the whole secret, without escapes, into a variable of its own")
    func commands() throws {
        var people = try People()
        var app = container("app", "registry.example/app:7")
        app.environment = [
            "SENTRY_DSN": ObservedText("f1rst-of-two"),
            "SENTRY_DSN_SECRET": ObservedText("sec0nd-of-two"),
            "DATABASE_URL": ObservedText("postgres://app:p%40ss-w0rd@db:5432/shop"),
            "DB_PW": ObservedText("hidden"), "PASSWORD": ObservedText("1234"),
            "REDIS_AUTH": ObservedText("hidden-too"),
            "ERLANG_COOKIE": ObservedText("hidden-cookie"),
            "STORE": ObservedText("AccountName=a;AccountKey=hidden-key"),
            "SLACK": ObservedText("https://hooks.example/T0/hidden"),
            "ALERTS": ObservedText("https://bots.example/send/4fhidden81d0b7aa0c9c2/now"),
            "SITE": ObservedText("https://shop.example/start?from=mail"),
            "TLS_KEY": ObservedText("-----BEGIN\nhidden\n"),
        ]
        people.add(app)
        let manifest = try people.imported()
        #expect(try people.disturbed(by: manifest) == [])
        let names = manifest.exports.map { $0.prefix { $0 != "=" } }
        #expect(Set(names).count == names.count, "\(names)")
        #expect(
            manifest.exports.contains(
                #"export SENTRY_DSN_SECRET="$(ssh -n 10.0.0.1 "docker inspect -f '{{range .Config.Env}}"#
                    + #"{{if eq (index (split . \"=\") 0) \"SENTRY_DSN\"}}{{slice . 11}}{{end}}{{end}}'"#
                    + #" 0123456789ab")""#), "\(manifest.exports)")
        #expect(
            manifest.exports.contains {
                $0.hasPrefix("export APP_PASSWORD=")
                    && $0.hasSuffix("perl -pe 's/%(..)/chr hex $1/ge')\"")
            }, "\(manifest.exports)")
        for secret in ["hidden", "1234\n"] { #expect(!manifest.text.contains(secret)) }
        #expect(manifest.text.contains("https://shop.example/start?from=mail"))
        // The shell takes away the last line's end.
        #expect(
            manifest.exports.contains {
                $0.hasPrefix("export TLS_KEY=") && $0.hasSuffix(")\"$'\\n'")
            }, "\(manifest.exports)")
    }

    @Test("a password that no container shows must be asked for")
    func missing() throws {
        var people = try People()
        for member in ["postgres-1", "postgres-2", "postgres-3"] as [ServiceName] {
            people.change(container: member) { $0.environment["PGPASSWORD_STANDBY"] = nil }
        }
        let notes = try people.imported().notes
        #expect(
            notes.contains(
                "the replication password (PGPASSWORD_STANDBY) was not found in any container. If it"
                    + " was never set, it is Spilo's publicly known default, so change it first."
                    + " Then set REPLICATION_PASSWORD to the password manually"), "\(notes)")
    }

    /// The database got Supabase's roles and grants.
    @Test("PostgREST and Kong alone must not pass for Supabase")
    func noSupabase() throws {
        var people = try People()
        people.add(container("rest", "postgrest/postgrest:v12.2.0"))
        people.add(container("gateway", "kong:3.9"))
        let manifest = try people.imported()
        #expect(!manifest.text.contains("supabase:"), "\(manifest.text)")
        #expect(try people.disturbed(by: manifest) == [])
        let known = try people.known()
        for (databases, chosen) in [
            (["postgres", "_supabase"], "postgres"), (["shop", "postgres"], "shop"),
        ] {
            let manifest = ImportedManifest(of: known, people.observed, databases: databases)
            #expect(manifest.text.contains("database: \(chosen)\n"))
        }
    }

    /// All servers got the first one's port.
    @Test("a service that differs on each server, or does not run, must stay as it is")
    func different() throws {
        var people = try People()
        for number in 1...2 {
            people.change(NodeName("db-\(number)")) { shown in
                var pool = container("pool", "registry.example/pgbouncer:1")
                pool.ports = [
                    PortMapping(hostAddress: "10.0.0.\(number)", host: 6432, container: 6432)
                ]
                shown.containers.append(pool)
            }
        }
        var old = container("old", "registry.example/app:1")
        (old.state, old.exitCode) = (.exited, 137)
        people.add(old)
        // An apply would have restarted it each time.
        var ill = container("ill", "registry.example/app:1")
        ill.health = .unhealthy
        people.add(ill)
        // A new image would have left one.
        for number in 1...3 {
            var worker = container("worker", "registry.example/app:1")
            worker.id = "0123456789abcde\(number)"
            people.add(worker)
        }
        let manifest = try people.imported()
        let told = manifest.notes.joined(separator: "\n")
        #expect(
            told.contains("services.pool is omitted: its configuration differs between servers"),
            "\(told)")
        #expect(told.contains("old is not running, so it is omitted"), "\(told)")
        #expect(told.contains("ill is failing its health check, so it is omitted"), "\(told)")
        #expect(told.contains("services.worker is omitted: it runs 3 times on db-1"), "\(told)")
        #expect(!manifest.text.contains("\n  old:"))
        #expect(try people.disturbed(by: manifest) == [])
    }

    /// It was made anew without its other ways in.
    @Test("an HAProxy that does more than a manifest can say must stay as it is")
    func proxyStays() throws {
        let plain = """
            listen write
                bind *:5000
                option httpchk
                server db-1 10.0.0.1:5432 check port 8008

            """
        for (more, isTaken) in [
            ("", true), ("frontend web\n  bind *:80\n", false),
            ("frontend a\n  bind *:5433\n  tcp-request connection reject\n", false),
            ("listen stats\n  bind *:7000\n  stats enable\n  stats uri /\n", true),
            ("listen stats\n  bind *:7000\n  stats enable\n  stats auth a:b\n", false),
            ("listen read\n  bind *:5001\n  option httpchk /replica\n  stick on src\n", false),
        ] {
            var people = try People()
            people.change("db-1") { shown in
                shown.files["haproxy.cfg"] = ObservedFile(plain + more, mode: 0o644)
            }
            let manifest = try people.imported()
            #expect(manifest.text.contains("\nhaproxy:\n") == isTaken, "\(manifest.text)")
            let isTold = manifest.notes.contains {
                $0.hasPrefix("haproxy has settings that a manifest cannot express")
            }
            #expect(isTold != isTaken, "\(manifest.notes)")
        }
    }

    @Test("a member that is down must be missed where HAProxy still looks for it")
    func unseen() throws {
        var people = try People()
        people.change("db-1") { shown in
            let text = """
                listen write
                    bind *:5000
                    option httpchk OPTIONS /primary
                    server db-1 10.0.0.1:5432 check port 8008
                    server db-4 10.0.0.4:5432 check port 8008
                """
            shown.files["haproxy.cfg"] = ObservedFile(text, mode: 0o644)
        }
        let notes = try people.imported().notes
        #expect(
            notes.contains { $0.hasPrefix("haproxy also lists members at 10.0.0.4,") }, "\(notes)"
        )
    }

    @Test("a job with a member's settings must be a service, and never a member")
    func job() throws {
        var people = try People()
        let member = try #require(
            people.observed.nodes["db-1"]?.value?.containers.first { $0.service == "postgres-1" })
        var job = member
        (job.id, job.service, job.ports) = ("0123456789abcdef", "backup", [])
        job.command = ["/bin/sh", "-c", "sleep 1d"]
        let known = try people.known()
        people.add(job)
        let manifest = ImportedManifest(of: known, people.observed, databases: ["shop"])
        #expect(manifest.problems == [])
        #expect(manifest.text.contains("\nservices:\n"), "\(manifest.text)")
        #expect(manifest.text.contains("\n  backup:\n"), "\(manifest.text)")
        #expect(try people.disturbed(by: manifest) == [])
    }

    @Test("an HAProxy must keep its ports, and one on a network of others must stay as it is")
    func proxyPlace() throws {
        func imported(_ networks: [String]) throws -> ImportedManifest {
            var people = try People()
            people.change("db-1") { shown in
                let text = """
                    listen write
                        bind *:6000
                        option httpchk OPTIONS /primary
                        server db-1 10.0.0.1:5432 check port 8008
                    """
                shown.files["haproxy.cfg"] = ObservedFile(text, mode: 0o644)
            }
            people.change(container: "haproxy") { $0.networks = networks }
            return try people.imported()
        }
        let taken = try imported(["shop_default"])
        #expect(
            taken.text.contains("  ports: { write: 6000, read: 5001, stats: 7000 }"),
            "\(taken.text)")
        #expect(
            taken.notes.contains { $0.hasPrefix("haproxy has no port for replicas and statistics") }
        )
        let left = try imported(["front", "shop_default"])
        #expect(!left.text.contains("\nhaproxy:\n"))
        #expect(
            left.notes.contains {
                $0.hasPrefix("haproxy has networks: [front], which a manifest cannot")
            })
    }

    /// Others in the project went on looking for it at the port that it had inside.
    @Test("an HAProxy behind another port must stay as it is")
    func proxyPort() throws {
        var people = try People()
        people.change("db-1") { shown in
            let text = """
                listen write
                    bind *:5000
                    option httpchk OPTIONS /primary
                    server db-1 10.0.0.1:5432 check port 8008
                """
            shown.files["haproxy.cfg"] = ObservedFile(text, mode: 0o644)
        }
        people.change(container: "haproxy") {
            $0.ports = [PortMapping(host: 5432, container: 5000)]
        }
        let notes = try people.imported().notes
        #expect(
            notes.contains {
                $0.hasPrefix("haproxy publishes a container port on a different host port")
            },
            "\(notes)")
    }

    /// Weeks later its next container could not stream.
    @Test("a cluster whose members replicate by different users must not be taken over")
    func otherUser() throws {
        var people = try People()
        people.change(container: "postgres-2") {
            $0.environment["PGUSER_STANDBY"] = ObservedText("replicator")
        }
        #expect(
            try people.imported().problems == [
                "postgres-2 on db-2 has PGUSER_STANDBY replicator. \(IdentityStage.knownUsers)"
            ])
        let plan = try Planner.propose(
            desired: people.desired, secrets: people.secrets, observed: people.observed
        ).plan
        #expect(
            plan.blockers.contains {
                $0.object == "postgres-2"
                    && $0.seen == "this member runs with PGUSER_STANDBY replicator"
            }, "\(plan.blockers)")
    }

    /// S14: lines to paste stand below the notes, and a terminal wraps these.
    @Test("what a server says in a note must never look like a command to paste")
    func commandInNote() throws {
        var people = try People()
        people.change(container: "postgres-1") {
            $0.extras = ContainerExtras(unsaid: ["user: a export SUPERUSER_PASSWORD=$(touch x)"])
        }
        let manifest = try people.imported()
        #expect(manifest.notes.contains { $0.contains("touch x") })
        #expect(!manifest.notes.joined().contains("export "))
        let lines = manifest.text.split(separator: "\n").filter { $0.contains("export ") }
        #expect(!lines.joined().contains("touch"), "\(manifest.text)")
    }
}
