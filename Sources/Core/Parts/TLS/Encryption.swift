/// Where a cluster stands on its way to TLS, or to another authority: what its containers are made of in this plan.
struct Encryption: Hashable, Sendable {
    /// The declared authority's key; `nil`: the plan is made without secrets.
    var authority: String?
    /// Members of Postgres that were made without certificates. etcd lets them in as long as there is one.
    var plainMembers: Set<MemberName> = []
    /// Whose certificates count on each server once the plan is applied.
    var signers: [NodeName: [String]] = [:]
    /// Former authorities count no more.
    var endsFormer = false
}

extension Encryption {
    /// - Parameter mayEndFormer: that was accepted.
    init(
        _ desired: Desired, _ observed: Observed, authority: String? = nil,
        mayEndFormer: Bool = false
    ) {
        self.authority = authority
        guard desired.tls != nil else { return }
        let nodes = observed.nodes.compactMapValues(\.value)
        for (name, node) in nodes where desired.mayHoldMembers(name) {
            for container in node.containers
            where !container.hasCertificates && desired.isMember(container, isKnown: false) {
                plainMembers.insert(MemberName(container.service.rawValue))
            }
        }
        let held = nodes.compactMapValues(\.certificates).filter { !$0.value.signers.isEmpty }
        let hasSignedAll = held.values.allSatisfy {
            $0.own.values.allSatisfy { $0.signer == authority }
        }
        endsFormer =
            mayEndFormer && authority != nil && hasSignedAll && nodes.count == desired.nodes.count
        for node in desired.nodes.map(\.name) {
            // S14: no server brings an authority to another one.
            let kept = endsFormer ? [] : held[node]?.signers ?? []
            signers[node] = Set(kept + [authority].compactMap(\.self)).sorted()
        }
    }

    /// For whoever reads the authorities at its start alone: it is recreated or reloaded when this changes.
    /// - Parameter node: `nil`: all of them.
    func mark(on node: NodeName?) -> String {
        let keys = signers.filter { node == nil || $0.key == node }.values.joined()
        let marks = Set(keys).sorted().map { $0.prefix(8) }
        return "authority " + (marks.isEmpty ? "to come" : marks.joined(separator: " and "))
    }
}

extension Topology {
    /// - Throws: where the secrets make no authority.
    mutating func learnAuthority(
        from secrets: Secrets?, _ observed: Observed, mayEndFormer: Bool
    ) throws(BlueprintError) {
        do throws(Authority.Problem) {
            guard let authority = try Authority(of: desired, secrets) else { return }
            encryption = Encryption(
                desired, observed, authority: authority.identifier, mayEndFormer: mayEndFormer)
        } catch {
            throw BlueprintError(problems: [error.description])
        }
    }
}
