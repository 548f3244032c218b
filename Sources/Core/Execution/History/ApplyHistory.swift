/// What the nodes of a cluster remember, put together: one apply is one entry, however many nodes
/// and lines tell of it.
package struct ApplyHistory: Equatable, Sendable {
    package struct Entry: Equatable, Sendable {
        package var record: ApplyRecord
        /// What each node has of it. They may differ.
        var told: [NodeName: ApplyRecord] = [:]
        /// That have it, by name.
        package var nodes: [NodeName] { told.keys.sorted() }
        /// Its lock is held right now.
        package var isRunning = false
    }

    package struct Command: Hashable, Sendable {
        package var record: CommandRecord
        package var node: NodeName
    }

    /// The latest first.
    package private(set) var entries: [Entry] = []
    /// What people ran; the latest first.
    package private(set) var commands: [Command] = []
    /// Lines that are no records: half written, or made by somebody else.
    package private(set) var unreadable: [NodeName: Int] = [:]

    /// - Parameters:
    ///   - answers: of each node that answered, its history's lines.
    ///   - running: the ids of the applies that hold locks.
    package init(_ answers: [NodeName: [UInt8]], running: Set<String> = []) {
        var found: [[String]: [NodeName: ApplyRecord]] = [:]
        var begun: [Command: Int] = [:]
        for (node, bytes) in answers.sorted(by: { $0.key < $1.key }) {
            for line in bytes.split(separator: UInt8(ascii: "\n")) {
                guard let record = ApplyRecord(line: line) else {
                    if let command = CommandRecord(line: line) {
                        add(Command(record: command, node: node), &begun)
                    } else {
                        unreadable[node, default: 0] += 1
                    }
                    continue
                }
                // A node that tells of another beginning tells of another apply (S14).
                let author = record.author
                let start = [
                    record.startedAt, author.apply, author.actor?.text ?? "", author.manifestDigest,
                ]
                if found[start]?[node]?.ending == nil { found[start, default: [:]][node] = record }
            }
        }
        entries = found.sorted { $1.key.lexicographicallyPrecedes($0.key) }
            .compactMap { Entry($0.value, running: running) }
        // Of the same second the one that was written later.
        commands = commands.reversed().sorted { $0.record.startedAt > $1.record.startedAt }
    }

    /// - Parameter begun: where in `commands` those are that may have an ending in a later line.
    private mutating func add(_ command: Command, _ begun: inout [Command: Int]) {
        var start = command
        start.record.ending = nil
        if command.record.ending == nil {
            begun[start] = commands.count
        } else if let index = begun.removeValue(forKey: start) {
            commands[index] = command
            return
        }
        commands.append(command)
    }

    mutating func keepLatest() { (entries, commands) = (Array(entries.prefix(1)), []) }

    /// The apply that did all of a reviewed plan, by the same manifest.
    ///
    /// - Parameter manifest: its digest, as `Author` has it.
    package func apply(of plan: ReviewedPlan, by manifest: String) -> ApplyRecord? {
        let identity = plan.identity
        return entries.map(\.record).first {
            $0.plan == identity && $0.author.manifestDigest == manifest
                && $0.ending?.outcome == RunOutcome.completed.key
        }
    }
}

extension ApplyHistory.Entry {
    /// With the ending that most nodes have, if one has any.
    fileprivate init?(_ told: [NodeName: ApplyRecord], running: Set<String>) {
        let records = told.keys.sorted().compactMap { told[$0] }
        let ended = records.filter { $0.ending != nil }
        func count(_ record: ApplyRecord) -> Int { records.count { $0 == record } }
        guard let record = ended.max(by: { count($0) < count($1) }) ?? records.first else {
            return nil
        }
        self.init(
            record: record, told: told,
            isRunning: record.ending == nil && running.contains(record.author.apply))
    }
}

extension Observed {
    /// What was applied last; `nil`: nobody asked.
    var lastApplies: ApplyHistory? {
        applies.map { noted in
            let answers = noted.mapValues { Array($0.utf8) }
            let holders = answers.values.compactMap { answer -> LockHolder? in
                guard case .held(let holder)? = try? LockState(answer) else { return nil }
                return holder
            }
            return ApplyHistory(answers, running: Set(holders.map(\.author.apply)))
        }
    }
}
