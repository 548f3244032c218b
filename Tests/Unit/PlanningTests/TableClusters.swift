@testable import Core

/// The clusters before and after the edits of the impact table. Many edits lead to the same declared state, which is
/// built only once.
struct TableClusters {
    struct Edit {
        var kind: ImpactTable.Edit
        var key: String
        var line: Int
        var outcome: String
        /// `nil` for an invalid manifest.
        var old: RunningCluster?
        var new: RunningCluster?

        var place: String { "changes.txt:\(line): \(kind) \(key)" }
    }

    private let base: JSONValue
    private var manifests: [JSONValue: RunningCluster?] = [:]
    private var clusters: [Desired: RunningCluster] = [:]

    init() throws {
        base = .object(try Scenario.parts(of: ImpactTable.text(of: "cluster.yaml"))[0])
    }

    mutating func edits(of row: ImpactTable.Row) throws -> [Edit] {
        let manifest = base.changed(by: try ImpactTable.value(row.context))
        let values = try row.values.map(ImpactTable.value)
        return row.paths.flatMap { path in
            row.outcomes.sorted { $0.key.rawValue < $1.key.rawValue }.map { kind, outcome in
                let sides: [JSONValue?] =
                    switch kind {
                    case .add: [nil, values[0]]
                    case .change: values
                    case .remove: [values[0], nil]
                    case .reorder: [values[0], .array(values[0].array?.reversed() ?? [])]
                    }
                let pair = sides.map {
                    cluster(manifest.replacing(at: path[...], with: $0) ?? .null)
                }
                return Edit(
                    kind: kind, key: path.joined(separator: "."), line: row.line, outcome: outcome,
                    old: pair[0], new: pair[1])
            }
        }
    }

    private mutating func cluster(_ manifest: JSONValue) -> RunningCluster? {
        if let known = manifests[manifest] { return known }
        let cluster = RunningCluster(manifest).map { clusters[$0.desired] ?? $0 }
        if let cluster { clusters[cluster.desired] = cluster }
        manifests[manifest] = .some(cluster)
        return cluster
    }
}
