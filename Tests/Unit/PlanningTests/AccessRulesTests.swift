@testable import Core
import Testing

/// Rules for the servers' network alone: `status` said healthy, and a third of the clients was refused.
@Suite("Rules of access are tried with the addresses that are known")
struct AccessRulesTests {
    private static let ordinary = [
        "local all all trust", "local replication standby trust",
        "host replication standby 10.0.0.0/24 scram-sha-256",
        "host all all 10.0.0.0/24 scram-sha-256",
    ]

    private func world(_ rules: [String], replicas: Int = 2) throws -> World {
        var world = try converged(replicas: replicas) {
            $0.postgres.spiloConfiguration = .object([
                "postgresql": .object(["pg_hba": .strings(rules)])
            ])
            if replicas > 2 {
                $0.postgres.members.append(
                    PinnedMember(
                        name: "postgres-4", node: "node-1",
                        ports: MemberPorts(postgres: 5433, patroni: 8009)))
            }
        }
        for number in 1...3 {
            world.change(
                container: ServiceName("postgres-\(number)"), on: NodeName("node-\(number)")
            ) { $0.address = "10.212.129.\(number + 4)" }
        }
        return world
    }

    @Test("HAProxy on the leader's own server comes from docker's network")
    func proxies() throws {
        let words = Note.advice(
            .hbaBlocksHaproxy,
            "pg_hba has no rule for Docker's network on node-1, which includes"
                + " 10.212.129.5. PostgreSQL refuses connections that come through the"
                + " HAProxy on the leader's own server. Add a rule such as: host"
                + " all all samenet scram-sha-256")
        #expect(try world(Self.ordinary).plan().notes == [words])
        for rule in [
            "host all all samenet md5", "host all all 10.212.129.1/32 md5", "host all app all md5",
            "host all all 10.212.0.0 255.255.0.0 md5",
        ] {
            #expect(try world(Self.ordinary + [rule]).plan().notes == [], "\(rule)")
        }
        #expect(
            try world(["host all all 10.212.0.0/16 reject"] + Self.ordinary).plan().notes == [words]
        )
    }

    @Test("two members on one server replicate from each other through docker's network")
    func replicas() throws {
        #expect(
            try world(Self.ordinary, replicas: 3).plan().blockers == [
                Blocker(
                    object: "postgres-1, postgres-4",
                    seen:
                        "pg_hba has no rule for Docker's network on node-1, which includes"
                        + " 10.212.129.5",
                    expected:
                        "a rule that lets members on the same server replicate from each other",
                    remedy: "Add the rule: host replication standby samenet scram-sha-256",
                    code: .hbaBlocksReplication)
            ])
        let rules = Self.ordinary + ["host replication,all all samenet scram-sha-256"]
        #expect(try world(rules, replicas: 3).plan().blockers == [])
    }

    @Test(
        "the first rule that fits decides, as in Postgres",
        arguments: [
            ("host all all 10.0.0.0/24 md5", true),
            ("host all all 10.0.0.11 255.255.255.255 md5", true),
            ("host all all 10.0.0.12/32 md5", false), ("host all all 0.0.0.0/0 reject", false),
            ("host replication all all md5", false), ("host all all fd00::/8 md5", false),
            ("host all all db.example md5", true), ("include others.conf", true),
            ("host all all samenet md5", false), ("local all all trust", false),
            ("host all", false), ("host all all 10.0.0.0/-1 md5", false),
        ])
    func first(rule: String, lets: Bool) {
        #expect(AccessRules([rule]).letIn(nil, to: nil, from: .server("10.0.0.11")) == lets)
    }

    /// As Spilo's own list has it. It was taken for a rule that locks out everybody.
    @Test("a rule against connections without TLS refuses nobody who has it")
    func withoutTLS() {
        let rules = AccessRules(["hostnossl all all all reject", "hostssl all all all md5"])
        #expect(rules.letIn(nil, to: nil, from: .server("10.0.0.11")))
    }
}
