@testable import Core
import FoundationEssentials
import Testing

/// The records that `Tests/Compatibility/record-operations` and `record-backups` saved with each release.
@Suite("Records of earlier releases' operations")
struct EarlierRecordsTests {
    private static let place = JSONSchema.project.appending(path: "Tests/Compatibility")
    /// The first one is named, so that the tests fail if its directory is not found.
    private static let releases = Set(
        ["ee2bc583"]
            + ((try? FileManager.default.contentsOfDirectory(atPath: place.path)) ?? []).filter {
                FileManager.default.fileExists(atPath: "\(place.path)/\($0)/operations")
            }
    ).sorted()

    private func text(_ release: String, _ path: String, in directory: String = "operations") throws
        -> String
    {
        let file = Self.place.appending(path: "\(release)/\(directory)/\(path)")
        return String(decoding: try Data(contentsOf: file), as: UTF8.self)
    }

    /// A server that has these recorded files.
    private func server(_ release: String, _ paths: String..., in directory: String = "operations")
        throws -> ObservedNode
    {
        var node = ObservedNode()
        for path in paths {
            node.files[path] = ObservedFile(try text(release, path, in: directory), mode: 0o644)
        }
        return node
    }

    private func observed(_ node: ObservedNode) -> Observed {
        Observed(nodes: ["node-1": .known(node)])
    }

    /// Whether `new` has every value of `old`. Sets are saved in no particular order.
    private func isKept(_ old: JSONValue, in new: JSONValue?) -> Bool {
        if let fields = old.object { return fields.allSatisfy { isKept($1, in: new?[$0]) } }
        guard let values = old.array, let others = new?.array else { return old == new }
        return values.count == others.count
            && values.allSatisfy { value in others.contains { isKept(value, in: $0) } }
    }

    /// Decodes a recorded file, and expects that encoding it again loses nothing.
    private func whole<Record: Codable>(_: Record.Type, _ text: String) throws -> Record {
        let record = try JSONDecoder().decode(Record.self, from: Data(text.utf8))
        let again = try JSONText.value(of: Array(try JSONEncoder().encode(record)))
        #expect(isKept(try JSONText.value(of: text.utf8), in: again), "\(text)")
        return record
    }

    private func whole<Record>(_ note: ServerNote<Record>, _ release: String) throws -> Record {
        try whole(Record.self, text(release, note.path))
    }

    @Test("the keys that a release recorded as declared keep their names", arguments: releases)
    func declaredKeys(release: String) throws {
        _ = try whole(DeclaredKeys.note, release)
        let recorded = try #require(try server(release, DeclaredKeys.note.path).declaredKeys)
        #expect(
            recorded.isSuperset(of: [
                "postgres.configuration.postgresql.parameters.statement_timeout",
                "postgres.configuration.slots.warehouse", "postgres.configuration.synchronous_mode",
                "postgres.configuration.ttl", "postgres.roles.app.bypassrls",
                "postgres.roles.app.createdb",
            ]))

        // A key that this version names differently would count as removed from the unchanged manifest.
        let manifest = ManifestDecoder.decode(
            Array(try text(release, "cluster.yaml").utf8), file: "cluster.yaml")
        let desired = try #require(manifest.clusters.first)
        #expect(recorded.subtracting(DeclaredKeys(desired).keys) == [])
        #expect(try whole(ObservedCatalog.note, release))
    }

    @Test("a release's failover test counts as finished and passed", arguments: releases)
    func failoverTest(release: String) throws {
        let start = try whole(FailoverTestStart.note, release)
        let record = try whole(FailoverTestRecord.note, release)
        #expect(record.hasPassed && record.time != nil && record.pauseSeconds != nil)
        #expect(record.losslessMember == start.member)

        let begun = observed(try server(release, FailoverTestStart.note.path))
        #expect(begun.unfinishedFailoverTest == start)
        let ended = observed(
            try server(release, FailoverTestStart.note.path, FailoverTestRecord.note.path))
        #expect(ended.unfinishedFailoverTest == nil && ended.lastFailoverTest == record)
    }

    @Test("the commands that a release recorded are read whole", arguments: releases)
    func commands(release: String) throws {
        let lines = try text(release, HistoryCommands.File.commands.rawValue)
        for line in lines.split(separator: "\n") {
            let record = try #require(CommandRecord(line: line.utf8))
            #expect(isKept(try JSONText.value(of: line.utf8), in: .object(record.fields)))
        }
        let history = ApplyHistory(["node-1": Array(lines.utf8)])
        #expect(history.unreadable == [:])
        #expect(history.commands.contains { $0.record.command == "psql" })
        #expect(history.commands.contains { $0.record.ending?.outcome == "succeeded" })
    }

    @Test(
        "a controller that a release stopped during an approved apply keeps the approval",
        arguments: releases)
    func approval(release: String) throws {
        let notes = try whole(Watcher.Notes.self, text(release, "controller.json"))
        let grant = try #require(notes.grant)
        #expect(grant.who == "ada" && grant.manifest == notes.manifest && !grant.deeds.isEmpty)
        #expect(notes.approvals?.isCancelled(grant) == false)
    }

    @Test("a release's upgrade report and its record of a restore are found", arguments: releases)
    func procedures(release: String) throws {
        #expect(try whole(UpgradeReport.note, release).version == 17)
        let restoring = try server(release, RecordRestore.note.path, in: "backups")
        #expect(RecordRestore.nodes(in: observed(restoring)) == ["node-1"])
    }
}
