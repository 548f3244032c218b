@testable import Core
import TestCluster
import Testing

/// Data, log and etcd can have disks of their own, and members that share a server share its memory.
@Suite("What members keep from when they were made") struct FixedAtCreationTests {
    private static func withDisks(_ desired: inout Desired) {
        desired.postgres.dataPath = "/srv/postgres"
        desired.postgres.walPath = "/srv/wal"
        desired.etcd.dataPath = "/srv/etcd"
    }

    private static let disks = Dictionary(
        uniqueKeysWithValues: ["/srv/postgres", "/srv/wal", "/srv/etcd"].map {
            ($0, ObservedDisk(free: .mebibytes(90_000)))
        })

    private func propose(_ world: World) throws -> Look {
        try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
    }

    private func compose(_ proposal: Look, on node: NodeName = "node-1") -> String {
        proposal.blueprint.file("compose.yaml", on: node)?.content.reveal() ?? ""
    }

    /// Docker starts no container whose folder is not there: never beside the disk that did not mount.
    @Test("new members must have their data, their log and etcd's on the disks that are named")
    func made() throws {
        var world = World.three { desired in
            Self.withDisks(&desired)
            // It mounts a member's volume too, and comes after it.
            var reader = Service(name: "reader", nodes: ["node-1"], image: ImageReference("s:1"))
            reader.volumes = [VolumeMount(source: .volume("postgres-1"), target: "/data")]
            desired.services = [reader]
        }
        for node in world.desired.nodes.map(\.name) { world.change(node) { $0.disks = Self.disks } }
        let proposal = try propose(world)
        #expect(proposal.plan.blockers.isEmpty)
        let text = compose(proposal)
        let creation = proposal.plan.steps.first { $0.id == "bootstrap:postgres-1" }
        #expect(
            creation?.words(in: proposal.topology).detail
                == "ports 5432, 8008; data in /srv/postgres, WAL in /srv/wal")
        for (volume, folder) in [
            ("etcd-1", "/srv/etcd/crm_etcd-1"), ("postgres-1", "/srv/postgres/crm_postgres-1"),
            ("postgres-1.wal", "/srv/wal/crm_postgres-1.wal"),
        ] {
            let options = #"{ type: none, o: bind, device: "\#(folder)" }"#
            let labels = #"{ matriarch.cluster: "crm" }"#
            let line = "  \"\(volume)\": { driver_opts: \(options), labels: \(labels) }\n"
            #expect(text.contains(line))
        }
        let spec = try #require(
            proposal.blueprint.spec(ContainerAddress("postgres-1", on: "node-1")))
        #expect(
            spec.mounts.withoutFence.map(\.description) == [
                "postgres-1:/home/postgres/pgdata",
                "postgres-1.wal:/home/postgres/pgdata/pgroot/wal",
            ])
        let settings = spec.environment["SPILO_CONFIGURATION"]
        guard case .known(let known)? = settings else { throw Missing() }
        let json = try JSONText.value(of: known.reveal().utf8)
        let folder = JSONValue.object([
            "waldir": .string("/home/postgres/pgdata/pgroot/wal/pg_wal")
        ])
        #expect(json["bootstrap"]?["initdb"]?.array?.last == folder)
        #expect(json["postgresql"]?["basebackup"]?.array?.last == folder)
    }

    private struct Missing: Error {}

    @Test("a disk that is not there must stop the plan, before the data goes to another")
    func missing() throws {
        var world = World.three(adjust: Self.withDisks)
        for node in world.desired.nodes.map(\.name) { world.change(node) { $0.disks = Self.disks } }
        world.change("node-2") { $0.disks?["/srv/postgres"] = nil }
        #expect(
            try world.plan().blockers.map { "\($0.object): \($0.seen)" } == [
                "/srv/postgres: missing on node-2"
            ])
        world.change("node-2") {
            $0.disks?["/srv/postgres"] = ObservedDisk(free: .mebibytes(90_000), isOnRoot: true)
        }
        let plan = try world.plan()
        #expect(plan.blockers.isEmpty)
        #expect(
            plan.notes.map { "\($0)" }.filter { $0.contains("nothing is mounted") }.count == 1)
    }

    @Test("data of an earlier member must stop the plan, as its log alone must")
    func earlier() throws {
        var world = World.three(adjust: Self.withDisks)
        for node in world.desired.nodes.map(\.name) { world.change(node) { $0.disks = Self.disks } }
        world.change("node-1") { $0.disks?["/srv/postgres"]?.filled = ["crm_postgres-1"] }
        world.change("node-2") {
            $0.disks?["/srv/wal"]?.filled = ["crm_postgres-2.wal"]
            $0.volumes = ["postgres-2.wal"]
            $0.folders = ["postgres-2.wal": "/srv/wal/crm_postgres-2.wal"]
        }
        let blockers = try world.plan().blockers
        #expect(
            blockers.map(\.seen) == [
                "node-1 has data from an earlier member in /srv/postgres/crm_postgres-1",
                "node-2 has data from an earlier member in /srv/wal/crm_postgres-2.wal",
            ])
        #expect(blockers.last?.remedy.contains("Remove the earlier member's docker volume") == true)
        world.change("node-3") { $0.disks?["/srv/wal"]?.filled = ["crm_postgres-9.wal.deleted"] }
        #expect(
            try world.plan().notes.contains(
                .advice(
                    .leftoverData,
                    "node-3: /srv/wal/crm_postgres-9.wal.deleted is left over from a removed"
                        + " member. Delete it manually")))
    }

    @Test("a member that runs must stay where it is, whatever the manifest says of disks later")
    func stays() throws {
        var world = try converged()
        Self.withDisks(&world.desired)
        let plan = try world.plan()
        #expect(plan.steps.isEmpty && plan.blockers.isEmpty)
        #expect(
            plan.notes.map { "\($0)" }.filter { $0.contains("applies to new members only") }.count
                == 3)

        var other = World.three(adjust: Self.withDisks)
        for node in other.desired.nodes.map(\.name) { other.change(node) { $0.disks = Self.disks } }
        try other.observeConverged()
        for node in other.desired.nodes.map(\.name) {
            let number = String(node.rawValue.suffix(1))
            other.change(node) {
                $0.folders = [
                    "etcd-\(number)": "/srv/etcd/crm_etcd-\(number)",
                    "postgres-\(number)": "/srv/postgres/crm_postgres-\(number)",
                    "postgres-\(number).wal": "/srv/wal/crm_postgres-\(number).wal",
                ]
            }
        }
        #expect(try other.plan().steps.isEmpty)
        for node in other.desired.nodes.map(\.name) { other.change(node) { $0.disks = Self.disks } }
        other.change("node-1") {
            $0.disks?["/srv/postgres"]?.filled = ["crm_postgres-1"]
            $0.disks?["/srv/wal"]?.filled = ["crm_postgres-1.wal"]
        }
        for node: NodeName in ["node-1", "node-2"] {
            other.change(container: ServiceName("postgres-\(node.rawValue.suffix(1))"), on: node) {
                $0.state = .exited
            }
        }
        let stopped = try other.plan()
        #expect(
            stopped.notes.map { "\($0)" } == [
                "postgres-2 on node-2: its data directory /srv/postgres/crm_postgres-2 is"
                    + " now empty or missing. Check that the disk is mounted",
                "postgres-2 on node-2: its data directory /srv/wal/crm_postgres-2.wal is"
                    + " now empty or missing. Check that the disk is mounted",
            ])
        #expect(
            stopped.alarms.map(\.text) == [
                "postgres-1 is not running: its container has exited",
                "postgres-2 is not running: its container has exited",
            ])
        other.desired.postgres.dataPath = nil
        other.desired.postgres.walPath = nil
        other.desired.etcd.dataPath = nil
        #expect(try other.plan().steps.isEmpty)
        #expect(
            try other.plan().notes.filter { $0.code == .dataPathNotApplied }.map { "\($0)" }.first
                == "postgres.dataPath is not set, but the existing data of postgres-1, postgres-2, postgres-3 stays on"
                + " its own disk. To move postgres-1, see docs/setup/sizing.md")
    }

    /// An account is found by its `aud`: with another one nobody could log in any more.
    @Test("a running service gets every default, except one that decides where its data is found")
    func service() throws {
        var auth = Service(
            name: "auth", kind: .auth, nodes: ["node-1"], image: ImageReference("s:1"))
        var world = World.three { $0.services = [auth] }
        world.desired.services[0].environment["GOTRUE_JWT_EXP"] = "3600"
        try world.observeConverged()
        auth.addDefaults(of: .auth, knowing: [])
        #expect(auth.environment["GOTRUE_JWT_AUD"] == "authenticated")
        world.desired.services = [auth]
        let step = try #require(try world.plan().steps.first { $0.id == "recreate:auth@node-1" })
        #expect(
            step.impacts.contains {
                $0.text == "auth gets Matriarch's default for GOTRUE_JWT_ADMIN_ROLES"
            })
        #expect(!step.impacts.contains { $0.kind == .unknown })
        var spec = try propose(world).blueprint.spec(ContainerAddress("auth", on: "node-1"))
        #expect(spec?.environment["GOTRUE_JWT_AUD"] == nil)
        #expect(spec?.environment["GOTRUE_JWT_ADMIN_ROLES"] != nil)
        world.desired.services[0].nodes = ["node-2"]
        spec = try propose(world).blueprint.spec(ContainerAddress("auth", on: "node-2"))
        #expect(spec?.environment["GOTRUE_JWT_AUD"] == nil)
        world.change("node-1") { $0.containers.removeAll { $0.service == "auth" } }
        spec = try propose(world).blueprint.spec(ContainerAddress("auth", on: "node-2"))
        #expect(spec?.environment["GOTRUE_JWT_AUD"] == nil)
    }

    @Test("room for a copy must be looked for on its own disk")
    func room() throws {
        var world = try converged()
        world.desired.postgres.replicas = 3
        world.desired.postgres.dataPath = "/srv/postgres"
        world.observed.activity = [
            "postgres-1": .known(PostgresActivity(isKnown: true, size: .mebibytes(5000)))
        ]
        for node in world.desired.nodes.map(\.name) {
            world.change(node) {
                $0.freeSpace = .mebibytes(90_000)
                $0.disks = ["/srv/postgres": ObservedDisk(free: .mebibytes(3000))]
            }
        }
        let plan = try world.plan()
        #expect(plan.blockers.map(\.seen) == ["node-1 has 2.9 GiB free in /srv/postgres"])
        world.change("node-1") { $0.disks = ["/srv/postgres": ObservedDisk(free: .mebibytes(300))] }
        #expect(
            try world.plan().concerns.contains {
                $0.text.contains("node-1 has 300 MiB free in /srv/postgres")
            })
    }

    private func buffers(_ proposal: Look) -> [String?] {
        proposal.topology.members.map {
            proposal.topology.memberParameters[$0.name]?.values["shared_buffers"]
        }
    }

    /// Spilo gives each a quarter of the server: three of them leave nothing for its files.
    @Test("members that share a server must share a quarter of its memory")
    func memory() throws {
        func world(_ nodes: Int, adjust: (inout Desired) -> Void = { _ in }) -> World {
            var world = World.three { desired in
                desired.postgres.members = []
                desired.postgres.nodes = Array(desired.nodes.map(\.name).prefix(nodes))
                adjust(&desired)
            }
            for node in world.desired.nodes.map(\.name) {
                world.change(node) { $0.memory = .mebibytes(24_000) }
            }
            return world
        }
        #expect(try buffers(propose(world(1))) == ["2000MB", "2000MB", "2000MB"])
        #expect(try buffers(propose(world(2))) == ["3000MB", nil, "3000MB"])
        #expect(try buffers(propose(world(3))) == [nil, nil, nil])
        let limited = world(1) { $0.postgres.resources.memory = .mebibytes(4000) }
        #expect(try buffers(propose(limited)) == [nil, nil, nil])

        // The share follows the server's memory, but not the small changes that a new kernel brings.
        var made = world(1)
        try made.observed.place(propose(made).blueprint)
        made.change("node-1") { $0.memory = .mebibytes(23_900) }
        #expect(try buffers(propose(made)) == ["2000MB", "2000MB", "2000MB"])
        made.change("node-1") { $0.memory = .mebibytes(12_000) }
        #expect(try buffers(propose(made)) == ["1000MB", "1000MB", "1000MB"])
        var limitedLater = made
        limitedLater.desired.postgres.resources.memory = .mebibytes(16_000)
        #expect(try buffers(propose(limitedLater)) == [nil, nil, nil])
    }

    @Test("of a container's label nothing must be taken that is not ours")
    func label() {
        let kept = MemberParameters(
            label: #"""
                {"shared_buffers": "2000MB", "archive_command": "rm -rf /",
                "bg_mon.listen_address": "0.0.0.0', x='"}
                """#)
        #expect(kept.values == ["shared_buffers": "2000MB"])
        #expect(MemberParameters(label: "no JSON").values.isEmpty)
        #expect(MemberParameters(label: kept.labels[MemberParameters.label] ?? "") == kept)
    }
}
