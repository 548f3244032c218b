/// With `synchronous_mode_strict` every commit waits until a standby has it: without one nobody can
/// write. Patroni takes any that streams where none may be synchronous. Postgres' own
/// `synchronous_standby_names` does the same where Patroni has no such mode.
struct StrictMode {
    private(set) var configuration: JSONValue
    /// Whoever streams or leads.
    private var copies: Set<MemberName>

    init(_ health: ClusterHealth) {
        configuration = health.observed.configuration?.value ?? .null
        copies = Set(health.members.values.filter(\.isHealthy).map(\.name))
        // One that did not answer here may be there for the leader.
        let followers = health.leading?.answer?.replication ?? [:]
        copies.formUnion(
            followers.filter { $0.value.state == "streaming" }.keys.map { MemberName($0) }
                .filter {
                    health.isMember($0)
                        || Self.setting(in: health.observed.configuration?.value)
                            == Self.standbyNames
                })
    }

    /// - Parameter member: taken down.
    func stopsWrites(to leader: MemberName, without member: MemberName? = nil) -> Bool {
        Self.isOn(configuration) && !copies.contains { $0 != leader && $0 != member }
    }

    static func isOn(_ configuration: JSONValue?) -> Bool { setting(in: configuration) != nil }

    /// The setting that makes commits wait; `nil`: none does.
    static func setting(in configuration: JSONValue?) -> String? {
        if Rules.synchronousStandbys(configuration) > 0 {
            return Rules.isOn(configuration?[ofPatroni]) ? ofPatroni : nil
        }
        let names = configuration?["postgresql"]?["parameters"]?[standbyNames]
        return names?.string?.contains { $0 != " " } == true ? standbyNames : nil
    }

    static let ofPatroni = "synchronous_mode_strict"
    static let standbyNames = "synchronous_standby_names"

    mutating func configure(_ patch: JSONValue) {
        configuration = configuration.merged(with: patch)
    }

    /// As the step leaves the cluster.
    mutating func follow(_ step: Step) {
        switch step.action {
        case .patroni(.configure(let patch)): configure(patch)
        case .container(.stop, _, .postgres(let member)),
            .container(.remove, _, .postgres(let member)):
            copies.remove(member)
        default: break
        }
        switch step.done {
        case .streaming(let member, _), .memberHealthy(let member, _): copies.insert(member)
        default: break
        }
    }
}

extension ClusterHealth {
    fileprivate func isMember(_ name: MemberName) -> Bool {
        members[name] != nil
            || observed.views.values.contains {
                $0.value?.members.contains { $0.name == name } == true
            }
    }

    /// Without a replica, Patroni's strict mode lets any replication client confirm commits.
    var foreignConfirmation: String? {
        guard Rules.synchronousStandbys(observed.configuration?.value) > 0 else { return nil }
        let clients = (leading?.answer?.replication ?? [:]).filter {
            ["sync", "quorum"].contains($0.value.syncState) && !isMember(MemberName($0.key))
        }
        return clients.keys.min().map {
            "the replication client \($0.cut(toBytes: 64).printable) confirms commits instead of a replica, so new rows exist on only one server"
        }
    }

    /// For what nobody can write though a member leads; `nil` where that is not so.
    var whyWritesWait: String? {
        guard let leader, leading?.serves == true,
            StrictMode(self).stopsWrites(to: leader)
        else { return nil }
        let setting = StrictMode.setting(in: observed.configuration?.value) ?? "the configuration"
        return "\(setting) requires a standby, and no replica is streaming from \(leader)"
    }
}
