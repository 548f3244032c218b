@testable import Core
import Foundation

/// Answers to the questions of procedures and of optional features.
extension World {
    /// - Returns: `nil` if the script is none of these questions.
    func answer(to script: String, on node: NodeName) -> CommandResult? {
        func printing(_ text: String) -> CommandResult {
            CommandResult(status: .exited(0), output: Array(text.utf8))
        }
        let member = oracle.members(in: self).sorted().first { name in
            container(of: name).map { $0.node == node && script.holds($0.container.id) } ?? false
        }
        if script.holds("nft --stateless") {
            let isLoaded = servers[node]?.files[Firewall.path] != nil
            return printing("nft\nsystemd\nno-copies\n" + (isLoaded ? "unit\ntable\nintact\n" : ""))
        }
        if script.hasSuffix("stat -c %Y /proc/1\n") { return printing("1\n") }
        if script.holds("--pull never --volume"),
            let volume = script.firstMatch(
                of: #/--volume '?[\w-]+_([\w-]+):/home/postgres/pgdata:ro/#),
            script.holds("pg_controldata")
        {
            let name = String(volume.1)
            let directory = data[VolumeKey(node: node, volume: name)]
            return CommandResult(
                status: .exited(0), output: dataCopy(of: MemberName(name), in: directory, from: nil)
            )
        }
        // No simulated member has data outside its data directory.
        if script.holds("list_places") { return printing("listed\n") }
        guard let member else { return nil }
        // Scripts are long, so they are split as bytes.
        let lastLine = script.utf8.split(separator: UInt8(ascii: "\n")).last.map(Substring.init)
        let words = (lastLine ?? "").split(separator: " ").suffix(3)
            .map { String($0.filter { $0 != "'" }) }
        if script.holds("echo listed"), words.last == "list" {
            return printing(directoryList(of: member))
        }
        if script.holds("UPGRADE_PROGRAMS") {
            return CommandResult(status: .exited(0), output: upgradeSurvey)
        }
        if script.holds(Backups.program), words.last == "list" {
            return printing(backupList(in: member).canonicalText)
        }
        if script.holds(Backups.program), words.count == 3, words[0] == "check" {
            let (target, source) = (
                RecoveryTarget(argument: words[1]), BackupSource(argument: words[2])
            )
            if let reason = whyNoBackup(for: target, in: source) {
                return CommandResult(status: .exited(1), errors: Array(reason.utf8))
            }
            let place = lineage(for: target, in: source)?.identity.lineage
            let end = place.flatMap { archived[$0] }.map { Moments.text(of: $0.time) }
            return printing(
                JSONValue.fields([
                    "place": place.map { .string($0) }, "reachesTo": end.map { .string($0) },
                ]).canonicalText)
        }
        if script.holds("\nset -- sh"), script.holds("pg_controldata") {
            let start = script.firstMatch(of: #/set -- sh (\S+) [01]\n/#).flatMap {
                Int64(logPlace: String($0.1))
            }
            return CommandResult(
                status: .exited(0),
                output: dataCopy(of: member, in: directory(of: member), from: start))
        }
        // No simulated member has tablespaces.
        if script.holds("\nset -- sh") { return printing("") }
        if script.holds("backup-restored.json") { return printing("{}") }
        if script.holds("lacksExtensionUsage") {
            var catalog = catalogs[dcs.system] ?? ObservedCatalog()
            catalog.databases[base.postgres.database] = ObservedCatalog.Database(owner: "postgres")
            return CommandResult(
                status: .exited(0), output: Array((try? JSONEncoder().encode(catalog)) ?? Data()))
        }
        return nil
    }
}
