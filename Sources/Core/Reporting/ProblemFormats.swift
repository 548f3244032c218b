/// The problems of manifests, for people and for machines.
package enum ProblemFormats {
    /// A line each, in the form that editors and CI systems link to the place.
    package static func text(_ problems: [Problem], style: Style = .plain) -> String {
        problems.map { problem in
            let severity = problem.severity.rawValue + ":"
            let paint: Style.Paint = problem.severity == .error ? .boldRed : .yellow
            return "\(problem.place) ".safeForTerminal + style.paint(severity, paint)
                + " \(problem.message)".safeForTerminal + "\n"
        }.joined()
    }

    /// `clusters`: those that can be used.
    package static func json(_ problems: [Problem], clusters: [Desired]) -> String {
        JSONValue.object([
            "format_version": .string("1.0"),
            "problems": .array(
                problems.map {
                    .fields([
                        "file": .string($0.file), "line": .int(Int64($0.line)),
                        "column": .int(Int64($0.column)), "severity": .string($0.severity.rawValue),
                        "found": .string($0.found), "expected": $0.expected.map { .string($0) },
                        "hint": $0.hint.map { .string($0) },
                    ])
                }),
            "clusters": .array(
                clusters.map {
                    .object([
                        "name": .string($0.name.rawValue), "nodes": .int(Int64($0.nodes.count)),
                        "members": .int(Int64($0.postgres.memberCount)),
                    ])
                }),
        ]).prettyText
    }

    /// Commands of GitHub's runner, which shows each problem at its line of the pull request.
    package static func github(_ problems: [Problem]) -> String {
        problems.map { problem in
            let place =
                "file=\(escaped(problem.file, isProperty: true)),line=\(problem.line)"
                + ",col=\(problem.column)"
            return "::\(problem.severity.rawValue) \(place)::\(escaped(problem.message))\n"
        }.joined()
    }

    private static func escaped(_ text: String, isProperty: Bool = false) -> String {
        let line = text.safeForTerminal.with("%25", inPlaceOf: "%")
        return isProperty
            ? line.with("%3A", inPlaceOf: ":").with("%2C", inPlaceOf: ",") : line
    }
}
