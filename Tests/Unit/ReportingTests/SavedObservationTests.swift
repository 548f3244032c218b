@testable import Core
import FoundationEssentials
import Testing

@Suite("Files of observations")
struct SavedObservationTests {
    private let observed = Observed(
        nodes: [
            "hil-1": .known(
                ObservedNode(
                    containers: [
                        ObservedContainer(
                            id: "c1", service: "postgres-1", image: Scenario.image, imageID: "i1",
                            environment: ["PGPASSWORD_OTHER": ObservedText("hunter2")])
                    ],
                    files: [
                        "env/postgres-1.env": ObservedFile("PGPASSWORD_OTHER=hunter2", mode: 0o600)
                    ])),
            "hil-2": .unreachable("connection refused"),
        ],
        members: ["postgres-1": .known(PatroniMember(role: .leader, state: .running))])

    /// With everything that Postgres may say.
    private static let busy: PostgresActivity = {
        let open = PostgresActivity.OpenTransaction(
            seconds: 700, user: "etl", application: "nightly", pid: 7)
        let slot = PostgresActivity.IdleSlot(
            name: "cdc", held: .mebibytes(1024), growth: .kibibytes(1))
        return PostgresActivity(
            isKnown: true, connections: .init(open: 9, allowed: 97), transaction: open,
            oldest: open, blocker: open,
            prepared: .init(seconds: 900, name: "t1", database: "crm"), waiting: 1, copies: 1,
            copy: .init(began: 1, seconds: 9, done: ByteCount(1), total: ByteCount(2)),
            size: .mebibytes(7), archives: true,
            archiving: .init(seconds: 700, file: "01", reason: "no key hunter2"),
            archiveWaits: 700, growth: .kibibytes(1), idleSlot: slot, slowReader: slot,
            slots: ["cdc"], failoverSlots: ["cdc"], unloggedTables: ["crm.public.cache"],
            hasUnlistedTables: true, clients: .init(sessions: 3), uptime: 700, reign: 700,
            certificate: Certificate(end: "Jan  1 15:00:00 2027 GMT"),
            outdated: [.init(database: "crm", name: "pg_cron", old: "1.5", new: "1.6")],
            oldPasswords: ["app"],
            access: .known(LeaderAccess(leader: "postgres-2", connections: 1, complaint: "no")),
            readAtStart: ["shared_buffers"], settings: ["work_mem": .init(value: "64", unit: "kB")],
            complaint: "password hunter2 was refused", complainedAt: "22:14:03 UTC",
            refusedUser: "standby")
    }()

    private func saved() -> SavedObservation {
        SavedObservation(cluster: "shop", key: "00ff", observed: observed)
    }

    private func hash(_ text: String) -> String { ObservedText.hash(of: text, under: "00ff") }

    @Test("what is saved fits the published schema, and so does what was saved before")
    func schema() throws {
        var whole = observed
        whole.views["postgres-1"] = .known(
            ClusterView(members: [
                ViewMember(name: "postgres-1", role: .leader, state: .running, lag: .unknown),
                ViewMember(
                    name: "postgres-2", role: .replica, state: .startFailed,
                    lag: .known(ByteCount(17))),
            ]))
        whole.history = .known([LeaderTerm(timeline: 2, leader: "postgres-1")])
        whole.replaying = ["postgres-3"]
        whole.configuration = .known(.object(["ttl": .int(30)]))
        whole.etcd["etcd-1"] = .known(
            ObservedEtcd(
                isHealthy: true, members: [EtcdPeer(id: 1, name: "etcd-1")], memberID: 1,
                alarm: "NOSPACE"))
        whole.haproxy["hil-1"] = .known([
            ProxyServer(backend: "pg_write", server: "postgres-1", status: "UP")
        ])
        whole.activity = [
            "postgres-1": .known(Self.busy), "postgres-2": .unreachable("no answer within 15 s"),
        ]
        whole.nodes["hil-1"] = whole.nodes["hil-1"]?.map {
            var node = $0
            node.images = [Scenario.image: ObservedImage(id: "i1")]
            node.containers[0].mounts = [
                VolumeMount(source: .volume("a"), target: "/a"),
                VolumeMount(source: .path("/b"), target: "/b"),
            ]
            node.containers[0].ports = [PortMapping(host: 5433, container: 5432)]
            node.containers[0].work = .backup
            node.containers[0].serviceInCompose = "patroni"
            node.containers[0].brought = ImageDefaults(
                made: 1_764_000_000, digests: ["sha256:00ff"])
            return node
        }
        whole.upgrade = ObservedUpgrade(survey: .unreachable("no answer"))
        let now = SavedObservation(
            cluster: "shop", key: "00ff", observed: whole, madeAt: "2026-11-24T18:21:33Z")
        #expect(try SavedObservation(json: now.json()) == now)
        let folder = JSONSchema.project.appending(path: "Tests/Fuzz/corpus/observation")
        let earlier = try FileManager.default.contentsOfDirectory(atPath: folder.path).map {
            String(decoding: try Data(contentsOf: folder.appending(path: $0)), as: UTF8.self)
        }
        #expect(earlier.count > 2)
        for text in earlier + [try now.json()] {
            let value = try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
            let faults = try JSONSchema.published("observation").faults(of: value)
            #expect(faults == [], "\(faults)")
            _ = try SavedObservation(json: text)
        }
    }

    @Test("the schema describes each stored property, also one that the samples leave out")
    func everyProperty() throws {
        let root = try JSONSchema.published("observation").root
        let definitions = root["$defs"]
        let reading = root["properties"]?["observed"]?["properties"]?["catalog"]
        let catalog = reading?["oneOf"]?.array?.first?["properties"]?["known"]
        let roles = catalog?["properties"]?["roles"]?["additionalProperties"]
        let databases = catalog?["properties"]?["databases"]?["additionalProperties"]
        let node = definitions?["node"]?["properties"]
        func undescribed(_ value: Any, _ schema: JSONValue?) -> [String] {
            Mirror(reflecting: value).children.compactMap(\.label)
                .filter { schema?["properties"]?[$0] == nil }
        }
        func decoded<Value: Decodable>(_ type: Value.Type, _ json: String) throws -> Value {
            try JSONDecoder().decode(type, from: Data(json.utf8))
        }
        let server = try #require(observed.nodes["hil-1"]?.value)
        let member = try #require(observed.members["postgres-1"]?.value)
        let image = try decoded(ObservedImage.self, #"{"id": "i1"}"#)
        let capacity = try decoded(ServerCapacity.self, "{}")
        let certificates = try decoded(HeldCertificates.self, #"{"own": {}, "trusted": {}}"#)
        #expect(undescribed(server, definitions?["node"]) == [])
        #expect(undescribed(member, definitions?["member"]) == [])
        #expect(undescribed(Self.busy, definitions?["postgres"]) == [])
        #expect(undescribed(image, node?["images"]?["additionalProperties"]) == [])
        #expect(undescribed(capacity, node?["capacity"]) == [])
        #expect(undescribed(certificates, node?["certificates"]) == [])
        #expect(undescribed(ObservedCatalog(), catalog) == [])
        #expect(undescribed(ObservedCatalog.Role(), roles) == [])
        #expect(undescribed(ObservedCatalog.Database(owner: "app"), databases) == [])
        // These two are never saved.
        #expect(
            undescribed(server.containers[0], definitions?["container"]) == ["madeWith", "extras"])
    }

    @Test("what Postgres says must be in the file without secrets, and in none for others")
    func postgres() throws {
        var observed = observed
        observed.activity = ["postgres-1": .known(Self.busy)]
        let saved = SavedObservation(cluster: "shop", key: "00ff", observed: observed)
        let read = try SavedObservation(json: saved.json()).observed.activity
        let said = try #require(read?["postgres-1"]?.value)
        #expect(said.complaint?.contains("hunter2") == false)
        #expect(said.archiving?.reason?.hasPrefix("no key ") == true)
        #expect(said.slots == ["cdc"] && said.transaction == Self.busy.transaction)
        let others = SavedObservation(
            cluster: "shop", key: "00ff", isForOthers: true, observed: observed)
        #expect(try !others.json().contains("nightly"))
        #expect(others.observed.activity == nil)
    }

    @Test("no observed text reaches the file, only its digest")
    func noSecret() throws {
        let text = try saved().json()
        #expect(!text.contains("hunter2"))
        #expect(text.contains(hash("hunter2")))
        #expect(text.contains(hash("PGPASSWORD_OTHER=hunter2")))
    }

    /// Whoever had an archive of `report` could try passwords against their digests.
    @Test("a file for others has no key, and is read all the same")
    func forOthers() throws {
        let saved = SavedObservation(
            cluster: "shop", key: "00ff", isForOthers: true, observed: observed)
        let text = try saved.json()
        #expect(text.contains(#""key" : """#))
        let value = try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
        #expect(try JSONSchema.published("observation").faults(of: value) == [])
        #expect(try SavedObservation(json: text) == saved)
    }

    /// Offline, a compose file of someone else's was taken for ours, and a comment for a change.
    @Test("a saved file still tells whose it is, and comments do not change its digest")
    func files() throws {
        let text = "# Written by Matriarch for cluster shop.\nservices: {}\n"
        let observed = Observed(nodes: [
            "hil-1": .known(
                ObservedNode(files: [
                    "compose.yaml": ObservedFile(text, mode: 0o644),
                    "compose.yml": ObservedFile("services: {}\n\n# by hand\n", mode: 0o644),
                ]))
        ])
        let saved = SavedObservation(cluster: "shop", key: "00ff", observed: observed)
        let files = try SavedObservation(json: saved.json()).observed.nodes["hil-1"]?.value?.files
        #expect(files?["compose.yaml"]?.isSigned == true)
        #expect(files?["compose.yml"]?.isSigned == false)
        #expect(files?["compose.yaml"]?.content == .digest(hash("services: {}"), key: "00ff"))
        #expect(files?["compose.yml"]?.content == .digest(hash("services: {}"), key: "00ff"))
    }

    @Test("commands, labels, health checks and telling settings are digests too")
    func handMade() throws {
        var observed = observed
        observed.nodes["hil-1"] = observed.nodes["hil-1"]?.map {
            var node = $0
            node.containers[0].command = ["run", "--password", "hunter2"]
            node.containers[0].labels = ["owner": "hunter2"]
            node.containers[0].healthCheck = ObservedHealthCheck(test: ["CMD", "hunter2"])
            return node
        }
        observed.configuration = .known(
            .object([
                "ttl": .int(30),
                "postgresql": .object([
                    "parameters": .object([
                        "archive_command": .string("AWS_SECRET_ACCESS_KEY=hunter2 wal-g %p"),
                        "primary_conninfo": .string("hunter2"), "work_mem": .string("8MB"),
                    ]),
                    "pg_hba": .array([.string("host all all ldap ldapbindpasswd=hunter2")]),
                ]),
            ]))
        var member = PatroniMember(role: .leader, state: .running, pendingRestart: true)
        member.pendingParameters = [
            "primary_conninfo": PendingParameter(old: "hunter2", new: "x"),
            "max_connections": PendingParameter(old: "100", new: "200"),
        ]
        observed.members["postgres-1"] = .known(member)
        let text = try SavedObservation(cluster: "shop", key: "00ff", observed: observed).json()
        #expect(!text.contains("hunter2"))
        #expect(text.contains(#""work_mem" : "8MB""#))
        #expect(text.contains(#""owner" : "hmac-sha256:\#(hash("hunter2"))""#))
        #expect(text.contains(#""old" : "100""#))
    }

    @Test("what servers say steers no terminal, and is read back as it was")
    func controls() throws {
        var observed = observed
        observed.nodes["hil-2"] = .unreachable("\u{9b}2J\u{7f}\u{202e}é\u{301}\u{1f600}")
        let saved = SavedObservation(cluster: "shop", key: "00ff", observed: observed)
        let text = try saved.json()
        #expect(text.contains(#""\u009b2J\u007f\u202eé\#u{301}\#u{1f600}""#))
        #expect(try SavedObservation(json: text) == saved)
    }

    @Test("what was saved is read back as it was, unreachable nodes too")
    func roundTrip() throws {
        let before = saved()
        #expect(try SavedObservation(json: before.json()) == before)
    }

    @Test(
        "a file that is no observation of a version known here is refused with the reason",
        arguments: [
            ("{}", "is not an observation saved by `matriarch observe -o`"),
            (
                #"{"format_version":"2.0","cluster":"shop","key":"00","observed":"#
                    + #"{"nodes":{},"members":{},"views":{},"etcd":{},"components":{}}}"#,
                "has format_version 2.0; this program reads 1.0"
            ),
            (
                #"{"format_version":"1.0","cluster":"shop","key":"00","observed":"#
                    + #"{"nodes":{"b":{"known":{"images":{}}}}}}"#,
                "is not an observation saved by `matriarch observe -o`: see observed.nodes"
            ),
            (
                #"{"format_version":"1.0","cluster":"lab","key":"00ff","observed":{"nodes":"#
                    + #"{"a":{"unreachable":{"_0":"refused"}}},"members":{},"haproxy":{}}}"#,
                "is not an observation saved by `matriarch observe -o`: see observed"
            ),
        ])
    func malformed(text: String, reason: String) {
        do throws(UnreadableFile) {
            _ = try SavedObservation(json: text)
            Issue.record("it was read as an observation")
        } catch {
            #expect(error.text.hasPrefix(reason))
        }
    }
}
