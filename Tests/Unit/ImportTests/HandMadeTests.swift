import TestCluster
import Testing

@testable import Core

/// Clusters as people make them, which no manifest describes yet.
@Suite struct HandMadeTests {
    /// Its tags made each plan recreate all members: theirs are in YAML, beside settings of their own.
    @Test("settings that a person gave to Spilo must be kept, and recreate nothing")
    func localSettings() throws {
        var people = try People()
        for member in ["postgres-1", "postgres-2", "postgres-3"] as [ServiceName] {
            people.change(container: member) {
                $0.environment["SPILO_CONFIGURATION"] = ObservedText(
                    """
                    tags: { nofailover: \(member == "postgres-3" ? "yes" : "no"), clonefrom: true }
                    bootstrap: { dcs: { ttl: 20 } }
                    restapi: { authentication: { username: boss, password: p4tr0ni-of-people } }
                    postgresql:
                      connect_address: 10.0.0.1:5432
                      parameters: { shared_buffers: 2GB }
                      pg_hba:
                        - local all all trust
                        - local replication standby trust
                        - hostssl replication standby all md5
                        - host all all all md5
                    """)
            }
        }
        let manifest = try people.imported()
        #expect(try people.disturbed(by: manifest) == [])
        #expect(manifest.text.contains("  tags:\n    clonefrom: true\n"), "\(manifest.text)")
        #expect(manifest.text.contains("nofailover: true"))
        #expect(manifest.text.contains("shared_buffers: 2GB"))
        #expect(!manifest.text.contains("bootstrap"))
        // Without its login, whoever reaches a new member could take the cluster over.
        #expect(manifest.text.contains("username: boss"))
        #expect(manifest.secrets["patroni"]?.reveal() == "p4tr0ni-of-people")
        #expect(!manifest.text.contains("p4tr0ni"))
        #expect(
            manifest.notes.contains { $0.contains("Set PATRONI_PASSWORD to its value manually") })
    }

    /// The block that it was told to add could not have the usual ports.
    @Test("who has a PgBouncer must be told which ports another one can have")
    func poolerOfTheirOwn() throws {
        var people = try People()
        var pool = container("pgbouncer", "edoburu/pgbouncer:v1.24.1-p1")
        pool.ports = [PortMapping(host: 6432, container: 5432)]
        people.add(pool)
        let manifest = try people.imported()
        #expect(try people.disturbed(by: manifest) == [])
        #expect(
            manifest.notes.contains {
                $0.hasPrefix("pgbouncer is your own PgBouncer")
                    && $0.contains(
                        "add a pooler section with ports: { write: 6434, read: 6435 } to")
            }, "\(manifest.notes)")
    }

    @Test("one compose file for all servers must give each member the name that Patroni knows")
    func oneServiceName() throws {
        var people = try People()
        for number in 1...3 {
            people.change(container: ServiceName("postgres-\(number)")) { $0.service = "postgres" }
        }
        var known = people.desired
        known.postgres.members = (1...3).map {
            PinnedMember(name: MemberName("postgres-\($0)"), node: NodeName("db-\($0)"))
        }
        let manifest = ImportedManifest(of: known, people.observed, databases: [])
        #expect(manifest.problems == [])
        for number in 1...3 {
            #expect(
                manifest.text.contains(
                    "postgres-\(number): { node: db-\(number), service: postgres"),
                "\(manifest.text)")
        }
        #expect(manifest.text.contains("database: postgres\n"))
    }

    @Test("what no manifest can say must stand in its comments, and be told")
    func unsaid() throws {
        var people = try People()
        people.change(container: "postgres-1") {
            $0.extras = ContainerExtras(unsaid: ["container_name: pg", "privileged: true"])
            $0.networks = ["proxy", "shop_default"]
        }
        var web = container("web", "registry.example/web:1.4")
        web.networks = ["host"]
        web.environment = [
            "COLOR": ObservedText("blue"), "API_TOKEN": ObservedText("t0ken-of-web"),
        ]
        people.add(web)
        var files = container("files", "registry.example/files:2")
        files.mounts = [VolumeMount(source: .volume("nas"), target: "/data")]
        files.foreignVolumes = ["nas"]
        people.add(files)
        let manifest = try people.imported()
        #expect(try people.disturbed(by: manifest) == [])
        let told = manifest.notes.joined(separator: "\n")
        for words in [
            "containers have custom names (container_name: pg). New containers are named shop-",
            "postgres-1 on db-1 has privileged: true, networks: [proxy]",
            "services.web is omitted: it uses host networking",
            "services.files is omitted: its volume nas does not belong to the compose project",
        ] {
            #expect(told.contains(words), "\(told)")
        }
        #expect(manifest.text.contains("# web:\n"), "\(manifest.text)")
        // For whoever declares it one day.
        #expect(manifest.text.contains("COLOR: blue") && !manifest.text.contains("t0ken"))
    }

    /// All of them stood above the file, far from what they explain.
    @Test("a comment must stand above the choice that it explains, and only there")
    func comments() throws {
        var people = try People()
        people.change(container: "postgres-1") {
            $0.extras = ContainerExtras(unsaid: ["privileged: true"])
        }
        people.change(container: "etcd-3") { $0.image = ImageReference("etcd:older") }
        let manifest = ImportedManifest(
            of: try people.known(), people.observed, databases: ["shop", "other"])
        let lines = manifest.text.split(separator: "\n").map(String.init)
        for (comment, key) in [
            (
                "the manifest has one image for all etcd members, but etcd-3 runs etcd:older",
                "  image:"
            ),
            (
                "postgres.database was set to the largest of the databases shop, other",
                "  database: shop"
            ),
            ("postgres-1 on db-1 has privileged: true", "    postgres-1:"),
        ] {
            let places = lines.indices.filter { lines[$0].contains("# \(comment)") }
            #expect(places.count == 1, "\(manifest.text)")
            let next = lines[(places.first ?? 0)...].first { !$0.contains("#") }
            #expect(next?.hasPrefix(key) == true, "\(manifest.text)")
        }
    }

    @Test("a cluster on a network of somebody's must stay there, and what is on another one, too")
    func network() throws {
        var people = try People()
        for node in people.desired.nodes {
            people.change(node.name) { shown in
                for index in shown.containers.indices {
                    shown.containers[index].networks = ["shop_back"]
                }
            }
        }
        var web = container("web", "registry.example/web:1.4")
        web.networks = ["front"]
        people.add(web)
        people.desired.project.givenNetwork = "shop_back"
        let manifest = try people.imported()
        #expect(manifest.text.contains("network: shop_back }"), "\(manifest.text)")
        #expect(
            manifest.notes.contains {
                $0.hasPrefix("services.web is omitted: it has networks: [front]")
            }, "\(manifest.notes)")
        #expect(try people.disturbed(by: manifest) == [])
    }

    @Test("a member that led once and is gone must be missed, and no number of docker's")
    func formerLeader() throws {
        var people = try People()
        people.observed.history = .known(
            ["postgres-1", "542107b321ff", "postgres-9"].enumerated().map {
                LeaderTerm(timeline: $0.offset + 2, leader: MemberName($0.element))
            })
        let notes = try people.imported().notes
        #expect(
            notes.contains {
                $0.hasPrefix("Patroni's history lists postgres-9 as a former leader, but")
            },
            "\(notes)")
    }

    @Test("a service's secrets must be named and never written, and the command must read them")
    func secrets() throws {
        var people = try People()
        var app = container("app", "registry.example/app:7")
        let superuser = try #require(people.secrets["superuser"]).reveal()
        app.environment = [
            "API_TOKEN": ObservedText("t0ken-of-somebody"),
            "DATABASE_URL": ObservedText("postgres://app:p%40ss-w0rd@haproxy:5000/shop"),
            "ADMIN_PASSWORD": ObservedText(superuser), "PRICE_FORMAT": ObservedText("${AMOUNT} $5"),
            "WORKERS": ObservedText("4"),
        ]
        app.ports = [PortMapping(hostAddress: "127.0.0.1", host: 8080, container: 80)]
        people.add(app)
        let manifest = try people.imported()
        #expect(try people.disturbed(by: manifest) == [])
        let all = manifest.text + manifest.notes.joined() + manifest.exports.joined()
        for secret in ["t0ken", "p%40ss", "p@ss", superuser] { #expect(!all.contains(secret)) }
        #expect(manifest.text.contains("ADMIN_PASSWORD: { secret: superuser }"), "\(manifest.text)")
        #expect(
            manifest.text.contains(
                #"DATABASE_URL: "postgres://app:${secret.app-password.encoded}@haproxy:5000/shop""#)
        )
        #expect(manifest.text.contains(#"PRICE_FORMAT: "$${AMOUNT} $5""#))
        #expect(
            manifest.exports.contains {
                $0.hasPrefix("export API_TOKEN=\"$(ssh -n 10.0.0.1 \"docker inspect -f ")
            }, "\(manifest.exports)")
    }

    @Test("what a server says must never act in the shell of who pastes the commands")
    func hostileServer() throws {
        var people = try People()
        var app = container("app", "registry.example/app:7")
        app.id = "a;touch x"
        app.environment = [
            "API_TOKEN": ObservedText("t0ken-of-somebody"),
            "A$(touch x)_PASSWORD": ObservedText("p4ssword-of-somebody"),
        ]
        people.add(app)
        let manifest = try people.imported()
        #expect(!manifest.exports.joined().contains("touch"), "\(manifest.exports)")
        #expect(manifest.exports.contains { $0.hasPrefix("export SUPERUSER_PASSWORD=") })
    }

    @Test("a health check without times of its own must not recreate what has started")
    func health() throws {
        var people = try People()
        var app = container("app", "registry.example/app:7")
        app.healthCheck = ObservedHealthCheck(test: ["CMD-SHELL", "curl -f localhost"])
        people.add(app)
        let manifest = try people.imported()
        #expect(manifest.text.contains("interval: 30s"), "\(manifest.text)")
        #expect(try people.disturbed(by: manifest) == [])
    }

    @Test("a member that publishes Postgres alone must keep that port")
    func onePort() throws {
        var people = try People()
        people.change(container: "postgres-2") {
            $0.ports = [PortMapping(host: 5432, container: 5432)]
        }
        let manifest = try people.imported()
        #expect(
            manifest.text.contains(
                "postgres-2: { node: db-2, ports: { postgres: 5432, patroni: 8008 } }"),
            "\(manifest.text)")
        #expect(manifest.notes.contains { $0.contains("postgres-2 on db-2 does not publish its") })
    }

    @Test("what a manifest refuses must become a comment with the reason, and the rest must count")
    func refused() throws {
        var people = try People()
        for member in ["postgres-1", "postgres-2", "postgres-3"] as [ServiceName] {
            people.change(container: member) {
                $0.environment["PGUSER_ADMIN"] = ObservedText("boss")
                $0.environment["TZ"] = ObservedText("UTC")
            }
        }
        let manifest = try people.imported()
        #expect(manifest.problems == [])
        #expect(manifest.text.contains("    # PGUSER_ADMIN: boss\n"), "\(manifest.text)")
        #expect(manifest.text.contains("    TZ: UTC\n"))
        #expect(try people.disturbed(by: manifest) == [])
    }

    @Test("a person's haproxy.cfg must tell which port leads where")
    func proxyPorts() {
        var seen = ProxyPorts(
            """
            global
                maxconn 500
            listen stats
                bind *:7000
                stats enable
            frontend app   # the way in
                bind 10.0.0.1:5432
                default_backend leader
            backend leader
                option httpchk OPTIONS /primary
            listen replicas
                bind :5433
                option httpchk GET /replica?lag=1048576
            frontend web
                bind *:80
                default_backend nginx
            """)
        #expect([seen.write, seen.read, seen.stats] == [5432, 5433, 7000])
        #expect(seen.maxConnections == 500)
        #expect(seen.maxLag == 1_048_576)
        #expect(seen.others == ["web"])
        seen = ProxyPorts("")
        #expect(seen.write == nil && seen.others.isEmpty)
    }
}
