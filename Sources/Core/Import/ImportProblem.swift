/// Why a cluster cannot be imported.
package struct ImportProblem: Error, Equatable, Sendable {
    package var text: String
    init(_ text: String) { self.text = text }

    static func unseen(_ node: Node, _ reason: String) -> Self {
        Self(
            "\(node.address) could not be checked: \(reason). If ssh reaches it at another address,"
                + " name that: --node USER@ADDRESS")
    }

    /// - Parameter found: containers of Patroni that compose did not make.
    static func nothing(_ observed: Observed, _ found: [Neighbour]) -> Self {
        guard found.isEmpty else {
            return Self(
                "\(found.map(\.name).joined(separator: ", ")) was not made by docker compose, and"
                    + " Matriarch keeps compose projects only")
        }
        if let scope = observed.nodes.values.lazy.compactMap(\.value?.strangeScope).first {
            return Self(
                "Patroni of the cluster \(scope) answers there, and no container of it was found. If"
                    + " it is in a compose project, name that: --project NAME. Matriarch can't keep"
                    + " a Patroni outside of docker")
        }
        return Self("no Patroni runs there. For a new cluster: matriarch init")
    }
}
