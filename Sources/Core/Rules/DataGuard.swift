/// S6: no container is removed while it holds data that its volumes do not.
extension Rules {
    /// What the removal of a PostgreSQL member's container does to its data.
    enum DataFate: Equatable {
        case kept
        /// The member is broken, and either another member has this data or nothing more can be found out. The
        /// removal requires `--accept data-loss`.
        case expendable(String)
        case lost([StrayData])
        /// The inventory is incomplete, for this reason.
        case unknown(String)
    }

    /// - Parameter next: the mounts of the container that replaces it; `nil` if none does.
    static func fate(
        ofDataIn container: ObservedContainer, next: [VolumeMount]?, _ health: ClusterHealth
    ) -> DataFate {
        let name = MemberName(container.service.rawValue)
        // Only a recreation is a repair.
        let isRepair = next != nil && !health[name].isSound
        let copies = health.members.values.filter { $0.name != name && $0.isHealthy }
        var container = container
        let gap = container.dataPlaces.reason
        if gap != nil, isRepair {
            // Replication gives all members the same tablespaces, so a healthy member can answer for this one.
            let services = copies.map(\.name.service)
            let places = health.observed.nodes.sorted { $0.key < $1.key }
                .flatMap { $0.value.value?.containers ?? [] }
                .filter { services.contains($0.service) }
                .compactMap(\.dataPlaces.value).first
            container.dataPlaces = .known((places ?? []).filter { $0.kind == .tablespace })
        }
        let strays = container.strayData(as: .postgres(name), next: next)
        if !strays.isEmpty {
            return isRepair && !copies.isEmpty ? .expendable(strays.text) : .lost(strays)
        }
        guard let gap, !isRepair || copies.isEmpty else { return .kept }
        let reason = "the locations of its data could not be read: \(gap)"
        return isRepair ? .expendable(reason) : .unknown(reason)
    }

    func keepsData(_ address: ContainerAddress, next: [VolumeMount]?, acceptsLoss: Bool) -> Verdict
    {
        onNode(address) { container in
            guard let container else { return .holds }
            func refusal(_ reason: String) -> String {
                "the container of \(address) was left unchanged, because \(reason). Run plan again"
            }
            switch Self.fate(ofDataIn: container, next: next, health) {
            case .kept: return .holds
            case .expendable where acceptsLoss: return .holds
            case .lost(let strays): return .refused(refusal(strays.text))
            case .expendable(let reason), .unknown(let reason):
                return .failing(refusal(reason), patience: .seconds(60))
            }
        }
    }
}

extension [StrayData] {
    var text: String { map(\.description).abridged }
}
