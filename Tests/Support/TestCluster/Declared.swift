@testable package import Core

extension Desired {
    /// A small cluster in /opt, of which a test changes what it is about.
    ///
    /// - Parameter etcd: how many of the servers, from the first on, have a member of etcd.
    package static func small(
        _ name: ClusterName, on nodes: [Node], etcd: Int = 1, replicas: Int = 2
    ) -> Desired {
        Desired(
            name: name, project: Project(name: "\(name)", directory: "/opt/\(name)"), nodes: nodes,
            secrets: [:],
            etcd: Etcd(
                image: ImageReference("quay.io/coreos/etcd:v3.5.33"),
                members: nodes.prefix(etcd).enumerated().map {
                    EtcdMember(name: EtcdName("etcd-\($0 + 1)"), node: $1.name)
                }),
            postgres: Postgres(
                image: ImageReference("ghcr.io/zalando/spilo-17:4.0-p3"), database: "crm",
                replicas: replicas))
    }

    /// What the search of `import` finds of a cluster: its servers and members, and none of its settings.
    package func asFound(in topology: Topology) -> Desired {
        var known = self
        known.project.isDeclared = true
        known.secrets = [:]
        known.services = []
        known.components = Components()
        known.etcd = Etcd(image: ImageReference("matriarch"), members: etcd.members)
        known.postgres = Postgres(
            image: ImageReference("matriarch"), database: "", replicas: postgres.replicas,
            members: topology.members.map { PinnedMember(name: $0.name, node: $0.node) })
        return known
    }
}
