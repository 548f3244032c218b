import LibYAML
import TestCluster
import Testing

@testable import Core

@Suite("Connection strings and the DNS name")
struct ClientConnectionTests {
    private func cluster(_ adjust: (inout Desired) -> Void = { _ in }) -> Desired {
        var desired = World.three().desired
        desired.postgres.database = "shop"
        desired.postgres.catalog.databases = ["shop": .init(owner: "app")]
        desired.postgres.catalog.roles = [
            "app": .init(password: "app"), "bi": .init(password: "bi"),
        ]
        desired.components.add(
            Pooler(image: ImageReference("pgbouncer"), nodes: ["node-1", "node-2"]))
        desired.components.add(TLS(View(nil, at: .start)))
        adjust(&desired)
        return desired
    }

    @Test("each form escapes the password and the path as its driver expects")
    func forms() throws {
        var connection = try ClientConnection(to: cluster())
        (connection.password, connection.caFile) = (Secret("a b'@&"), "/my ca.crt")
        let (hosts, tls) = (
            "10.0.0.11:6432,10.0.0.12:6432", "sslmode=verify-full&sslrootcert=/my%20ca.crt"
        )
        let uri = "postgresql://app:a%20b%27%40%26@\(hosts)/shop?"
        #expect(connection.text(.uri) == uri + "connect_timeout=10&\(tls)")
        #expect(connection.text(.asyncpg) == uri + tls)
        #expect(
            connection.text(.jdbc)
                == "jdbc:postgresql://\(hosts)/shop?user=app&password=a%20b%27%40%26&connectTimeout=10&\(tls)"
        )
        #expect(
            connection.text(.libpq)
                == #"host=10.0.0.11,10.0.0.12 port=6432 dbname=shop user=app password='a b\'@&' "#
                + "connect_timeout=10 sslmode=verify-full sslrootcert='/my ca.crt'")
        let variables = try SecretsFile(Array(connection.text(.env).utf8)).values
        #expect(variables["PGPASSWORD"] == connection.password)
        #expect(variables["DATABASE_URL"] == Secret(connection.text(.uri)))
    }

    @Test("the superuser goes through HAProxy, because the pooler refuses it")
    func routes() throws {
        let admin = try ClientConnection(to: cluster(), role: "postgres", isForReplicas: true)
        #expect(admin.route == .haproxy && admin.port == 5001 && admin.hosts.count == 3)
        #expect(throws: UnknownName(text: "the pooler refuses superusers; use --via haproxy")) {
            try ClientConnection(to: cluster(), role: "postgres", route: .pooler)
        }
        #expect(
            throws: UnknownName(text: "several roles can log in (app, bi); choose one with --role")
        ) {
            try ClientConnection(to: cluster { $0.postgres.catalog.databases = [:] })
        }
    }

    @Test("the DNS name replaces the host list only where all of its servers run the component")
    func dnsName() throws {
        var desired = cluster { $0.dnsName = "db.shop.example" }
        #expect(
            desired.dnsRecords
                == "db.shop.example. 60 IN A 10.0.0.11\ndb.shop.example. 60 IN A 10.0.0.12")
        #expect(try ClientConnection(to: desired, route: .haproxy).hosts == ["db.shop.example"])
        #expect(
            try ClientConnection(to: desired).text(.jdbc).contains(
                "//10.0.0.11:6432,10.0.0.12:6432/"))
        let topology = Topology(placing: desired, asSeenIn: Observed(empty: desired.nodes))
        #expect(topology.certificateNames(on: "node-1").contains("db.shop.example"))
        desired = cluster {
            $0.dnsName = "db.shop.example"
            $0.components = Components(HAProxy(image: ImageReference("haproxy"), nodes: ["node-3"]))
            $0.components.add(Pooler(image: ImageReference("pgbouncer"), nodes: ["node-1"]))
        }
        #expect(try ClientConnection(to: desired, route: .haproxy).hosts == ["10.0.0.13"])
    }

    @Test("verify reports missing and outdated records")
    func records() {
        func check(_ resolved: [String]) -> String {
            let promise = cluster().dnsCheck(
                Trial(code: .checkDNSName, name: ""), resolved: resolved, on: "node-1")
            return "\(promise.verdict.rawValue): \(promise.measured)"
        }
        #expect(
            check(["10.0.0.12", "10.0.0.11", "10.0.0.11"])
                == "ok: 10.0.0.11, 10.0.0.12 (resolved on node-1)")
        #expect(
            check(["10.0.0.11", "10.0.0.13"])
                == "no: no record for 10.0.0.12; 10.0.0.13 should not be listed (resolved on node-1)"
        )
        #expect(check([]) == "no: no record for 10.0.0.11, 10.0.0.12 (resolved on node-1)")
    }
}
