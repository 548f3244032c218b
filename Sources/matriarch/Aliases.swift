import ArgumentParser

/// Other spellings that work without a warning: the habits of other tools.
/// `OtherWords` has the spellings that only get a hint.
enum Aliases {
    /// The names of the flag that skips a confirmation. `--auto-approve` is Terraform's.
    static var yes: NameSpecification { [.short, .long, .customLong("auto-approve")] }

    /// The options by which docker compose and kubectl name a file. Here the manifest is an argument.
    static let manifest = ["-f", "--file"]

    /// Turns `-f FILE`, before or after the command, into the manifest argument.
    ///
    /// Only a name that looks like a manifest is moved, because `psql -f` and `pg_dump -f` mean other files.
    /// After `logs`, `-f` is `--follow`.
    static func resolve(_ words: [String]) -> [String] {
        for index in words.prefix(while: { $0 != "--" }).indices {
            let parts = words[index].split(separator: "=", maxSplits: 1).map(String.init)
            guard let option = parts.first, manifest.contains(option),
                option != "-f" || words.first != "logs",
                let file = parts.count == 2 ? parts[1] : words.dropFirst(index + 1).first,
                file.hasSuffix("/") || PresentManifest.isManifest(file)
            else { continue }
            var rest = words
            rest.removeSubrange(index...(parts.count == 2 ? index : index + 1))
            let command = Matriarch.command(in: rest)
            guard Matriarch.phrases.contains(command.joined(separator: " ")) else { break }
            rest.insert(file, at: command.count)
            return rest
        }
        return words
    }
}
