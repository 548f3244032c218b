@testable import Core

/// What was done to servers, for whoever compares two stories.
struct Deed: Sendable {
    enum What: Sendable {
        case operation(Operation)
        /// By the member that was asked.
        case request(path: String, MemberName)
    }
    var at: Duration
    var node: NodeName
    var what: What
    /// It takes down a member that was no copy to rely on, or files that no container is made with.
    var isHarmless = false
    /// Members that were no healthy copies as it was done.
    var ill: Set<MemberName> = []
    /// Parts of secrets that went there.
    var secrets: Set<String> = []

    /// The same for the same deed in another story.
    var told: String {
        switch what {
        case .operation(let operation): operation.told
        case .request(let path, let member): "\(path) \(member)"
        }
    }
}

extension World {
    mutating func remember(_ operation: Operation, _ command: Command, on node: NodeName) {
        guard deeds != nil else { return }
        let text =
            switch command.script.input {
            case .none: ""
            case .plain(let text): text
            case .sensitive(let secret): secret.reveal()
            }
        let secrets = ["one", "two", "three", "four"].filter { text.contains(Leak.mark + $0) }
        var deed = Deed(at: now, node: node, what: .operation(operation), secrets: Set(secrets))
        deed.ill = oracle.members(in: self).filter { !oracle.isHealthyCopy($0, in: self) }
        switch operation {
        case .restart(let address):
            deed.isHarmless = deed.ill.contains(MemberName(address.service.rawValue))
        case .removeFiles(let paths):
            let services = servers[node]?.containers.keys.map { "env/\($0)." } ?? []
            let isFenced = servers[node]?.containers.values.contains { $0.spec.mounts.hasFence }
            deed.isHarmless = paths.allSatisfy { path in
                path == Fence.path
                    ? isFenced == false
                    : path.hasPrefix("env/") && !services.contains { path.hasPrefix($0) }
            }
        default: break
        }
        deeds?.append(deed)
    }

    mutating func remember(_ request: WebRequest) {
        guard deeds != nil, case .patroni(let member)? = endpoint(request.address) else { return }
        deeds?.append(
            Deed(
                at: now, node: request.address.node,
                what: .request(path: request.address.path, member)))
    }
}
