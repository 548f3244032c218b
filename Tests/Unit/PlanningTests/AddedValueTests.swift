@testable import Core
import Testing

/// What the image, compose or docker gives to a container is no difference, declared or not.
@Suite("Values that are not only the manifest's") struct AddedValueTests {
    private let spec = ContainerSpec(
        service: "app", node: "node-1", role: .service, image: ImageReference("app:1"))

    private let live = ObservedContainer(
        id: "c1", service: "app", managedBy: "crm", image: ImageReference("app:1"), imageID: "i1")

    private func changes(_ live: ObservedContainer, _ spec: ContainerSpec) -> [String] {
        ContainerDifference(
            spec: spec, live: live, project: Project(name: "crm", directory: "/opt/crm")
        ).changes.map { "\($0.field): \($0.old) → \($0.new)" }
    }

    /// `docker inspect` of a container that has all that it shows from its image.
    private func container(withRecord: Bool = true) throws -> ObservedContainer {
        let config = #"""
            "Env": ["PATH=/bin", "NODE_ENV=production"], "Cmd": ["serve"], "Entrypoint": ["run"],
            "Healthcheck": {"Test": ["CMD", "check"], "Interval": 5000000000, "Timeout": 3000000000,
                            "Retries": 3, "StartPeriod": 60000000000}
            """#
        let image = try JSONText.value(
            of: #"{"Config": {"Labels": {"team": "db"}, \#(config)}}"#.utf8)
        let shown = try JSONText.value(
            of: #"""
                {"Id": "c1", "Image": "i1", "State": {"Status": "running"},
                 "Config": {"Image": "app:1", "Labels": {"team": "db", "matriarch.cluster": "crm",
                  "com.docker.compose.project": "crm", "com.docker.compose.service": "app"}, \#(config)}}
                """#.utf8)
        return try #require(
            try DockerAnswer.container(
                shown, project: "crm",
                image: withRecord ? DockerAnswer.imageDefaults(image) : nil))
    }

    private var declaring: ContainerSpec {
        var spec = spec
        spec.environment = ["NODE_ENV": DeclaredText("production")]
        spec.command = ["serve"]
        spec.labels = ["team": "db"]
        spec.health = HealthCheck(test: ["CMD", "check"])
        return spec
    }

    @Test("a declared value that equals the image's is there")
    func same() throws {
        #expect(try changes(container(), spec) == [])
        #expect(try changes(container(), declaring) == [])
    }

    @Test("another value than the image's differs")
    func other() throws {
        var spec = declaring
        spec.environment["NODE_ENV"] = DeclaredText("test")
        spec.command = ["serve", "--debug"]
        spec.labels["team"] = "web"
        spec.health?.interval = .seconds(9)
        #expect(
            try changes(container(), spec) == [
                "command: (the image's) → serve --debug",
                "environment.NODE_ENV: production → test", "labels.team: db → web",
                "healthcheck: CMD check every 5s → CMD check every 9s",
            ])
    }

    /// Behind a proxy a new etcd never had a leader: its members asked each other through the proxy.
    @Test("an etcd member that would use docker's proxy is recreated")
    func waysOfMembers() throws {
        var world = try converged()
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        let etcd = ContainerAddress("etcd-1", on: "node-1")
        #expect(proposal.blueprint.spec(etcd)?.environment["NO_PROXY"] == DeclaredText("*"))
        world.change(container: "etcd-1", on: "node-1") {
            $0.environment["NO_PROXY"] = .plain(Secret("localhost"))
        }
        #expect(try world.plan().steps.contains { $0.id == "recreate:etcd-1@node-1" })
    }

    /// docker's answer has the entrypoint with the command, where it is not the image's.
    @Test("a declared entrypoint is compared as a whole, also one that equals the image's")
    func entrypoint() throws {
        var spec = spec
        spec.entrypoint = ["run"]
        spec.command = ["serve"]
        #expect(try changes(container(), spec) == [])
        spec.entrypoint = ["/bin/run"]
        #expect(try changes(container(), spec) == ["command: (the image's) → /bin/run serve"])
        var live = live
        live.command = ["/bin/run", "serve"]
        #expect(changes(live, spec) == [])
        // Docker drops the image's command for it.
        spec.command = nil
        #expect(changes(live, spec) == ["command: /bin/run serve → /bin/run"])
        spec.entrypoint = nil
        #expect(changes(live, spec) == ["command: /bin/run serve → (the image's)"])
    }

    /// The container went on with its old entrypoint, and every plan was empty.
    @Test("words that move between command and entrypoint are a change")
    func movedWords() throws {
        var made = try container()
        made.command = ["serve", "--debug"]
        #expect(made.hasOwnEntrypoint == false)
        var spec = spec
        spec.command = ["serve", "--debug"]
        #expect(changes(made, spec) == [])
        (spec.command, spec.entrypoint) = (nil, ["serve", "--debug"])
        #expect(changes(made, spec) == ["command: run serve --debug → serve --debug"])
        made.hasOwnEntrypoint = true
        #expect(changes(made, spec) == [])
        (spec.command, spec.entrypoint) = (["serve", "--debug"], nil)
        #expect(changes(made, spec) == ["command: serve --debug → run serve --debug"])
    }

    @Test("docker takes the image's times for those that are zero")
    func zero() throws {
        var spec = declaring
        spec.health?.startPeriod = .zero
        #expect(try changes(container(), spec) == [])
        spec.health?.test = ["CMD", "look"]
        #expect(try changes(container(), spec).count == 1)
        var made = try container()
        made.healthCheck = made.brought?.healthCheck
        made.healthCheck?.test = ["CMD", "look"]
        #expect(changes(made, spec) == [])
    }

    @Test("without the image's record only what is declared can differ")
    func gone() throws {
        #expect(try changes(container(withRecord: false), spec) == [])
        #expect(try changes(container(withRecord: false), declaring) == [])
        var spec = declaring
        spec.environment["TZ"] = DeclaredText("UTC")
        spec.command = ["walk"]
        #expect(
            try changes(container(withRecord: false), spec) == [
                "command: run serve → walk", "environment.TZ: (not set) → UTC",
            ])
    }

    @Test("proxies that compose gives to all are no change, and one that was declared is")
    func proxies() {
        var live = live
        for name in ["HTTPS_PROXY", "https_proxy"] {
            live.environment[name] = ObservedText("http://proxy:3128")
        }
        #expect(changes(live, spec) == [])
        live.environment["https_proxy"] = nil
        #expect(changes(live, spec) == ["environment.HTTPS_PROXY: (set) → (not set)"])
    }

    @Test("docker's default for shared memory is whatever its server says")
    func sharedMemory() {
        var (live, spec) = (live, spec)
        live.sharedMemory = .mebibytes(128)
        #expect(changes(live, spec) == [])
        spec.resources.sharedMemory = .mebibytes(64)
        #expect(changes(live, spec) == ["sharedMemory: 128MiB → 64MiB"])
        live.sharedMemory = nil
        #expect(changes(live, spec) == [])
    }

    @Test(
        "processors that compose rounded are those that were declared",
        arguments: [0.1, 2.25, 4.5, 17, 127.9])
    func processors(_ declared: Double) {
        var (live, spec) = (live, spec)
        live.nanoCPUs = Int64(Float(declared) * 1e9)
        spec.resources.cpus = declared
        #expect(changes(live, spec) == [])
        spec.resources.cpus = declared + 0.01
        #expect(changes(live, spec).count == 1)
        spec.resources.cpus = nil
        #expect(changes(live, spec) == ["cpus: \(declared) → (not set)"])
    }

    @Test("an address of IPv6 is the same in docker's shorter form")
    func addresses() {
        var (live, spec) = (live, spec)
        func port(_ address: String) -> [PortMapping] {
            [PortMapping(hostAddress: address, host: 80, container: 80)]
        }
        for (written, shown) in [
            ("FD00:0:0:0::1", "fd00::1"), ("0:0:0:0:0:0:0:1", "::1"),
            ("::ffff:10.0.0.1", "::ffff:a00:1"),
        ] {
            spec.ports = port(written)
            live.ports = port(shown)
            #expect(changes(live, spec) == [])
        }
        spec.ports = port("fd00::1:1")
        live.ports = port("fd00::1")
        #expect(changes(live, spec) == ["ports: [fd00::1]:80:80 → [fd00::1:1]:80:80"])
    }

    /// The plan after the very first apply was not empty.
    @Test("a default that the service's image has too changes nothing")
    func port() throws {
        var meta = Service(
            name: "meta", kind: .meta, nodes: ["node-1"], image: ImageReference("m:1"))
        meta.addDefaults(of: .meta, knowing: [])
        var world = World.three { $0.services = [meta] }
        try world.observeConverged()
        world.change(container: "meta", on: "node-1") { container in
            container.environment["PG_META_PORT"] = nil
            var image = ImageDefaults()
            image.environment = ["PG_META_PORT": ObservedText("8080")]
            container.brought = image
        }
        #expect(try world.plan().steps.isEmpty)
    }
}
