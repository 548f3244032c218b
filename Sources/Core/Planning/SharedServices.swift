/// Members of Postgres or etcd whose services have other names than they. One compose file for all servers has
/// one name for the members on them. They know each other by names of their own, so they work; but a plan can't
/// tell them apart until the manifest says whose service that is.
struct SharedServices {
    /// What the member on each server calls itself, by the service.
    private let names: [ServiceName: [NodeName: String]]

    /// S14: who has the name of its service is the member of that name, whatever others call theirs.
    init(_ desired: Desired, _ nodes: [NodeName: Reading<ObservedNode>]) {
        var names: [ServiceName: [NodeName: String]] = [:]
        for (node, reading) in nodes where desired.mayHoldMembers(node) {
            for container in reading.value?.containers ?? []
            where names[container.service]?[node] == nil {
                let isEtcd = desired.isEtcd(container)
                guard isEtcd || desired.isMember(container, isKnown: false) else { continue }
                names[container.service, default: [:]][node] =
                    isEtcd ? container.etcdName : container.patroniName.rawValue
            }
        }
        // Nobody has a name yet while a cluster is searched for.
        let isSearch = desired.etcd.members.isEmpty && desired.postgres.members.isEmpty
        self.names = names.filter { service, members in
            let isToldApart =
                Set(members.values).count == members.count
                && members.values.allSatisfy {
                    ($0 != service.rawValue || isSearch) && ServiceName($0).isPlain
                }
            return isToldApart
                && (members.count > 1
                    || members.allSatisfy { node, name in
                        let isEtcd = nodes[node]?.value?.container(service).map(desired.isEtcd)
                        return desired.has(ServiceName(name), isEtcd: isEtcd == true, on: node)
                            && nodes[node]?.value?.container(ServiceName(name)) == nil
                    })
        }
    }

    var isEmpty: Bool { names.isEmpty }

    /// The name of the member that a container runs.
    func name(of container: ObservedContainer, on node: NodeName) -> String {
        names[container.service]?[node] ?? container.service.rawValue
    }

    static func refuse(_ draft: Draft) {
        let situation = draft.situation
        let shared = SharedServices(situation.desired, situation.observed.nodes)
        guard !shared.isEmpty else { return refuseOthers(draft) }
        draft.dropSteps()
        // etcd keeps its name. Where the Patroni beside it has the same, the member is called by its service.
        let ofEtcd = Set(
            situation.observed.nodes.values.flatMap { $0.value?.containers ?? [] }
                .filter(situation.desired.isEtcd).map(\.etcdName))
        for (service, members) in shared.names.sorted(by: { $0.key < $1.key }) {
            let members = members.sorted { $0.key < $1.key }
            let isEtcd = members.contains { member in
                situation.node(member.key)?.container(service).map(situation.desired.isEtcd) == true
            }
            let seen = members.map { "\($0.value) on \($0.key)" }.joined(separator: ", ")
            let lines = members.enumerated().map { index, member in
                // Without a hostname Patroni has a number of docker's for it.
                let id = situation.node(member.key)?.container(service)?.id ?? ""
                let isTaken = !isEtcd && ofEtcd.contains(member.value)
                let name =
                    isTaken || id.hasPrefix(member.value) ? "\(service)-\(index + 1)" : member.value
                return "\(name): { node: \(member.key), service: \(service) }"
            }
            draft.block(
                code: .serviceNameMismatch, service,
                seen: members.count > 1
                    ? "several members use this compose service name: \(seen)"
                    : "this compose service runs the member \(seen)",
                expected: "the manifest to declare each member with its service name",
                remedy: "Leave these members running, because they belong to the cluster."
                    + " Declare them under \(isEtcd ? "etcd" : "postgres").members:"
                    + " \(lines.joined(separator: ", "))")
        }
    }

    /// Compose would start a second container beside one that has another service's name.
    private static func refuseOthers(_ draft: Draft) {
        let situation = draft.situation
        for (address, spec) in situation.blueprint.containers.sorted(by: { $0.key < $1.key }) {
            let containers = situation.node(address.node)?.containers ?? []
            for container in containers
            where container.service == address.service
                && container.composeService != spec.composeService
            {
                draft.block(
                    code: .serviceNameMismatch, address,
                    seen: "its compose service is named \(container.composeService)",
                    expected: "the service name \(spec.composeService), as in the manifest",
                    remedy: "A running service cannot be renamed. "
                        + (container.composeService == address.service
                            ? "Remove its service key"
                            : "Set service: \(container.composeService) for it")
                        + " in the manifest.")
            }
        }
    }
}

extension Desired {
    /// Whether the manifest has a member of this name there.
    fileprivate func has(_ member: ServiceName, isEtcd: Bool, on node: NodeName) -> Bool {
        isEtcd
            ? etcd.members.contains { $0.name.service == member && $0.node == node }
            : postgres.members.contains { $0.name.service == member && $0.node == node }
    }
}

extension ObservedContainer {
    fileprivate var etcdName: String {
        variable("ETCD_NAME")?.reveal() ?? patroniName.rawValue
    }
}
