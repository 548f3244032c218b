/// The PostgreSQL parameters that a cluster has once its manifest is applied.
struct ParametersInForce {
    private let postgres: Postgres
    private let running: JSONValue?
    private let overrides: [SettingOverride]

    /// - Parameter observed: `nil` leaves only what the manifest declares.
    init(_ topology: Topology, _ observed: Observed?) {
        postgres = topology.desired.postgres
        running =
            observed.flatMap {
                $0.configuration?.value?.merged(with: SettingResets(topology, $0).patch)
            }?["postgresql"]?["parameters"]
        let activity = observed?.leader.flatMap { observed?.activity?[$0]?.value }
        overrides = (activity?.overrides ?? []).filter(\.isSystem)
    }

    /// The value from `ALTER SYSTEM` on the leader, the manifest or Patroni, in this order; `nil` for the default.
    subscript(name: String) -> String? {
        overrides.first { $0.name == name }?.value ?? postgres.parameter(name)?.plainText
            ?? undeclared(name)
    }

    /// The value that Patroni keeps or returns to, if the manifest does not have the parameter.
    func undeclared(_ name: String) -> String? {
        postgres.configuration["postgresql"]?["parameters"]?[name] == nil
            ? running?[name].flatMap { $0 == .null ? nil : $0.plainText } : nil
    }

    func isDeclared(_ name: String) -> Bool { postgres.parameter(name)?.plainText == self[name] }

    func size(_ name: String) -> ByteCount? { Self.size(self[name], of: name) }

    func count(_ name: String) -> Int64? {
        self[name].flatMap { Int32($0) }.flatMap { $0 < 0 ? nil : Int64($0) }
    }

    /// `nil` for a value that is negative or not a size.
    static func size(_ value: String?, of name: String) -> ByteCount? {
        value.flatMap { Parameter.known[name]?.unit?.amount($0) }.flatMap {
            $0 >= 0 ? ByteCount(Int64(min($0, 1e13))) : nil
        }
    }

    var workMemory: ByteCount { size("work_mem") ?? .mebibytes(4) }
    var maintenanceMemory: ByteCount { size("maintenance_work_mem") ?? .mebibytes(64) }
}
