/// The last completed apply that brought the manifest to a server, according to that server's history.
struct LastApply: Equatable, Sendable {
    /// As in the history: the digests of the manifest's file, and of `Blueprint.rendering(of:)`.
    var manifest: String
    /// `nil`: the apply is by a version that did not record it.
    var rendering: String?
    /// In seconds since the epoch, by the server's clock.
    var endedAt: Int64
    /// When each file of the project was last changed, by the same clock.
    var changedAt: [String: Int64]

    private static let history = HistoryCommands.File.applies.rawValue

    /// Operations such as a restart also record the digest of their manifest, which they do not apply.
    private static let verbs = "write|reload|configure|database|give-roles|give-database|firewall"

    /// The answer is `nil` if the history has no such apply, or if the latest one did not complete.
    static func question(about paths: [String], in project: Project, on node: NodeName)
        -> Question<LastApply?>
    {
        Question(on: node, within: .seconds(10), read: { LastApply($0) }) {
            let files = try ([history] + paths).map(ShellWord.quote).joined(separator: " ")
            return """
                cd \(try ShellWord.quote(project.directory)) && [ -s \(history) ] || exit 0
                tail -n 1 \(history)
                grep -E '"id":"(\(verbs))[:"]' \(history) | tail -n 1
                stat -L -c '%Y %n' -- \(files) || :

                """
        }
    }
}

extension LastApply {
    init?(_ output: [UInt8]) {
        let lines = output.split(separator: UInt8(ascii: "\n"))
        let records = lines.prefix(2).compactMap { try? JSONText.value(of: $0) }
        var times: [String: Int64] = [:]
        for line in lines.dropFirst(2) {
            let words = String(decoding: line, as: UTF8.self).split(separator: " ", maxSplits: 1)
            if words.count == 2 { times[String(words[1])] = UInt32(words[0]).map(Int64.init) }
        }
        func time(_ record: JSONValue) -> Int64? {
            (record["ended_at"] ?? record["started_at"])?.string.flatMap(Moments.seconds(of:))
        }
        guard records.count == 2, records[1].text("outcome") == "completed",
            let written = times.removeValue(forKey: Self.history), let latest = time(records[0]),
            let ended = time(records[1])
        else { return nil }
        // The history has the times of the machine that applied. Its newest line relates them to the server's clock.
        self.init(
            manifest: records[1].text("manifest_sha256"),
            rendering: records[1]["rendering_sha256"]?.string, endedAt: written - (latest - ended),
            changedAt: times)
    }
}
