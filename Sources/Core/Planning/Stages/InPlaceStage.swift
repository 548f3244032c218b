/// What running containers get without a restart: limits, and settings that Patroni reloads.
struct InPlaceStage: Stage {
    let draft: Draft

    func plan() {
        var last: [StepID] = []
        // The leader last: rules of access that can't be read are refused by a replica first.
        let leader = situation.health.leader?.service
        let all = situation.inPlace.sorted { $0.key < $1.key }
        for (address, changes) in all.puttingLast({ $0.key.service == leader }) {
            guard let role = situation.blueprint.spec(address)?.role else { continue }
            let settings = changes.filter(\.isOfEnvironment)
            if !settings.isEmpty {
                // One after the other: rules of access that one can't read reach no second one.
                last = [
                    draft.add(
                        "reload:\(address.service)@\(address.node)",
                        .container(.reload(), address, role),
                        because: settings.flatMap {
                            RoleRules.causes(of: $0, in: situation.desired)
                        },
                        after: draft.prepared + draft.etcd + last, guards: [.clusterSettled],
                        done: .commandSucceeded, limit: .seconds(660))
                ]
            }
            let limits = changes.filter { !$0.isOfEnvironment }
            guard !limits.isEmpty else { continue }
            draft.add(
                "limit:\(address.service)@\(address.node)", .container(.limit, address, role),
                because: limits.map(\.cause), after: draft.prepared, done: .commandSucceeded,
                limit: .seconds(60))
            if case .postgres(let name) = role, limits.contains(where: { $0.field == .memory }) {
                draft.advise(
                    code: .sharedBuffersUnchanged,
                    "\(name): shared_buffers keeps its current value until the container"
                        + " is next recreated, for example for a new image")
            }
        }
    }
}
