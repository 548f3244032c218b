import ArgumentParser
import Core

/// The layout of help texts and usage errors, where it differs from the argument parser's own.
enum Help {
    /// What `matriarch` prints without arguments.
    static let introduction = """
        Manage highly available PostgreSQL clusters from a manifest.

          matriarch init root@SERVER ...    write a manifest for new servers
          matriarch validate cluster.yaml   check the manifest for errors
          matriarch plan cluster.yaml       show what would change, and why
          matriarch apply cluster.yaml      show the plan, ask, and apply it
          matriarch status cluster.yaml     show the health of the cluster
          matriarch explain CODE            explain a reported problem

        All commands: matriarch --help

        """

    /// Moves the examples, and whatever follows them in a command's discussion, to the end of its help, so that
    /// the usage and the commands come first. They are part of the discussion because man pages are made from it.
    static func arranged(_ help: String) -> String {
        guard help.hasPrefix("OVERVIEW: "), let examples = help.firstRange(of: "\nExamples:\n"),
            let usage = help[examples.upperBound...].firstRange(of: "\nUSAGE: ")
        else { return help }
        let parts = [
            help[..<examples.lowerBound], help[usage.lowerBound...],
            help[examples.lowerBound..<usage.lowerBound],
        ]
        return parts.map { part in
            var part = part.drop { $0 == "\n" }
            while part.last == "\n" { part.removeLast() }
            return part
        }.joined(separator: "\n\n")
    }

    /// In the program's own help, replaces the descriptions of all but the everyday commands with their names.
    static func shortened(_ help: String) -> String {
        let groups = Matriarch.configuration.groupedSubcommands.dropFirst()
        var paragraphs = help.split(separator: "\n\n").map(String.init)
        func isRare(_ paragraph: String) -> Bool {
            groups.contains { paragraph.hasPrefix("\($0.name.uppercased()) SUBCOMMANDS:") }
        }
        guard let first = paragraphs.firstIndex(where: isRare) else { return help }
        paragraphs.removeAll(where: isRare)
        var lines = ["MORE SUBCOMMANDS (matriarch help --all describes them):"]
        for group in groups {
            lines.append("  \(group.name):" + String(repeating: " ", count: 11 - group.name.count))
            for name in group.subcommands.map({ $0._commandName }) {
                if lines[lines.count - 1].count + name.count > 78 {
                    lines.append(String(repeating: " ", count: 14))
                }
                lines[lines.count - 1] += " " + name
            }
        }
        paragraphs.insert(lines.joined(separator: "\n"), at: first)
        return paragraphs.joined(separator: "\n\n")
    }

    /// The paragraph of a command's help that lists the hazards that its plans can have.
    static func hazards(_ hazards: [Hazard]) -> String {
        let lines = hazards.map { hazard in
            let line = "  \(hazard.rawValue): \(hazard.meaning)"
            return line.count < 80 ? line : "  \(hazard.rawValue):\n    \(hazard.meaning)"
        }
        return "Hazards that may require --accept (see `matriarch explain HAZARD`):\n\n"
            + lines.joined(separator: "\n")
    }

    /// An error of the argument parser, in the style of all other errors.
    static func message(for error: any Error, typing words: [String]) -> String {
        var message = Matriarch.message(for: error)
        guard !message.isEmpty else { return "" }
        let isUsage = Matriarch.exitCode(for: error) == Ending.usage.exitCode
        // The parser begins with a capital letter. A word that the user typed keeps its case.
        if isUsage, message.dropFirst().first?.isLowercase == true,
            !words.contains(String(message.prefix { $0 != " " }))
        {
            message = message.prefix(1).lowercased() + message.dropFirst()
        }
        var lines = ["matriarch: \(message)"]
        if isUsage {
            let advice = OtherWords.advice(on: Matriarch.fullMessage(for: error), typing: words)
            if message.contains("invalid for '--accept") {
                lines.append(
                    "matriarch: the hazards are \(AcceptedHazards.names.joined(separator: ", "))")
            }
            if let advice { lines.append("matriarch: \(advice)") }
            lines.append(pointer(typing: words))
        }
        // The message quotes arguments.
        return lines.joined(separator: "\n").linesSafeForTerminal + "\n"
    }

    /// The last line of a usage error.
    static func pointer(typing words: [String]) -> String {
        let command = ["matriarch"] + Matriarch.command(in: words)
        return "Run '\(command.joined(separator: " ")) --help' for usage."
    }
}
