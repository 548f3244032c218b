import TestCluster
import Testing

@testable import Core

/// Three servers with a member each, made by a person.
struct People {
    private static let nodes = (1...3).map {
        Node(name: NodeName("db-\($0)"), address: "10.0.0.\($0)")
    }

    var desired: Desired
    var observed: Observed
    let secrets: Secrets

    init(_ adjust: (inout Desired) -> Void = { _ in }) throws {
        desired = .small("shop", on: Self.nodes, etcd: 3)
        desired.components = Components(
            HAProxy(image: ImageReference("haproxy:3.0"), nodes: ["db-1"]))
        adjust(&desired)
        secrets = RoundTripTests.secrets(of: desired)
        observed = try RoundTripTests.servers(of: desired, secrets)
        for node in desired.nodes {
            change(node.name) { shown in
                shown.files = [:]
                for index in shown.containers.indices {
                    shown.containers[index].managedBy = nil
                    shown.containers[index].labels = [:]
                }
            }
        }
    }

    mutating func change(_ node: NodeName, _ edit: (inout ObservedNode) -> Void) {
        observed.nodes[node] = observed.nodes[node]?.map {
            var shown = $0
            edit(&shown)
            return shown
        }
    }

    mutating func change(
        container service: ServiceName, _ edit: (inout ObservedContainer) -> Void
    ) {
        for node in desired.nodes {
            change(node.name) { shown in
                for index in shown.containers.indices
                where shown.containers[index].service == service {
                    edit(&shown.containers[index])
                }
            }
        }
    }

    mutating func add(_ container: ObservedContainer) {
        change("db-1") { $0.containers.append(container) }
    }

    func known() throws -> Desired {
        let first = try Planner.propose(desired: desired, secrets: secrets, observed: observed)
        return RoundTripTests.known(of: desired, first.topology)
    }

    func imported() throws -> ImportedManifest {
        ImportedManifest(of: try known(), observed, databases: ["shop", "postgres"])
    }

    /// Steps that touch a container, by the manifest that was written.
    func disturbed(by manifest: ImportedManifest) throws -> [String] {
        let decoded = ManifestDecoder.decode(Array(manifest.text.utf8), file: "cluster.yaml")
        let again = try #require(decoded.clusters.first, "\(decoded.problems) \(manifest.text)")
        let plan = try Planner.propose(
            desired: again, secrets: manifest.secrets, observed: observed
        ).plan
        return plan.blockers.map(\.seen)
            + plan.steps.map(\.id.rawValue).filter { $0.hasPrefix("recreate:") }.sorted()
    }
}

func container(_ service: ServiceName, _ image: String) -> ObservedContainer {
    ObservedContainer(
        id: "0123456789abcdef", service: service, image: ImageReference(image),
        imageID: "sha256:\(image)", networks: ["shop_default"])
}
