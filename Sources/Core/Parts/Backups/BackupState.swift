/// What the leader's archive program says of the store, and of what has yet to get there.
package struct BackupState: Sendable {
    /// A copy of the data, or of what changed since the one before.
    package struct Copy: Sendable {
        package var name: String
        /// Seconds since the epoch.
        package var began: Int64?
        package var ended: Int64
        /// The largest of it and those that it builds on.
        package var size: ByteCount?
        /// What it takes in the store.
        package var stored: ByteCount?
        var isDelta: Bool { name.holds("_D_") }
    }

    /// One that was restored to see whether it can be.
    package struct Proof: Sendable {
        package var began: Int64
        /// How long it took until the data was there.
        package var seconds: Int64
        /// What would have been lost then, in seconds.
        package var loss: Int64?
        /// `nil`: it was a good one.
        package var failure: String?
        /// `tables not checked: there is no pg_amcheck`
        package var untried: [String] = []
        /// The backup was restored, and its data failed a check.
        var foundDamage = false
        /// It failed for a reason that says nothing about the backup, such as a full disk.
        var isInconclusive = false
    }

    /// Data with a history of its own: whatever was restored in place begins another one.
    package struct Place: Sendable {
        package var name: String
        package var isCurrent = false
        /// What the restore in place was asked for that brought this data: a moment, and whose.
        package var request: RecordedRestore?
        /// The newest first.
        package var copies: [Copy] = []
        /// The backups of timelines that a failover has abandoned. Only `restore --backup` uses them.
        var abandoned: [Copy] = []
        /// The times that can be restored; `nil` if the program on the servers is too old to report them.
        var windows: [ClosedRange<Int64>]?
        /// Object storage has a newer timeline than the leader's, which restores would follow.
        var isContested = false
        package var proofs: [Proof] = []
        /// The newest moment that one can go to.
        package var end: Int64?
        /// The oldest one.
        package var start: Int64? { copies.last?.ended }
        /// The number that its first initdb gave it.
        package var system: String { String(name.prefix { $0 != "-" }) }
        package var isRestored: Bool { restored != nil }
        /// When the cluster got this data by a restore in place, which is in the name: `7722…-20261222T140300Z`.
        var restored: Int64? {
            let time = name.split(separator: "-").dropFirst().first
            return time?.wholeMatch(of: /(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/).flatMap {
                Moments.seconds(of: "\($0.1)-\($0.2)-\($0.3)T\($0.4):\($0.5):\($0.6)Z")
            }
        }
    }

    /// The newest first.
    package var places: [Place] = []
    /// Why the store could not be asked.
    package var storeProblem: String?
    /// The store has yet to answer: the places are what it had the last time, if anything.
    package var isBeingAsked = false
    /// Since when files of the log wait.
    package var waitingSince: Int64?
    /// What the last attempt to send one met, where it failed.
    package var archiveProblem: String?
    /// The setting that keeps the WAL away from the store.
    package var archiveObstacle: String?
    /// Nobody can go beyond this moment by older copies: the store lacks a part of the WAL.
    package var gap: Int64?
    /// When the copy was begun that is being made.
    package var copyBegan: Int64?
    /// Why the last copy was not made.
    package var copyProblem: String?
    /// What the last one that was made had to leave undone: old copies could not be deleted.
    package var copyWarning: String?
    /// By the clock of the server that said all this.
    var clock: Int64?

    package var current: Place? { places.first(where: \.isCurrent) }
    /// Whose backups are the cluster's: others may archive under the same name. What was restored in place
    /// goes on with it.
    var data: String? { current?.system }
    package var newest: Copy? { current?.copies.first }
    /// Whether the places are what the store has now.
    var isKnown: Bool { storeProblem == nil && !isBeingAsked }
    /// Whether a backup of this data has to be made. One that the store does not tell of may be there.
    var lacksCopy: Bool { copyBegan == nil && isIncomplete }
    /// Until there is another backup, nobody can go to the present state.
    var isIncomplete: Bool { isKnown && (newest == nil || gap != nil || isContested) }
    var isContested: Bool { current?.isContested == true }
    package var proof: Proof? { current?.proofs.first }
}

extension BackupState {
    package init(_ answer: JSONValue) {
        places = ((answer["places"] ?? answer["backups"])?.array ?? []).map(Place.init)
        if let own = answer["place"]?.words {
            tellCurrent(own, RecordedRestore(answer["request"]?.words))
        }
        storeProblem = answer["store"]?.words.flatMap { $0 == "ok" ? nil : $0 }
        isBeingAsked = answer["store"] == .null
        let archiver = answer["archiver"]
        waitingSince = archiver?["oldestWaiting"]?.moment
        archiveProblem = archiver?["lastError"]?.words
        copyBegan = answer["begun"]?.moment
        learn(from: [answer])
        if answer["archives"] == .bool(false) {
            // Then Postgres shows no command either, whatever it is.
            archiveObstacle =
                answer["mode"] == .string("off")
                ? "archive_mode is off" : "the manifest or ALTER SYSTEM overrides archive_command"
        }
        gap = answer["gap"]?.moment
    }

    /// How the last backup ended. Each member remembers its own, and another one may have made newer ones.
    fileprivate mutating func learn(from answers: [JSONValue]) {
        func end(_ run: JSONValue) -> Int64 { run["end"]?.moment ?? .max }
        let runs = answers.compactMap { $0["lastRun"] }.filter { $0.object != nil }
        guard let run = runs.max(by: { end($0) < end($1) }), newest?.ended ?? 0 <= end(run)
        else { return }
        (copyProblem, copyWarning) = (run["error"]?.words, run["warning"]?.words)
    }

    /// The leader knows its data also where the store is silent, and better than what the store said last.
    private mutating func tellCurrent(_ own: String, _ request: RecordedRestore?) {
        for index in places.indices { places[index].isCurrent = places[index].name == own }
        guard current == nil else { return }
        places.insert(Place(name: own, isCurrent: true, request: request), at: 0)
    }
}

extension BackupState.Place {
    fileprivate init(_ answer: JSONValue) {
        func backups(abandoned: Bool) -> [BackupState.Copy] {
            (answer["backups"]?.array ?? []).filter { ($0["abandoned"]?.bool == true) == abandoned }
                .compactMap(BackupState.Copy.init).sorted { $0.ended > $1.ended }
        }
        self.init(
            name: answer["place"]?.words ?? "?", isCurrent: answer["isCurrent"] == .bool(true),
            copies: backups(abandoned: false), abandoned: backups(abandoned: true),
            windows: answer["windows"]?.array?.compactMap {
                guard let start = $0["from"]?.moment, let end = $0["to"]?.moment, start <= end
                else { return nil }
                return start...end
            },
            isContested: answer["isContested"]?.bool == true,
            proofs: (answer["proofs"]?.array ?? []).compactMap(BackupState.Proof.init)
                .sorted { $0.began > $1.began },
            end: answer["reachesTo"]?.moment)
        request = RecordedRestore(answer["request"]?.words)
        for index in copies.indices.dropLast().reversed() where copies[index].isDelta {
            let sizes = copies[index...].prefix(2).compactMap(\.size?.bytes)
            copies[index].size =
                sizes.max().map { ByteCount($0) }
        }
    }
}

extension BackupState.Copy {
    fileprivate init?(_ answer: JSONValue) {
        guard let name = answer["name"]?.words, let ended = answer["finish"]?.moment else {
            return nil
        }
        self.init(
            name: name, began: answer["start"]?.moment, ended: ended,
            size: answer["size"]?.size, stored: answer["compressed"]?.size)
    }
}

extension BackupState.Proof {
    init?(_ answer: JSONValue) {
        guard let began = answer["start"]?.moment else { return nil }
        self.init(
            began: began, seconds: answer["restored"]?["seconds"]?.integer ?? 0,
            loss: answer["loss"]?.integer,
            failure: answer["error"]?.words
                ?? (answer["restored"]?["seconds"]?.integer == nil
                    ? "no result was recorded" : nil),
            untried: ["tables", "pages"].compactMap { what in
                guard let said = answer["checks"]?[what]?.words, said.hasPrefix("skipped") else {
                    return nil
                }
                return "\(what) not checked" + said.dropFirst("skipped".count)
            })
        foundDamage = failure != nil && answer["checks"]?.object != nil
        isInconclusive = ["interrupted", "room", "busy"].contains(answer["problem"]?.string)
    }
}

extension JSONValue {
    /// A server's words are shown to people, and may be anything.
    var words: String? {
        string.flatMap { $0.isEmpty ? nil : $0.cut(toBytes: 400).printable }
    }
    fileprivate var moment: Int64? { string.flatMap(Moments.seconds(of:)) }
    /// No more than there can be, so that one can count on with it.
    var size: ByteCount? {
        integer.flatMap { (0...1 << 50).contains($0) ? ByteCount($0) : nil }
    }
}

extension Observed {
    /// By the member that leads; `nil`: nobody who does has the program yet, or could be asked.
    package var backups: BackupState? {
        guard let (node, answer) = leadersAnswer, answer["leads"] == .bool(true) else { return nil }
        var state = BackupState(answer)
        let all = (components[Backups.service] ?? [:]).sorted { $0.key < $1.key }
        state.learn(
            from: [answer] + all.compactMap(\.value.value).filter { $0["byReplica"] == .bool(true) }
        )
        state.clock = nodes[node]?.value?.clock
        return state
    }

    /// Why the leader has said nothing of backups, though it has the program.
    var whyBackupsAreUnknown: String? { leadersAnswer?.answer["problem"]?.words }

    /// S14: by the only server that shows the leader's container. Others may say that they lead, too.
    private var leadersAnswer: (node: NodeName, answer: JSONValue)? {
        guard let leader else { return nil }
        let places = nodes.filter { $0.value.value?.container(leader.service) != nil }.keys
        guard places.count == 1, let node = places.first,
            let answer = components[Backups.service]?[node]?.value
        else { return nil }
        return (node, answer)
    }
}

// MARK: - Asked

extension Backups {
    package var question: ComponentQuestion? {
        // On a hung disk the program cannot be killed, and would delay all readings of its container.
        let text = """
            export PGCONNECT_TIMEOUT=5
            look() {
              [ "$(id -u)" = 0 ] || exec timeout 12 \(Self.program) look
              export HOME=\(Spilo.paths.home)
              exec timeout 12 setpriv --reuid postgres --regid postgres --init-groups \(Self.program) look
            }
            { look </dev/null 2>&1 & } | timeout 11 cat

            """
        return .inspection(
            Inspection("backups", at: .members(mounting: Self.folder), within: .seconds(12), text) {
                output, _ in Self.answer(output)
            })
    }

    static func hasProgram(_ container: ObservedContainer) -> Bool {
        container.mounts.contains { $0.target == folder }
    }

    /// Each member says a line, and whoever leads knows most. One whose data is still being copied knows
    /// nothing, and nobody misses that.
    private static func answer(_ output: [UInt8]) -> JSONValue {
        let lines = output.split(separator: UInt8(ascii: "\n"))
        let answers = lines.compactMap { try? JSONText.value(of: $0) }
        return answers.first { $0["leads"] == .bool(true) } ?? answers.first
            ?? .object(["problem": .string(String(decoding: output, as: UTF8.self))])
    }
}
