extension Look {
    /// The check of `verify` for what `prepare` does about reboots; `nil` if the cluster needs none of that.
    package func rebootCheck(_ facts: [NodeName: Reading<ServerFacts>]) -> Promise? {
        let name = "servers are ready for a reboot"
        let hasOthers = topology.desired.nodes.count > 1
        let nodes = topology.desired.nodes.map(\.name).filter {
            hasOthers || !publishedAddresses(on: $0).isEmpty
        }
        guard !nodes.isEmpty else { return nil }
        func missing(on node: NodeName) -> [String] {
            publishedAddresses(on: node).compactMap {
                facts[node]?.value?.missingSetting(forLate: $0)
            }
        }
        var faults: [String] = []
        let exposed = nodes.filter { !missing(on: $0).isEmpty }
        if let setting = exposed.first.flatMap({ missing(on: $0).first }) {
            faults.append(
                "\(setting) is not permanently enabled on \(exposed.map(\.rawValue).abridged)")
        }
        let abrupt = nodes.filter { hasOthers && facts[$0]?.value?.lacksHandover == true }
        if !abrupt.isEmpty {
            faults.append(
                "matriarch-handover.service is not enabled on \(abrupt.map(\.rawValue).abridged)")
        }
        guard faults.isEmpty else {
            return Promise(
                code: .checkReboot, name, .broken, faults.joined(separator: "; "),
                remedy: "run matriarch prepare, or see matriarch explain check-reboot")
        }
        if let unknown = nodes.first(where: { facts[$0]?.value == nil }) {
            return Promise(code: .checkReboot, name, .unknown, "\(unknown) could not be checked")
        }
        return Promise(
            code: .checkReboot, name, .holds, "containers can start before their address exists")
    }
}
