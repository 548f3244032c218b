extension Backups {
    /// All there is in the store.
    package static func list(in look: Look) throws(UnknownName) -> Question<JSONValue> {
        try ask(look) { () throws(UnquotableText) in "list" }
    }

    /// Whether the store has what it takes to go to a moment. It says what it has where it does not.
    /// - Returns: a question whose answer is for `Source`.
    package static func check(
        _ moment: RecoveryTarget, in source: BackupSource, backup: String? = nil,
        of origin: CloneOrigin? = nil, _ look: Look
    ) throws(UnknownName) -> Question<JSONValue> {
        try ask(look, input: origin?.input ?? .none) { () throws(UnquotableText) in
            try (origin == nil ? "check " : "check_origin ")
                + target(
                    moment, in: origin == nil ? source.resolved(in: look.observed) : source,
                    backup: backup)
        }
    }

    /// The backup that leads to a moment.
    package struct Source: Sendable {
        package var size: ByteCount?
        /// When newer ones were made, which are damaged.
        package var damaged: String?
        /// Whose data it is.
        package var system: String?
        /// The last time that its WAL reaches, in seconds since the epoch.
        var end: Int64?
        private var name: String?
        /// A newer backup of an abandoned timeline, or this backup if the user has named such a one.
        private var abandoned: String?

        package init(_ answer: JSONValue) {
            size = answer["size"]?.size
            damaged = answer["damaged"]?.words
            end = answer["reachesTo"]?.string.flatMap(Moments.seconds(of:))
            (name, abandoned) = (answer["backup"]?.words, answer["abandoned"]?.words)
            system = answer["place"]?.words.map { String($0.prefix { $0.isASCII && $0.isNumber }) }
        }

        /// For the user, if a newer backup had to be skipped, or this backup is not part of the cluster's history.
        package var warnings: [String] {
            [
                damaged.map {
                    "the backup of \($0) is damaged, so an older backup is used and WAL is replayed from there"
                },
                abandoned.map {
                    $0 == name
                        ? "\($0) is from a timeline that a failover abandoned. The restored data will lack"
                            + " everything that was committed after that failover"
                        : "the newer backup \($0) is skipped, because a failover abandoned its timeline"
                },
            ].compactMap(\.self)
        }
    }

    /// As arguments of the program.
    /// - Parameter backup: the name of the backup to start from; `nil`: the newest one that reaches the target.
    static func target(_ moment: RecoveryTarget, in source: BackupSource, backup: String?)
        throws(UnquotableText) -> String
    {
        var words =
            try ShellWord.quote(moment.argument) + " " + ShellWord.quote(source.argument ?? "")
        if let backup { words += try " " + ShellWord.quote(backup) }
        return words
    }

    /// Whether a text has the form of WAL-G's backup names.
    package static func isBackupName(_ text: String) -> Bool {
        text.wholeMatch(of: /base_[0-9A-F]{24}(_D_[0-9A-F]{24})?/) != nil
    }

    /// For what has no sense without them.
    package static func require(in desired: Desired) throws(UnknownName) {
        if desired.hasBackups { return }
        throw UnknownName(
            text: "the manifest has no backups block; see docs/operate/backups.md to enable backups"
        )
    }

    /// The leader; while none runs, any member's container has what it takes to ask the store.
    private static func ask(
        _ look: Look, input: Script.Input = .none, _ command: () throws(UnquotableText) -> String
    ) throws(UnknownName) -> Question<JSONValue> {
        let members = look.membersThatRun.sorted { $0.key < $1.key }
        // Input has another cluster's credentials, which the superuser could read in a member's container.
        let running =
            input == .none ? members.first { $0.key == look.leader } ?? members.first : nil
        let any = members.first ?? look.memberContainers.sorted { $0.key < $1.key }.first
        guard look.topology.desired.components[Self.self] != nil,
            let place = (running ?? any)?.value
        else { throw UnknownName(text: "no member has access to the backup storage") }
        let options = input == .none ? "" : "-i "
        let script: String
        do {
            script =
                try running == nil
                ? RestoredCopy.inVolumes(
                    of: ShellWord.quote(place.container), command(), options: options)
                : call(command(), in: place.container)
        } catch {
            throw UnknownName(text: "\(error)")
        }
        return Question(
            on: place.node, Query(Script(preluded: script, input: input, limit: .seconds(1800)))
        ) { result in
            guard result.status != .exited(2) else {
                throw StoreProblem(
                    description:
                        "the backup program on \(place.node) is too old for this command; to update it, run"
                        + " matriarch apply")
            }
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

    /// Deletes the backups of a clone's earlier data, once they are older than the retention period.
    static func expireEarlierData(in look: Look) throws -> (NodeName, Command) {
        try tell(
            look, "delete expired backups of earlier data", "expire_earlier_data",
            limit: .seconds(3600))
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
    static func call(_ command: String, in container: String)
        throws(UnquotableText) -> String
    {
        "exec docker exec -u postgres \(try ShellWord.quote(container)) \(program) \(command)\n"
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
        guard places.contains(where: { !($0.copies + $0.abandoned).isEmpty }) else {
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
        let windows =
            windows ?? start.flatMap { start in end.flatMap { start < $0 ? [start...$0] : nil } }
        lines += (windows ?? []).map {
            "  can be restored to any time from \(Moments.text(of: $0.lowerBound)) to"
                + " \(Moments.text(of: $0.upperBound))"
        }
        if lines.count == 1, isCurrent, start != nil {
            lines.append("  can be restored to no specific time until more WAL is archived")
        }
        lines += copies.map(\.text)
        if !abandoned.isEmpty {
            lines.append("  not used by restores, because a failover abandoned their timeline:")
            lines += abandoned.map(\.text)
        }
        if let proof = proofs.first {
            lines.append("  last restore test \(Moments.text(of: proof.began)): \(proof.text)")
        } else if isCurrent {
            lines.append("  no restore test yet; to run one: matriarch backup verify")
        }
        return lines.joined(separator: "\n") + "\n"
    }
}

extension BackupState.Copy {
    fileprivate var text: String {
        let took = began.map { ", in \(Duration.seconds(ended - $0).elapsedText)" }
        return "  \(Moments.text(of: ended))  \(name)  \(size?.rounded ?? "?")"
            + (isDelta ? ", incremental" : "")
            + (stored.map { ", \($0.rounded) stored" } ?? "") + (took ?? "")
    }
}

extension BackupState.Proof {
    /// By what the program printed at its end.
    package init?(printed: [UInt8]) {
        let line = printed.split(separator: UInt8(ascii: "\n")).last
        guard let line, let answer = try? JSONText.value(of: line) else { return nil }
        self.init(answer)
    }

    /// `passed in 4m10s; a restore would have lacked the last 12 s`
    package var text: String { text(when: "") }

    /// - Parameter when: ` 2 days ago`
    func text(when: String) -> String {
        if let failure { return "failed\(when): \(failure)" }
        return "passed\(when) in \(details)"
    }

    /// What follows “passed in”.
    var details: String {
        Duration.seconds(seconds).elapsedText
            + (loss.map { "; a restore would have lacked the last \($0) s" } ?? "")
            + untried.map { "; \($0)" }.joined()
    }
}

extension Desired {
    var hasBackups: Bool { components[Backups.self] != nil }
    package var encryptsBackups: Bool { components[Backups.self]?.encryption != nil }
}
