/// The explanations of problem codes, as `matriarch explain` prints them and as docs/reference/problems.md has them.
package enum ProblemReference {
    /// Every code, in the order of the reference page.
    package static var codes: [ProblemCode] { ProblemCode.topics.flatMap(\.codes) }

    /// Everything that can be explained: the codes, the kinds of concern, and the hazards.
    package static var names: [String] {
        codes.map(\.id) + Concern.Kind.allCases.map(\.rawValue) + hazards.map(\.id)
    }

    private static var hazards: [ProblemCode] { Hazard.allCases.sorted().map(\.explanation) }

    /// The codes with which concerns of this kind are reported.
    package static func codes(of kind: Concern.Kind) -> [ProblemCode] {
        codes.filter { $0.kinds.contains(kind) }
    }

    /// The names that an unknown name may stand for: the nearest spelling, or else up to five that contain it.
    package static func suggestions(for name: String) -> [String] {
        let (names, wanted) = (names, name.lowercased())
        // `Suggestion` reads only the start of a long list, so each name is tried alone first.
        let close = names.filter { Suggestion.nearest(to: name, in: [$0]) != nil }
        if let nearest = Suggestion.nearest(to: name, in: close) { return [nearest] }
        return wanted.count < 3 ? [] : Array(names.filter { $0.contains(wanted) }.prefix(5))
    }

    // MARK: - Text

    /// The title, cause and remedy of a code. Prose is wrapped to `width` columns; commands never are.
    package static func text(of code: ProblemCode, width: Int) -> String {
        func body(_ text: String) -> [String] {
            text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line in
                if line.isEmpty { return [""] }
                if line.hasPrefix(" ") { return ["  " + line] }
                return wrap(line, after: "  ", indent: line.hasPrefix("- ") ? 4 : 2, width: width)
            }
        }
        var lines = wrap(code.title[...], after: "\(code.id): ", indent: 2, width: width)
        lines += ["", "Cause"] + body(code.cause)
        lines += ["", "Remedy"] + body(code.remedy)
        if !code.kinds.isEmpty {
            let kinds = code.kinds.map(\.rawValue).joined(separator: ", ")
            lines += ["", "Kind in alerts and metrics: \(kinds)"]
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// The codes of one kind of concern, with their titles.
    package static func text(of kind: Concern.Kind, width: Int) -> String {
        list("Problems of the kind \(kind.rawValue)", codes(of: kind), width: width) + footer
    }

    /// All codes by topic, with their titles.
    package static func index(width: Int) -> String {
        ProblemCode.topics.filter { !$0.codes.isEmpty }
            .map { list($0.title, $0.codes, width: width) }.joined(separator: "\n")
            + "\n" + list("Hazards", hazards, width: width) + footer
    }

    private static let footer = "\nFor the cause and the remedy, run: matriarch explain CODE\n"

    private static func list(_ title: String, _ codes: [ProblemCode], width: Int) -> String {
        let column = min(codes.map(\.id.count).max() ?? 0, 32)
        let lines = codes.flatMap { code in
            let gap = String(repeating: " ", count: max(column - code.id.count, 0) + 2)
            return wrap(
                code.title[...], after: "  \(code.id)\(gap)", indent: column + 4, width: width)
        }
        return ([title] + lines).joined(separator: "\n") + "\n"
    }

    /// Breaks a line between words. A short `code span` stays on one line, so that it can be copied.
    private static func wrap(
        _ text: Substring, after start: String, indent: Int, width: Int
    ) -> [String] {
        var pieces: [String] = []
        for word in text.split(separator: " ") {
            if let last = pieces.last, !last.count(where: { $0 == "`" }).isMultiple(of: 2),
                indent + last.count + 1 + word.count <= width
            {
                pieces[pieces.count - 1] += " " + word
            } else {
                pieces.append(String(word))
            }
        }
        var lines = [start + (pieces.first ?? "")]
        for piece in pieces.dropFirst() {
            if lines[lines.count - 1].count + 1 + piece.count > width {
                lines.append(String(repeating: " ", count: indent) + piece)
            } else {
                lines[lines.count - 1] += " " + piece
            }
        }
        return lines
    }

    // MARK: - JSON

    /// An array with one object for each code, also when there is only one.
    package static func json(_ codes: [ProblemCode]) -> JSONValue {
        .array(
            codes.map { code in
                let topic = ProblemCode.topics.first { $0.codes.contains(code) }
                return .object([
                    "code": .string(code.id), "title": .string(code.title),
                    "topic": .string(topic?.title ?? ""),
                    "kinds": .array(code.kinds.map { .string($0.rawValue) }),
                    "cause": .string(code.cause), "remedy": .string(code.remedy),
                ])
            })
    }

    // MARK: - Markdown

    /// The whole reference, which the manual splits by topic. Its anchors are `#the-code` and `#kind-replica`; alert rules link to the latter.
    package static var page: String {
        var parts = [introduction + "\n", "## Index by kind\n"]
        parts += Concern.Kind.allCases.sorted { $0.rawValue < $1.rawValue }.map { markdown(of: $0) }
        for topic in ProblemCode.topics where !topic.codes.isEmpty {
            parts += ["## \(topic.title)\n"] + topic.codes.map { markdown(of: $0) }
        }
        parts += ["## Hazards\n"] + hazards.map { markdown(of: $0) }
        return parts.joined(separator: "\n")
    }

    private static let introduction = """
        # Problem codes

        <!-- Generated by `matriarch explain --format markdown`. Tests/Integration/Manual/draw updates this page. -->

        Every blocker, concern and note, and every check of `verify`, has a code, which appears in both text and JSON \
        output. The wording of a message may change in any release, but a code keeps its meaning. To read an \
        explanation in a terminal, run `matriarch explain CODE`.

        Alerts and metrics are labeled with a *kind*, which covers several codes. If you came here from an alert, run \
        `matriarch status` to see the exact code, or start from the index below.
        """

    /// The section of the reference page for a kind of concern.
    package static func markdown(of kind: Concern.Kind) -> String {
        let items = codes(of: kind).map { "- [`\($0.id)`](#\($0.id)): \($0.title)\n" }
        return "### Kind: \(kind.rawValue)\n\n" + items.joined()
    }

    /// The section of the reference page for a code.
    package static func markdown(of code: ProblemCode) -> String {
        let kinds = code.kinds.map { "[`\($0.rawValue)`](#kind-\($0.rawValue))" }
        let suffix = kinds.isEmpty ? "" : " Kind: \(kinds.joined(separator: ", "))."
        return """
            ### \(code.id)

            \(code.title).\(suffix)

            \(markdown(code.cause, labeled: "Cause"))

            \(markdown(code.remedy, labeled: "Remedy"))

            """
    }

    /// Turns indented lines into code blocks, and the names of pages into links.
    private static func markdown(_ text: String, labeled label: String) -> String {
        let start = "**\(label).**" + (text.hasPrefix(" ") || text.hasPrefix("- ") ? "\n\n" : " ")
        let lines = (start + text).split(separator: "\n", omittingEmptySubsequences: false)
        let margin = lines.map { $0.prefix { $0 == " " }.count }.filter { $0 > 0 }.min() ?? 0
        var result: [String] = []
        for line in lines {
            let isCommand = line.hasPrefix(" ")
            if let last = result.last, !last.isEmpty, !line.isEmpty,
                last.hasPrefix(" ") != isCommand
            {
                result.append("")
            }
            result.append(isCommand ? "    " + line.dropFirst(margin) : linked(line))
        }
        return result.joined(separator: "\n")
    }

    private static func linked(_ line: Substring) -> String {
        // Every second part is inside a code span.
        line.split(separator: "`", omittingEmptySubsequences: false).enumerated()
            .map { index, part in
                guard index.isMultiple(of: 2) else { return String(part) }
                return String(part).replacing(#/docs/([a-z0-9/-]+\.md(?:#[a-z0-9-]+)?)/#) {
                    "[\($0.1)](\($0.1))"
                }
            }.joined(separator: "`")
    }
}
