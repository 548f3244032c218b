/// Why a cluster cannot be imported.
package struct ImportProblem: Error, Equatable, Sendable {
    package var text: String
    init(_ text: String) { self.text = text }

    static func unseen(_ node: Node, _ reason: String) -> Self {
        Self(
            "\(node.address) could not be checked: \(reason). If SSH reaches the server at another"
                + " address, pass that address with --node USER@ADDRESS")
    }

    /// - Parameter found: containers of Patroni that compose did not make.
    static func nothing(_ observed: Observed, _ found: [Neighbour]) -> Self {
        guard found.isEmpty else {
            return Self(
                "\(found.map(\.name).joined(separator: ", ")) was not created by Docker Compose, and"
                    + " Matriarch manages only Compose projects")
        }
        if let scope = observed.nodes.values.lazy.compactMap(\.value?.strangeScope).first {
            return Self(
                "Patroni is running for the cluster \(scope), but its container was not found. If it"
                    + " runs in a Compose project, pass --project NAME. Matriarch cannot manage"
                    + " Patroni outside Docker")
        }
        return Self(
            "Patroni is not running on the given servers. To create a new cluster, run matriarch init"
        )
    }
}
