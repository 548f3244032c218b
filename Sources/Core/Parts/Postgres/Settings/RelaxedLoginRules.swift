/// Finds manifest changes that admit logins which the running cluster refuses.
extension Situation {
    /// Whether TLS becomes optional for some clients, or a role's `from` or `tls` is lifted or widened.
    func findRelaxedLoginRules() -> Bool {
        poolerStopsRequiringTLS
            || topology.members.contains { member in
                guard case .present(let live, let changes) = standing(member.address),
                    !changes.isEmpty || inPlace[member.address] != nil,
                    let spec = blueprint.spec(member.address)
                else { return false }
                return relaxesRules(of: live, to: spec)
            }
    }

    private var poolerStopsRequiringTLS: Bool {
        guard let pooler = desired.components[Pooler.self], desired.tls?.isRequired != true
        else { return false }
        return pooler.nodes.contains { name in
            Pooler.paths.contains {
                node(name)?.files[$0]?.content.reveal()?.holds("client_tls_sslmode = require")
                    == true
            }
        }
    }

    private func relaxesRules(of live: ObservedContainer, to spec: ContainerSpec) -> Bool {
        // Rules that the manifest writes itself are shown in the plan, and are not interpreted.
        guard AccessRules(of: desired) == nil else { return false }
        func declared(_ variable: String) -> String? {
            switch spec.environment[variable] {
            case .known(let text): text.reveal()
            case .masked(let text): text
            case .withheld, nil: nil
            }
        }
        func rules(in settings: String?) -> [String] {
            let json = settings.flatMap { JSONValue(spiloConfiguration: $0) }
            return (json?["postgresql"]?["pg_hba"]?.array ?? []).compactMap(\.string)
        }
        let old = rules(in: live.variable(Spilo.variables.configuration)?.reveal())
        let new = rules(in: declared(Spilo.variables.configuration))
        let allowsPlain = declared(PlainConnections.variable)?.isEmpty == false
        if allowsPlain {
            if live.variable(PlainConnections.variable)?.matches("") ?? true { return true }
            // Until now only private networks could connect without TLS.
            if !live.isWithoutAccessRules, new.isEmpty || new.contains(RoleRules.standIn),
                desired.isReachedByStrangers(
                    ContainerAddress(spec.service, on: spec.node), spec.role, through: [])
            {
                return true
            }
        }
        let roles = RoleRules.roles(in: new, of: desired)
        return RoleRules.roles(in: old, of: desired).contains { name, before in
            if before.needsTLS, allowsPlain, roles[name]?.needsTLS != true { return true }
            guard let admitted = before.from else { return false }
            return roles[name]?.from?.allSatisfy { network in
                admitted.contains { $0 == network || $0.includes(network: network) }
            } != true
        }
    }
}
