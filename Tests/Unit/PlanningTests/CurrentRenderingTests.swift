@testable import Core
import TestCluster
import Testing

/// "Matches the manifest" means that the servers have what this version would create.
@Suite("Comparison with the current rendering") struct CurrentRenderingTests {
    private func causes(_ world: World, of id: StepID) throws -> [String] {
        try world.plan().steps.first { $0.id == id }?.causes.map(\.description) ?? []
    }

    /// Every file was compared without the lines that begin with this name, so the service kept its old password.
    @Test("a rotated secret is written, whatever its variable is called")
    func rotatedSecret() throws {
        var web = Service(name: "web", kind: nil, nodes: ["node-1"], image: ImageReference("w:1"))
        web.environment["PGPASSWORD_ADMIN"] = Template([.secret("app")])
        var world = World.three { $0.services = [web] }
        world.secrets.values["app"] = Secret("first-password")
        try world.observeConverged()
        world.secrets.values["app"] = Secret("second-password")
        #expect(
            try world.plan().steps.map(\.id) == ["write:node-1", "recreate:web@node-1"])
        #expect(try causes(world, of: "write:node-1") == ["env/web.env (differs) → as declared"])
    }

    @Test("the options that have no manifest key are compared with the running container")
    func options() throws {
        var world = try converged()
        world.change(container: "postgres-2", on: "node-2") {
            $0.options = DockerOptions(logging: .init(driver: "json-file"))
        }
        world.change(container: "haproxy", on: "node-2") { $0.options?.sysctls = [:] }
        #expect(
            try causes(world, of: "recreate:postgres-2") == [
                "logging json-file → json-file, 3 files of 50m",
                "healthcheck.startInterval (not set) → 1s",
                "sysctls (none) → net.ipv4.tcp_retries2=5",
            ])
        #expect(
            try causes(world, of: "recreate:haproxy@node-2").first
                == "sysctls (none) → net.ipv4.tcp_retries2=6")
        #expect(try world.plan().steps.flatMap(\.impacts) == [])
        for service: ServiceName in ["postgres-2", "haproxy"] {
            world.change(container: service, on: "node-2") { $0.managedBy = nil }
        }
        #expect(try world.plan().steps == [])
    }

    @Test(
        "docker's options are read without the names that compose adds, and without a log driver's credentials"
    )
    func inspectedOptions() throws {
        let shown = try JSONText.value(
            of: #"""
                {"Id": "abc123", "Name": "/crm-realtime-1",
                 "Config": {"Labels": {"com.docker.compose.service": "realtime"},
                            "Healthcheck": {"StartInterval": 1000000000}},
                 "HostConfig": {"Sysctls": {"a.b": "6"},
                                "LogConfig": {"Type": "splunk", "Config": {"splunk-token": "t", "max-file": "2"}}},
                 "NetworkSettings": {"Networks": {"n": {"Aliases": ["crm-realtime-1", "realtime", "abc", "tenant"]}}}}
                """#.utf8)
        #expect(
            DockerAnswer.options(shown)
                == DockerOptions(
                    logging: .init(driver: "splunk", maxFiles: "2"), startInterval: 1,
                    sysctls: ["a.b": "6"], aliases: ["tenant"]))
    }

    @Test("a network alias that a service lacks is drift")
    func alias() throws {
        let service = Service(
            name: "realtime", kind: .realtime, nodes: ["node-1"], image: ImageReference("r:1"))
        var world = World.three { $0.services = [service] }
        try world.observeConverged()
        world.change(container: "realtime", on: "node-1") { $0.options?.aliases = [] }
        #expect(
            try causes(world, of: "recreate:realtime@node-1") == [
                "aliases (none) → realtime-dev.supabase-realtime"
            ])
    }
}

@Suite("The reason that a default has changed") struct ChangedDefaultTests {
    private static let reason = "this version of Matriarch changed a default: "

    /// A cluster whose last apply, which ended at 1000, wrote no fence and another haproxy.cfg.
    private func upgraded() throws -> World {
        var world = World.three { $0.postgres.fence = false }
        try world.observeConverged()
        world.desired.postgres.fence = nil
        world.change("node-2") { (server: inout ObservedNode) in
            let text = server.files[HAProxy.configurationPath]?.content.reveal() ?? ""
            server.files[HAProxy.configurationPath] = ObservedFile(
                text.replacing("retries 0", with: ""), mode: 0o644)
        }
        let files = world.observed.nodes["node-2"]?.value?.files ?? [:]
        let apply = LastApply(
            manifest: "m1", rendering: nil, endedAt: 1000, changedAt: files.mapValues { _ in 900 })
        world.observed.lastApply = ["node-2": .known(apply)]
        return world
    }

    private func reasons(
        _ world: World, manifest: String = "m1", _ change: (inout LastApply) -> Void = { _ in }
    ) throws -> [String] {
        var observed = world.observed
        var apply = try #require(observed.lastApply?["node-2"]?.value ?? nil)
        change(&apply)
        observed.lastApply = ["node-2": .known(apply)]
        let plan = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: observed,
            options: PlanOptions(manifestDigest: manifest)
        ).plan
        return plan.steps.flatMap { step in
            step.causes.map(\.description).filter { $0.hasPrefix(Self.reason) }
                .map { "\(step.id) \($0.dropFirst(Self.reason.count))" }
        }.sorted()
    }

    @Test(
        "is given where another version applied the same manifest",
        arguments: [String?.none, "other"])
    func otherVersion(rendering: String?) throws {
        #expect(
            try reasons(upgraded()) { $0.rendering = rendering } == [
                "recreate:postgres-2 fence", "reload:haproxy@node-2 haproxy/haproxy.cfg",
                "write:node-2 compose.yaml",
            ])
    }

    @Test("is not given for an edited manifest, or if this version renders the same")
    func sameVersion() throws {
        let world = try upgraded()
        #expect(try reasons(world, manifest: "m2") == [])
        let rendering = try #require(Blueprint.rendering(of: world.desired))
        #expect(try reasons(world) { $0.rendering = rendering } == [])
    }

    @Test("is not given for a file or container that somebody changed after that apply")
    func manualEdits() throws {
        var world = try upgraded()
        #expect(try reasons(world) { $0.changedAt = $0.changedAt.mapValues { _ in 1001 } } == [])
        world.change(container: "postgres-2", on: "node-2") { $0.createdAt = 1001 }
        #expect(try reasons(world) == ["reload:haproxy@node-2 haproxy/haproxy.cfg"])
    }

    @Test("is not given for a rotated secret")
    func rotatedSecret() throws {
        var world = try upgraded()
        let before = try reasons(world)
        world.secrets.values[Postgres.patroniSecret] = Secret("another-password")
        #expect(try reasons(world) == before)
    }

    @Test("never makes a step a repair")
    func noRepair() {
        let step = Step(
            id: "restart", action: .container(.restart, ContainerAddress("web", on: "a"), .service),
            causes: [.broken("exited"), .changedDefault(["command"])], done: .commandSucceeded,
            limit: .seconds(1))
        #expect(!Policy.Kind.all(of: step).contains(.repair))
    }
}
