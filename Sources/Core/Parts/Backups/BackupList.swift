extension Backups {
    /// All there is in the store.
    package static func list(in look: Look) throws(UnknownName) -> Question<JSONValue> {
        try ask(look) { () throws(UnquotableText) in "list" }
    }

    /// Whether the store has what it takes to go to a moment. It says what it has where it does not.
    /// - Returns: a question whose answer is for `Source`.
    package static func check(
        _ moment: RecoveryTarget, in source: BackupSource, of origin: CloneOrigin? = nil,
        _ look: Look
    ) throws(UnknownName) -> Question<JSONValue> {
        try ask(look, options: origin?.options ?? "") { () throws(UnquotableText) in
            try "check "
                + target(moment, in: origin == nil ? source.resolved(in: look.observed) : source)
        }
    }

    /// The backup that leads to a moment.
    package struct Source: Sendable {
        package var size: ByteCount?
        /// When newer ones were made, which are damaged.
        package var damaged: String?
        /// Whose data it is.
        package var system: String?

        package init(_ answer: JSONValue) {
            size = answer["size"]?.size
            damaged = answer["damaged"]?.words
            system = answer["place"]?.words.map { String($0.prefix { $0.isASCII && $0.isNumber }) }
        }

        /// For the user, if a newer backup had to be skipped.
        package var warning: String? {
            damaged.map {
                "the backup of \($0) is damaged, so an older backup is used and WAL is replayed from there"
            }
        }
    }

    /// As arguments of the program.
    static func target(_ moment: RecoveryTarget, in source: BackupSource) throws(UnquotableText)
        -> String
    {
        try ShellWord.quote(moment.argument) + " " + ShellWord.quote(source.argument ?? "")
    }

    /// For what has no sense without them.
    package static func require(in desired: Desired) throws(UnknownName) {
        if desired.hasBackups { return }
        throw UnknownName(
            text: "the manifest has no backups block; see docs/backups.md to enable backups")
    }

    /// The leader; while none runs, any member's container has what it takes to ask the store.
    private static func ask(
        _ look: Look, options: String = "", _ command: () throws(UnquotableText) -> String
    ) throws(UnknownName) -> Question<JSONValue> {
        let members = look.membersThatRun.sorted { $0.key < $1.key }
        let running = members.first { $0.key == look.leader } ?? members.first
        let any = look.memberContainers.sorted { $0.key < $1.key }.first
        guard look.topology.desired.components[Self.self] != nil,
            let place = (running ?? any)?.value
        else { throw UnknownName(text: "no member has access to the backup storage") }
        let script: String
        do {
            script =
                try running == nil
                ? RestoredCopy.inVolumes(
                    of: ShellWord.quote(place.container), command(), options: options)
                : call(command(), in: place.container, options: options)
        } catch {
            throw UnknownName(text: "\(error)")
        }
        return Question(
            on: place.node, Query(Script(preluded: script, limit: .seconds(1800)))
        ) { result in
            guard result.succeeded else {
                throw StoreProblem(description: "could not check the backups: \(result.lastLine)")
            }
            return try JSONText.value(of: result.output)
        }
    }

    /// The leader's next answer is a fresh one.
    package static func lookAgain(in look: Look) throws -> (NodeName, Command) {
        try tell(look, "refresh the list of backups", "forget", limit: .seconds(30))
    }

    /// The start of the warning for a `flush` that failed.
    package static let notFlushed = "the latest commits have not been archived yet"

    /// Waits until what is committed is in the store.
    package static func flush(in look: Look) throws -> (NodeName, Command) {
        try tell(look, "archive the pending WAL", "flush", limit: .seconds(330))
    }

    private static func tell(
        _ look: Look, _ summary: String, _ command: String, limit: Duration
    ) throws -> (NodeName, Command) {
        guard let leader = look.leader, let place = look.membersThatRun[leader] else {
            throw UnknownName(text: "there is no leader to run the command on")
        }
        let script = try call(command, in: place.container)
        return (place.node, Command(summary, preluded: script, limit: limit))
    }

    /// The script that runs a command of the archive program in a member's container.
    static func call(_ command: String, in container: String, options: String = "")
        throws(UnquotableText) -> String
    {
        "exec docker exec \(options)-u postgres \(try ShellWord.quote(container)) \(program) \(command)\n"
    }
}

/// What the archive program said at its end.
private struct StoreProblem: Error, CustomStringConvertible {
    var description: String
}

extension CommandResult {
    /// The archive program's says why it failed. Docker's own is about its help.
    package var lastLine: String {
        String(decoding: errors, as: UTF8.self).split(separator: "\n")
            .last { !$0.contains("--help") }.map(String.init) ?? complaint
    }
}

extension BackupState {
    /// For people, the newest first.
    package var text: String {
        guard places.contains(where: { !$0.copies.isEmpty }) else {
            return "There is no backup yet. matriarch apply creates the first one.\n"
        }
        return places.map(\.text).joined(separator: "\n")
    }
}

extension BackupState.Place {
    /// For a choice: `7722182969062887484, 12 GiB, until 2026-12-22T14:03:00Z`
    package var line: String {
        [name, copies.first?.size?.rounded, end.map { "until \(Moments.text(of: $0))" }]
            .compactMap(\.self).joined(separator: ", ")
    }

    fileprivate var text: String {
        var lines = [
            isCurrent
                ? "Current data (\(name))" : "Previous data of the cluster (\(name))"
        ]
        if let start, let end, start < end {
            lines.append(
                "  can be restored to any time from \(Moments.text(of: start)) to"
                    + " \(Moments.text(of: end))"
            )
        } else if isCurrent, start != nil {
            lines.append(
                "  can be restored only to the latest state until more WAL is archived")
        }
        lines += copies.map { copy in
            let took = copy.began.map { ", in \(Duration.seconds(copy.ended - $0).elapsedText)" }
            return "  \(Moments.text(of: copy.ended))  \(copy.size?.rounded ?? "?")"
                + (copy.isDelta ? ", incremental" : "")
                + (copy.stored.map { ", \($0.rounded) stored" } ?? "") + (took ?? "")
        }
        if let proof = proofs.first {
            lines.append("  last restore test \(Moments.text(of: proof.began)): \(proof.text)")
        } else if isCurrent {
            lines.append("  no restore test yet; to run one: matriarch backup verify")
        }
        return lines.joined(separator: "\n") + "\n"
    }
}

extension BackupState.Proof {
    /// By what the program printed at its end.
    package init?(printed: [UInt8]) {
        let line = printed.split(separator: UInt8(ascii: "\n")).last
        guard let line, let answer = try? JSONText.value(of: line) else { return nil }
        self.init(answer)
    }

    /// `restored in 4m10s; 12 s of data would have been lost`
    package var text: String { text(when: "") }

    /// - Parameter when: ` 2 days ago`
    func text(when: String) -> String {
        if let failure { return "failed\(when): \(failure)" }
        return "restored\(when) in \(Duration.seconds(seconds).elapsedText)"
            + (loss.map { "; \($0) s of data would have been lost" } ?? "")
            + untried.map { "; \($0)" }.joined()
    }
}

extension Desired {
    var hasBackups: Bool { components[Backups.self] != nil }
}
