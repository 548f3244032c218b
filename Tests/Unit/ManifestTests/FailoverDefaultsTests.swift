@testable import Core
import Testing

@Suite("What omitted keys mean for replication and timing") struct FailoverDefaultsTests {
    private func configuration(
        _ postgres: String = "", replicas: Int = 2, tag: String = "4.1-p2", zone: String = "",
        rollout: String = "{}"
    ) throws -> JSONValue {
        let text = """
            apiVersion: matriarch/v1
            kind: Cluster
            name: shop
            nodes:
              a: { address: 10.0.0.1, \(zone.isEmpty ? "" : "zone: east") }
              b: { address: 10.0.0.2, \(zone.isEmpty ? "" : "zone: \(zone)") }
              c: { address: 10.0.0.3, \(zone.isEmpty ? "" : "zone: \(zone)") }
            secrets: { superuser: { env: A }, replication: { env: B } }
            etcd: { image: "etcd:v3.5.33", members: { etcd-1: { node: a } } }
            postgres: { image: "spilo-17:\(tag)", database: shop, replicas: \(replicas), \(postgres) }
            rollout: \(rollout)
            """
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "m")
        return try #require(decoded.clusters.first, "\(decoded.problems)").postgres.configuration
    }

    private func values(_ configuration: JSONValue?, _ keys: String...) -> String {
        keys.map { configuration?[$0]?.plainText ?? "-" }.joined(separator: " ")
    }

    @Test(
        "the mode is the safest that survives the loss of one member, unless another is named",
        arguments: [
            (0, "", "false false"), (1, "", "quorum false"), (2, "", "quorum true"),
            (2, "synchronous: true", "quorum true"), (2, "synchronous: false", "false false"),
            (2, "synchronous: { mode: on }", "true false"),
            (2, "synchronous: { mode: quorum }", "quorum false"),
            (1, "synchronous: { mode: strict }", "true true"),
            (2, "synchronous: { nodeCount: 2 }", "quorum true"),
            (2, "members: { postgres-3: { node: b, tags: { nosync: true } } }", "quorum false"),
            (1, "members: { postgres-2: { node: b, tags: { nosync: true } } }", "false false"),
            (2, "configuration: { synchronous_mode: true }", "true -"),
            (2, "configuration: { synchronous_mode_strict: false }", "quorum false"),
            (
                2,
                "configuration: { postgresql: { parameters: { synchronous_standby_names: x } } }",
                "false false"
            ),
        ])
    func mode(replicas: Int, keys: String, expected: String) throws {
        let found = try configuration(keys, replicas: replicas)
        #expect(values(found, "synchronous_mode", "synchronous_mode_strict") == expected)
    }

    @Test("where a server has two members, each commit reaches another server")
    func sharedServers() throws {
        func mode(_ found: JSONValue) -> String {
            values(found, "synchronous_mode", "synchronous_mode_strict", "synchronous_node_count")
        }
        #expect(try mode(configuration(replicas: 3)) == "quorum true 2")
        #expect(try mode(configuration("nodes: [a, b]")) == "quorum false 2")
        #expect(try mode(configuration("nodes: [a]")) == "quorum true -")
    }

    @Test("Patroni 3 gets a mode that it knows")
    func olderPatroni() throws {
        let found = try configuration(tag: "3.3-p2")
        #expect(values(found, "synchronous_mode", "synchronous_mode_strict") == "true true")
    }

    @Test("timing is fast within one site, and limits crash recovery only where no commit is lost")
    func timing() throws {
        func times(_ found: JSONValue) -> String {
            values(found, "ttl", "loop_wait", "retry_timeout", "primary_start_timeout")
        }
        #expect(try times(configuration()) == "20 2 6 10")
        #expect(try times(configuration("synchronous: false")) == "20 2 6 -")
        let local = "configuration: { postgresql: { parameters: { synchronous_commit: local } } }"
        #expect(try times(configuration(local)) == "20 2 6 -")
        let role = "roles: { batch: { settings: { synchronous_commit: local } } }"
        #expect(try times(configuration(role)) == "20 2 6 10")
        #expect(try times(configuration(zone: "west")) == "30 10 10 -")
        #expect(
            try times(configuration(zone: "west", rollout: "{ failover: fast }")) == "20 2 6 10")
        #expect(try times(configuration("configuration: { retry_timeout: 9 }")) == "- - 9 -")
    }

    @Test("a declared parameter replaces the default in any spelling, and null removes it")
    func parameters() throws {
        let declared = "{ TCP_Keepalives_Idle: 60, tcp_keepalives_count: null }"
        let found = try configuration("configuration: { postgresql: { parameters: \(declared) } }")
        #expect(
            found["postgresql"]?["parameters"]?.canonicalText
                == #"{"TCP_Keepalives_Idle":60,"tcp_keepalives_count":null,"tcp_keepalives_interval":3,"wal_retrieve_retry_interval":"1s","wal_sender_timeout":"20s"}"#
        )
    }
}
