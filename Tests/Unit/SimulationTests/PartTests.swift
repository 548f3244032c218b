@testable import Core
import Testing

@testable import simulate

/// All that a new part without a container is: rules that each server reads from a file.
struct Rules: DeclaredPart {
    static let service: ServiceName = "rules"
    static let title = "Rules"
    static let summary = "Lets in who is named."
    static let keys = [Key("allow", .list(of: .name, atLeast: 1), isRequired: true, "Who.")]
    static let paths = ["rules/allowed"]
    var allowed: [String]

    init(_ view: View) { allowed = view["allow"].texts }

    func files(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec] {
        let text = "# \(FileSpec.signature)\n" + allowed.joined(separator: "\n") + "\n"
        let reader = FileReader(check: ["rules", "check"], load: ["rules", "load", Self.paths[0]])
        return [FileSpec(path: Self.paths[0], content: ResolvedText(text), readers: [reader])]
    }

    /// They mark every container of Postgres, and tell it the password of who decides.
    func add(to container: inout ContainerSpec, in _: Topology) {
        if case .postgres = container.role { container.labels["rules"] = "v1" }
    }
    func variables(for container: ContainerSpec) -> [String: Template] {
        guard case .postgres = container.role else { return [:] }
        return ["RULES_PASSWORD": Template([.secret("superuser")])]
    }

    /// Whoever is let in may use the database, too.
    func statements(_ topology: Topology) -> String {
        allowed.map { "GRANT CONNECT ON DATABASE app TO \($0);\n" }.joined()
    }
}

@Suite("A part without a container")
struct PartTests {
    private static func decode(_ more: String) throws -> Desired {
        try #require(
            ManifestDecoder.decode(
                Array(ComponentTests.manifest(more).utf8), file: "shop.yaml",
                components: Components.known + [Rules.self]
            ).clusters.first)
    }

    @Test("gives every container of Postgres a label and a variable with a secret")
    func fits() throws {
        let desired = try Self.decode("rules: { allow: [ann] }")
        let topology = Topology(placing: desired, asSeenIn: .empty(desired.nodes.map(\.name)))
        let secrets = Secrets([
            "superuser": Secret("a"), "replication": Secret("b"), "patroni": Secret("c"),
        ])
        let blueprint = try Blueprint(topology: topology, secrets: secrets)
        let fitted = blueprint.containers.values.filter { $0.environment["RULES_PASSWORD"] != nil }
        #expect(fitted.count == 2)
        for container in fitted {
            #expect(container.labels["rules"] == "v1")
            #expect(container.environment["RULES_PASSWORD"]?.isSensitive == true)
        }
    }

    @Test("has its statements run in the manifest's database")
    func statements() throws {
        let desired = try Self.decode("rules: { allow: [ann, bob] }")
        let topology = Topology(desired: desired, members: [])
        guard case .known(let script) = DatabaseText(topology: topology).script else {
            Issue.record("the script is withheld")
            return
        }
        let end = script.reveal().split(separator: "\\connect ").last
        #expect(end?.hasPrefix("-reuse-previous=on 'postgresql:///app'\n") == true)
        #expect(
            end?.hasSuffix(
                """
                GRANT CONNECT ON DATABASE app TO ann;
                GRANT CONNECT ON DATABASE app TO bob;

                """) == true)
    }

    @Test("is loaded on each server, changed, loaded again after a cut, and removed")
    func lives() async throws {
        let clusters = try ["rules: { allow: [ann] }", "rules: { allow: [ann, bob] }", ""]
            .map(Self.decode)
        let ends = try await apart { () -> [[String]] in
            let time = VirtualTime()
            let world = Simulated(World(of: clusters[0], seed: Seed(1)), time: time)
            return time.run {
                var ends: [[String]] = []
                func apply(_ desired: Desired) async {
                    let controller = Controller(ends.count, in: world)
                    let end = await Process(desired: desired, controller: controller).run()
                    let steps = end.steps.map { String($0.prefix { $0 != " " }) }
                    ends.append(
                        end.failure.map { [$0] }
                            ?? steps.filter { step in
                                ["database:", "reload:rules", "remove-files"].contains(
                                    where: step.hasPrefix)
                            }.sorted()
                    )
                    await time.sleep(for: .seconds(60))
                }
                for desired in clusters.prefix(2) {
                    await apply(desired)
                    await apply(desired)
                }
                world.look { world in
                    let file = world.servers["node-1"]?.files[Rules.paths[0]]
                    let written = WrittenFile(
                        path: Rules.paths[0], file: file ?? WorldFile(content: "", mode: 0o644))
                    world.performHalf(.reload("rules", written), on: "node-1")
                }
                for desired in [clusters[1], clusters[1], clusters[2], clusters[2]] {
                    await apply(desired)
                }
                return ends
            } ?? []
        }
        let everywhere = ["database:app", "reload:rules@node-1", "reload:rules@node-2"]
        #expect(
            ends == [
                everywhere, [], everywhere, [], ["reload:rules@node-1"], [],
                ["remove-files:node-1", "remove-files:node-2"], [],
            ])
    }
}
