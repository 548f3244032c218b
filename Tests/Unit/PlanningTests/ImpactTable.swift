@testable import Core
import Foundation

/// The rows of `Impact/changes.txt`, which describes its own format.
enum ImpactTable {
    static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(
        path: "Impact")

    enum Edit: Int, CaseIterable { case add, change, remove, reorder }

    struct Row {
        var line: Int
        /// The key as written, possibly with braces.
        var keys: String
        /// The YAML that changes the base manifest for this row.
        var context: String
        var values: [String]
        var outcomes: [Edit: String]

        var paths: [[String]] { Self.expanded(keys).map { $0.components(separatedBy: ".") } }

        /// The row with its first edit that plans something, and with a reordering that is not harmless.
        var withOneEdit: Row {
            let first = Edit.allCases.first { !["-", "same", nil].contains(outcomes[$0]) } ?? .add
            var row = self
            row.outcomes = outcomes.filter { $0 == first || $0 == .reorder && $1.contains("!") }
            return row
        }

        private static func expanded(_ keys: String) -> [String] {
            guard let open = keys.firstIndex(of: "{"), let close = keys.firstIndex(of: "}") else {
                return [keys]
            }
            return keys[open..<close].dropFirst().split(separator: ",")
                .flatMap { expanded(keys.replacingCharacters(in: open...close, with: $0)) }
        }
    }

    static func text(of name: String) throws -> String {
        try String(contentsOf: folder.appending(path: name), encoding: .utf8)
    }

    static func value(_ yaml: String) throws -> JSONValue {
        try Scenario.parts(of: "value: \(yaml)")[0]["value"] ?? .null
    }

    static func rows() throws -> [Row] {
        var context = "{}"
        return try text(of: "changes.txt").components(separatedBy: "\n").enumerated().compactMap {
            index, line in
            if line.isEmpty || line.hasPrefix("with ") {
                context = line.isEmpty ? "{}" : String(line.dropFirst(5))
            }
            let cells = line.components(separatedBy: "|").map {
                $0.trimmingCharacters(in: .whitespaces)
            }
            guard !line.hasPrefix("#"), cells.count > 3 else { return nil }
            let outcomes = zip(Edit.allCases, cells[3...]).filter { !$1.isEmpty }
            return Row(
                line: index + 1, keys: cells[0], context: context, values: Array(cells[1...2]),
                outcomes: Dictionary(uniqueKeysWithValues: outcomes))
        }
    }

    private static let disruptions: [Disruption: String] = [
        .replicaRestart: "replica", .writePause: "pause", .outage: "outage", .dataLoss: "data-loss",
    ]
    private static let kinds: [Impact.Kind: String] = [
        .dataLost: "deleted", .backupsLost: "backups", .dataUnreachable: "detached",
        .irreversible: "final",
        .accessLost: "lost", .accessGained: "gained", .serviceInterruption: "restart",
        .reducedProtection: "risk",
        .lowerLimits: "limits", .changedBehavior: "behavior", .unknown: "unknown",
    ]

    /// A plan in the table's words.
    static func outcome(of plan: Plan) -> String {
        guard plan.blockers.isEmpty else { return "blocked" }
        guard let disruption = plan.steps.map(\.disruption).max() else { return "same" }
        let found = Set(plan.steps.flatMap(\.impacts).map(\.kind))
        let words =
            [disruptions[disruption]].compactMap(\.self)
            + Impact.Kind.allCases.filter(found.contains).map { kinds[$0] ?? "\($0)" }
            + plan.hazards.sorted().map { "!\($0.rawValue)" }
        return words.isEmpty ? "ok" : words.joined(separator: " ")
    }

    /// An outcome as the manual says it; `nil` for an invalid edit.
    static func words(_ outcome: String) -> String? {
        guard outcome != "-" else { return nil }
        let fixed = [
            "same": "no step", "ok": "no disruption", "blocked": "blocked",
        ]
        return outcome.components(separatedBy: " ").filter { $0 != "data-loss" }.map { word in
            fixed[word] ?? disruptions.first { $1 == word }?.key.words ?? kinds.first {
                $1 == word
            }?.key.words
                ?? "**`\(word.dropFirst())`**"
        }.joined(separator: ", ")
    }
}

extension JSONValue {
    /// The same value with another one at a path. Removing a value also removes the mappings that become empty.
    func replacing(at path: ArraySlice<String>, with value: JSONValue?) -> JSONValue? {
        guard let key = path.first else { return value }
        if var items = array, let index = Int(key) {
            items[index] = items[index].replacing(at: path.dropFirst(), with: value) ?? .null
            return .array(items)
        }
        var fields = object ?? [:]
        fields[key] = (fields[key] ?? .object([:])).replacing(at: path.dropFirst(), with: value)
        // A role or a database without settings is still declared.
        if fields[key] == nil, path.count > 1, ["app", "shop"].contains(key) {
            fields[key] = .object([:])
        }
        return fields.isEmpty ? nil : .object(fields)
    }
}
