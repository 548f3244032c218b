@testable import Core
import Testing

@Suite("A cluster's containers")
struct BlueprintTests {
    private func blueprint(
        _ topology: Topology, change: (inout Desired) -> Void = { _ in }
    ) throws -> Blueprint {
        var topology = topology
        change(&topology.desired)
        return try Blueprint(topology: topology, secrets: Fixture.secrets)
    }

    private func environment(
        _ service: ServiceName, on node: NodeName, of blueprint: Blueprint
    ) throws -> [String: String] {
        try #require(blueprint.spec(ContainerAddress(service, on: node))).environment
            .compactMapValues { if case .known(let text) = $0 { text.reveal() } else { nil } }
    }

    @Test("every secret that is missing or empty is named at once, with what needs it")
    func missingSecrets() {
        let error = #expect(throws: BlueprintError.self) {
            try Blueprint(
                topology: Fixture.singleNode,
                secrets: Secrets(["replication": Secret(""), "superuser": Secret("x")]))
        }
        #expect(
            error?.description == """
                secret authenticator has no value; PGRST_DB_URI of rest needs it
                secret authenticator has no value; the database role authenticator needs it
                secret jwt has no value; PGRST_JWT_SECRET of rest needs it
                secret patroni has no value; Patroni's REST API needs it
                secret replication is empty; replication needs a password
                """)
    }

    @Test("what no environment can carry is refused, not cut off")
    func impossibleValues() {
        let error = #expect(throws: BlueprintError.self) {
            try blueprint(Fixture.singleNode) {
                $0.services[0].environment["A"] = "x\0y"
                $0.services[0].environment["B C"] = Template([.secret("jwt")])
            }
        }
        #expect(
            error?.description == """
                "B C" of rest contains a secret, but its name is not valid in an env file; \
                expected letters, digits and _
                A of rest contains a NUL byte, which is not allowed in an environment variable
                """)
    }

    @Test(
        "a name from a server never becomes another line of haproxy.cfg or another path",
        arguments: [
            "a\n  server evil 203.0.113.9:5432", "../../etc/cron.d/x", "a b", "", ".", "..", "-f",
            "a\"b", "a#b", "a\u{2028}b", "a\0b", "é", String(repeating: "a", count: 129),
        ])
    func hostileNames(name: String) {
        var topology = Fixture.threeNodes
        topology.members[0].name = MemberName(name)
        let error = #expect(throws: BlueprintError.self) {
            try Blueprint(topology: topology, secrets: Fixture.secrets)
        }
        #expect(
            error?.description
                == "the name \(JSONValue.quote(name)) cannot be written into files; "
                + "expected letters, digits and . _ -")
    }

    @Test("an advertised address is the service's own on one server, else the node's")
    func advertised() throws {
        let single = Fixture.singleNode
        let own = AdvertisedAddress(of: single.members[1], in: single.desired)
        #expect(
            own.postgresEndpoint == "postgres-2:5432" && own.patroniEndpoint == "postgres-2:8008")
        let three = Fixture.threeNodes
        let other = AdvertisedAddress(of: three.members[1], in: three.desired)
        #expect(
            other.postgresEndpoint == "10.0.0.2:5433" && other.patroniEndpoint == "10.0.0.2:8008")
    }

    @Test("IPv6 addresses are in brackets wherever a port follows")
    func brackets() throws {
        let blueprint = try blueprint(Fixture.threeNodes) {
            $0.nodes[0].privateAddress = nil
            $0.nodes[0].address = "fd00::1"
        }
        let topology = blueprint.topology
        let address = AdvertisedAddress(of: topology.members[0], in: topology.desired)
        #expect(address.postgresEndpoint == "[fd00::1]:5433")
        let environment = try environment("postgres-1", on: "node-1", of: blueprint)
        #expect(environment["ETCD3_HOSTS"] == "'[fd00::1]:2379','10.0.0.2:2379','10.0.0.3:2379'")
        let etcd = try #require(blueprint.spec(ContainerAddress("etcd-1", on: "node-1")))
        #expect(
            etcd.firstStartEnvironment["ETCD_INITIAL_ADVERTISE_PEER_URLS"]
                == "http://[fd00::1]:2380")
        #expect(etcd.ports.map(\.description) == ["[fd00::1]:2379:2379", "[fd00::1]:2380:2380"])
    }

    /// `validate` refuses such a manifest. Docker refuses the container: what only the cluster needs is
    /// never opened to everyone instead.
    @Test("ports bind to a private address in digits, and to nothing wider where it is a name")
    func privateName() throws {
        let blueprint = try blueprint(Fixture.threeNodes) {
            $0.nodes[0].privateAddress = "db-1.internal"
        }
        let spec = try #require(blueprint.spec(ContainerAddress("postgres-1", on: "node-1")))
        #expect(spec.ports.map(\.description) == ["5433:5432", "db-1.internal:8008:8008"])
        let config = try #require(blueprint.file("haproxy/haproxy.cfg", on: "node-2"))
        #expect(config.content.reveal().contains("server postgres-1 db-1.internal:5433 check"))
        #expect(config.content.reveal().contains("resolvers docker init-addr last,libc,none"))
    }

    /// Patroni answers with 200 during a promotion, and clients of the write port got read-only errors.
    @Test("the write port must not lead to a leader that is still in recovery")
    func writers() throws {
        let config = try #require(
            try blueprint(Fixture.threeNodes).file("haproxy/haproxy.cfg", on: "node-2"))
        let rule = try #require(
            config.content.reveal().firstMatch(
                of: #/GET uri /primary\n  http-check expect rstring '(.+)'/#))
        let isPrimary = try Regex(String(rule.1))
        let roles = ["primary", "master", "replica", "promoted", "demoted"]
        #expect(
            roles.filter { #"{"state": "running", "role": "\#($0)"}"#.contains(isPrimary) } == [
                "primary", "master",
            ])
    }

    /// On a quiet database a replica that its leader refused was no byte behind, and gave old rows for hours.
    @Test("readers must leave a replica that does not stream, by what Patroni answers")
    func readers() throws {
        let blueprint = try blueprint(Fixture.threeNodes)
        let config = try #require(blueprint.file("haproxy/haproxy.cfg", on: "node-2"))
        let rule = try #require(
            config.content.reveal().firstMatch(
                of: #/uri /replica.*\n  http-check expect rstring '(.+)'/#))
        let isFed = try Regex(String(rule.1))
        // As Patroni 4.0.7 writes it.
        let answer = #"""
            {"state": "running", "role": "replica", "xlog": {"received_location": 84110712}, \#
            "timeline": 1, "replication_state": "streaming", "patroni": {"version": "4.0.7"}}
            """#
        #expect(answer.contains(isFed))
        #expect(!answer.replacing("streaming", with: "in archive recovery").contains(isFed))
        // An older one does not tell.
        let silent = answer.replacing(#""replication_state": "streaming", "#, with: "")
        #expect(!silent.contains(isFed))
        #expect(silent.replacing("4.0.7", with: "3.0.2").contains(isFed))
    }

    @Test("SPILO_CONFIGURATION is one line, the manifest's words win and lists are replaced whole")
    func spiloConfiguration() throws {
        let blueprint = try blueprint(Fixture.singleNode) {
            $0.postgres.tags = ["clonefrom": .bool(true)]
            $0.postgres.spiloConfiguration = .object([
                "postgresql": .object([
                    "pg_hba": .array([.string("local all all trust")]),
                    "parameters": .object(["shared_buffers": .string("1GB")]),
                ]),
                "restapi": .object(["connect_address": .string("elsewhere:1")]),
            ])
        }
        let environment = try environment("postgres-1", on: "hil-1", of: blueprint)
        #expect(
            environment["SPILO_CONFIGURATION"]
                == #"{"postgresql":{"basebackup":[{"checkpoint":"fast"}],"before_stop":"\#(LogicalConsumers.hook)","connect_address":"#
                + #""postgres-1:5432","create_replica_method":["basebackup"],"parameters":{"shared_buffers":"1GB"},"pg_hba":"#
                + #"["local all all trust"]},"restapi":{"authentication":{"password":"rest-S3","username":"patroni"},"#
                + #""connect_address":"elsewhere:1"},"#
                + #""tags":{"clonefrom":true},"watchdog":\#(Fence.watchdog.canonicalText)}"#)
    }

    /// Spilo's own copy of the leader waits for the archive, and the first apply waited with it.
    @Test("a WAL archive does not decide how a replica is copied, but by the manifest's own words")
    func copiesBesideArchive() throws {
        func method(_ adjust: (inout Desired) -> Void = { _ in }) throws -> JSONValue? {
            let blueprint = try blueprint(Fixture.singleNode) {
                $0.postgres.environment["WALE_S3_PREFIX"] = "s3://backups/crm"
                adjust(&$0)
            }
            let text = try environment("postgres-1", on: "hil-1", of: blueprint)[
                "SPILO_CONFIGURATION"]
            let settings = try JSONText.value(of: try #require(text).utf8)
            return settings["postgresql"]?["create_replica_method"]
        }
        #expect(try method() == .array([.string("basebackup")]))
        let own = JSONValue.array([.string("wal_e"), .string("basebackup")])
        #expect(
            try method {
                $0.postgres.spiloConfiguration = .object([
                    "postgresql": .object(["create_replica_method": own])
                ])
            } == own)
    }

    @Test("what only the cluster needs is open to others by a word in the manifest alone (S13)")
    func exposure() throws {
        func ports(_ blueprint: Blueprint, _ service: ServiceName, on node: NodeName) -> [String] {
            blueprint.spec(ContainerAddress(service, on: node))?.ports.map(\.description) ?? []
        }
        let one = try blueprint(Fixture.singleNode)
        #expect(ports(one, "postgres-1", on: "hil-1") == ["5435:5432", "127.0.0.1:8008:8008"])
        #expect(
            ports(one, "haproxy", on: "hil-1") == ["5000:5000", "5001:5001", "127.0.0.1:7000:7000"])
        let exposed = try blueprint(Fixture.singleNode) {
            $0.postgres.exposesPatroni = true
            $0.haproxy?.exposesStats = true
        }
        #expect(ports(exposed, "postgres-1", on: "hil-1") == ["5435:5432", "8008:8008"])
        #expect(ports(exposed, "haproxy", on: "hil-1") == ["5000:5000", "5001:5001", "7000:7000"])
        let three = try blueprint(Fixture.threeNodes) { $0.nodes[0].privateAddress = nil }
        #expect(
            ports(three, "etcd-1", on: "node-1")
                == ["203.0.113.1:2379:2379", "203.0.113.1:2380:2380"])
    }

    @Test("a difference in SPILO_CONFIGURATION can be read, and its password cannot")
    func shownConfiguration() throws {
        let blueprint = try blueprint(Fixture.threeNodes)
        let spec = try #require(blueprint.spec(ContainerAddress("postgres-1", on: "node-1")))
        let text = try #require(spec.environment["SPILO_CONFIGURATION"])
        #expect(
            text.description
                == #"{"postgresql":{"basebackup":[{"checkpoint":"fast"}],"before_stop":"\#(LogicalConsumers.hook)","#
                + #""connect_address":"10.0.0.1:5433","create_replica_method":["basebackup"]},"restapi":"#
                + #"{"authentication":"(sensitive)","connect_address":"10.0.0.1:8008"},"#
                + #""watchdog":\#(Fence.watchdog.canonicalText)}"#)
        #expect(text.isSensitive)
    }

    /// Spilo takes any text for yes: members let everybody in without TLS whose manifest said false.
    @Test("a variable that is turned off is off for Spilo")
    func switches() throws {
        let blueprint = try blueprint(Fixture.singleNode) {
            $0.postgres.environment = [
                "ALLOW_NOSSL": "false", "PAM_OAUTH2": "No", "SSL_TEST_RELOAD": "true",
                "USE_ADMIN": "0", "USE_OLD_LOCALES": "false",
            ]
        }
        let environment = try environment("postgres-1", on: "hil-1", of: blueprint)
        #expect(environment["ALLOW_NOSSL"] == "" && environment["PAM_OAUTH2"] == "")
        #expect(environment["SSL_TEST_RELOAD"] == "true" && environment["USE_ADMIN"] == "")
        #expect(environment["USE_OLD_LOCALES"] == "false")
        #expect(environment["SPILO_CONFIGURATION"]?.contains("pg_hba") == false)
    }

    @Test("who may connect without TLS is said where strangers reach a server, and there alone")
    func plainConnections() throws {
        func rules(
            _ topology: Topology = Fixture.singleNode, _ adjust: (inout Desired) -> Void = { _ in }
        ) throws -> (members: [String]?, haproxy: Bool) {
            let blueprint = try blueprint(topology, change: adjust)
            let node = try #require(topology.desired.haproxy?.nodes.first)
            let name = try #require(topology.members.first { $0.node == node }).name
            let environment = try environment(name.service, on: node, of: blueprint)
            let settings = try JSONText.value(
                of: try #require(environment["SPILO_CONFIGURATION"]).utf8)
            let file = try #require(blueprint.file("haproxy/haproxy.cfg", on: node))
            return (
                settings["postgresql"]?["pg_hba"]?.array?.compactMap(\.string),
                file.content.reveal().contains("tcp-request content reject")
            )
        }
        let usual = try rules()
        #expect(usual.members?.contains("hostnossl all all 10.0.0.0/8 md5") == true)
        #expect(usual.members?.contains("hostnossl all all 203.0.113.10/32 md5") == true)
        #expect(usual.members?.contains("hostnossl all all all md5") == false && usual.haproxy)
        // One line opens it, and a reload is enough for that.
        let open = try rules { $0.postgres.environment["ALLOW_NOSSL"] = "true" }
        #expect(open.members?.last == "hostnossl all all all md5" && !open.haproxy)
        // People who log in by a token still do.
        let tokens = try rules { $0.postgres.environment["PAM_OAUTH2"] = "https://login.example" }
        #expect(tokens.members?.contains("hostssl all +zalandos all pam") == true)
        let closed = try rules { $0.nodes[0].privateAddress = "127.0.0.1" }
        #expect(closed.members == nil && !closed.haproxy)
        let three = try rules(Fixture.threeNodes)
        #expect(three.members == nil && !three.haproxy)
        let exposed = try rules(Fixture.threeNodes) { $0.haproxy?.exposesClients = true }
        #expect(exposed.members == nil && exposed.haproxy)
    }

    @Test("dynamic configuration is in no container, so that editing it recreates none")
    func dynamicConfiguration() throws {
        let before = try blueprint(Fixture.singleNode)
        let after = try blueprint(Fixture.singleNode) {
            $0.postgres.configuration = .object(["ttl": .int(20)])
            $0.rollout.stepTimeout = .seconds(5)
        }
        #expect(before.files == after.files && before.containers == after.containers)
    }

    @Test("a pinned member differs only in what its pin says")
    func pin() throws {
        var topology = Fixture.singleNode
        topology.desired.postgres.resources.memory = .mebibytes(1024)
        topology.desired.postgres.environment = ["WALG": "a", "ALLOW_NOSSL": ""]
        topology.members[2].pin = PinnedMember(
            name: "postgres-3", node: "hil-1", image: ImageReference("registry/spilo-18@sha256:1"),
            environment: ["WALG": "b", "SCOPE": "other"],
            resources: Resources(sharedMemory: .mebibytes(512)), tags: ["nofailover": .bool(true)])
        let blueprint = try Blueprint(topology: topology, secrets: Fixture.secrets)
        let pinned = try #require(blueprint.spec(ContainerAddress("postgres-3", on: "hil-1")))
        let other = try #require(blueprint.spec(ContainerAddress("postgres-2", on: "hil-1")))
        // It copies the others' data.
        #expect(pinned.environment["PGVERSION"]?.description == "17")
        #expect(pinned.environment["WALG"]?.description == "b")
        #expect(pinned.environment["SCOPE"]?.description == "gardenos-dev-cluster")
        #expect(pinned.resources.memory == .mebibytes(1024))
        #expect(pinned.resources.sharedMemory == .mebibytes(512))
        #expect(
            pinned.environment["SPILO_CONFIGURATION"]?.description.contains("nofailover") == true)
        #expect(other.environment["WALG"]?.description == "a")
        #expect(other.environment["ALLOW_NOSSL"]?.description == "")
        #expect(other.resources.sharedMemory == .mebibytes(256))
        #expect(other.environment["SPILO_CONFIGURATION"]?.description.contains("tags") == false)
    }

    @Test("PGVERSION is declared only where the image's name is Spilo's with a version")
    func spiloVersion() {
        let versions = [
            "ghcr.io/zalando/spilo-17:4.0-p3": 17, "spilo-16": 16, "spilo-17@sha256:0": 17,
            "spilo:4.0": nil, "spilo-17-slim:1": 17, "spilo-:1": nil, "my/postgres-17:1": nil,
        ]
        for (image, version) in versions {
            #expect(Spilo.image(ImageReference(image)).newestVersion == version, "\(image)")
        }
    }

    @Test("a service reaches HAProxy beside it by name, else the first one's address")
    func databaseFacts() throws {
        let facts = Template([
            .database(.host), .literal(" "), .database(.port), .literal(" "),
            .database(.readPort), .literal(" "), .database(.name),
        ])
        let three = try blueprint(Fixture.threeNodes) {
            $0.services[0].nodes = ["node-1", "node-3"]
            $0.services[0].environment = ["FACTS": facts]
        }
        #expect(
            try environment("rest", on: "node-1", of: three)["FACTS"] == "10.0.0.2 5000 5001 crm")
        #expect(
            try environment("rest", on: "node-3", of: three)["FACTS"] == "haproxy 5000 5001 crm")
        let without = try blueprint(Fixture.singleNode) {
            $0.haproxy = nil
            $0.services[0].environment = ["FACTS": facts]
        }
        #expect(
            try environment("rest", on: "hil-1", of: without)["FACTS"]
                == "postgres-1 5432 5432 crm")
        #expect(without.file("haproxy/haproxy.cfg", on: "hil-1") == nil)
    }

    @Test("an etcd member that joins lists the peers as the cluster knows them")
    func joiningEtcd() throws {
        let desired = Fixture.threeNodes.desired
        let member = try #require(desired.etcd.members.first { $0.name == "etcd-3" })
        let firstStart = EtcdFirstStart(desired: desired)
        let peers = [
            EtcdPeer(id: 2, name: "etcd-2", peerURLs: ["http://moved:2380"]),
            EtcdPeer(id: 1, name: "etcd-1", peerURLs: ["http://10.0.0.1:2380"]),
        ]
        let own = EtcdPeer(id: 3, name: "", isLearner: true, peerURLs: ["http://10.0.0.3:2380"])
        let file = firstStart.joining(member, peers: peers + [own])
        #expect(file.path == "env/etcd-3.first-start.env" && file.comparison == .presence)
        #expect(
            file.content.reveal() == """
                # Written by Matriarch. Edit the manifest instead; changes here are overwritten.
                ETCD_INITIAL_ADVERTISE_PEER_URLS="http://10.0.0.3:2380"
                ETCD_INITIAL_CLUSTER="etcd-1=http://10.0.0.1:2380,etcd-2=http://moved:2380,\
                etcd-3=http://10.0.0.3:2380"
                ETCD_INITIAL_CLUSTER_STATE="existing"
                ETCD_INITIAL_CLUSTER_TOKEN="gardenos-dev-cluster"

                """)
        // Planned before `member add` has run, the list does not name it yet.
        #expect(firstStart.joining(member, peers: peers) == file)
    }

    @Test("every container carries the cluster's label")
    func labels() throws {
        let containers = try blueprint(Fixture.threeNodes).containers.values
        #expect(Set(containers.map { $0.labels["matriarch.cluster"] }) == ["gardenos-dev-cluster"])
    }

    @Test("names and passwords that are hostile to SQL and psql stay themselves")
    func hostileSQL() {
        #expect(DatabaseText.identifier(#"a"b"#) == #""a""b""#)
        #expect(DatabaseText.literal("it's") == "'it''s'")
        #expect(DatabaseText.literal(#"a\'b"#) == #" E'a\\''b'"#)
        #expect(
            DatabaseText.address("c\"m' \\ $x :v\né")
                == "postgresql:///c%22m%27%20%5C%20%24x%20%3Av%0A%C3%A9")
    }
}
