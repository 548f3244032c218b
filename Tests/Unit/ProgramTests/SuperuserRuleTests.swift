import Foundation
import TestProcesses
import Testing

@Suite("SQL that runs as a superuser (S17)")
struct SuperuserRuleTests {
    private struct Source {
        var name: String
        /// Without comments, and with continued lines joined.
        var lines: [String]
    }

    private static let folder = Checkout.root.appending(path: "Sources")

    private func sources() throws -> [Source] {
        try FileManager.default.subpathsOfDirectory(atPath: Self.folder.path)
            .map { Self.folder.appending(path: $0) }
            .filter { ["swift", "sh", "sql", "py"].contains($0.pathExtension) }
            .map { file in
                let text = try String(contentsOf: file, encoding: .utf8)
                let lines = text.replacingOccurrences(of: "\\\n", with: " ")
                    .components(separatedBy: "\n")
                    .filter {
                        $0.contains("psql") || $0.contains("search_path")
                            || $0.contains("PGOPTIONS") || $0.contains("prepare_session")
                    }
                    .filter { $0.prefixMatch(of: #/\s*(//|# |-- )/#) == nil }
                return Source(name: file.lastPathComponent, lines: lines)
            }
    }

    private func setsSearchPath(_ line: String) -> Bool {
        line.contains(#/PGOPTIONS.{1,4}(\\\((Command\.)?ownNames\)|--search_path=pg_catalog[ "'])/#)
            || line.contains(#/^\s*prepare_session '/#)
    }

    @Test("every psql call starts with only pg_catalog in its search_path")
    func calls() throws {
        // These set PGOPTIONS on another line than the call.
        let setElsewhere: Set = [
            "activity.sh", "catalog.sh", "TestRow.swift", "load_settings.py",
            "restored_table.sh", "check_pages.sh", "workload.sh", "site_switch.py",
            "data_places.sh", "reading_query.sh",
        ]
        // These log in as PgBouncer's roles or as the replication user, or are the user's own session or masking script.
        let exempt: Set = [
            "pooler_status.sh", "pooler_hold.sh", "PoolerText.swift", "LeaderAccess.swift",
            "InsideCommands.swift", "pooler_route.sh", "restore_clone.sh",
        ]
        var count = 0
        for source in try sources() where !exempt.contains(source.name) {
            // Advice for people has `matriarch psql`, or a host as its first option.
            for line in source.lines
            where line.replacing("matriarch psql", with: "").contains(#/\bpsql(", "| +)-[^h]/#) {
                count += 1
                #expect(
                    setsSearchPath(line)
                        || setElsewhere.contains(source.name)
                            && source.lines.contains(where: setsSearchPath),
                    "\(source.name) calls psql without PGOPTIONS=\\(Command.ownNames): \(line)")
            }
        }
        #expect(count >= 15, "the pattern no longer finds the calls")
    }

    @Test("no statement widens the search_path of its own session")
    func statements() throws {
        var found: [String] = []
        for source in try sources() {
            // ALTER sets the default of other sessions.
            for line in source.lines where !line.contains(#/ALTER (ROLE|DATABASE)/#) {
                let rest = line.replacing(
                    #/search_path ?= ?(pg_catalog(, pg_temp)?|'')(?!,)/#, with: "")
                if rest.contains(#/(?i)(set (local )?|--|-c |set_config\(')search_path/#) {
                    found.append(source.name)
                }
            }
        }
        // The target schema of CREATE EXTENSION, a setting of Realtime's own sessions, and REFRESH MATERIALIZED VIEW,
        // VACUUM and ANALYZE, which run as the relation's owner. The others are a remedy's text, and a setting that is only copied.
        #expect(
            found.sorted() == [
                "CatalogTasks.swift", "MigrationPreflight.swift", "SupabaseDefaults.swift",
                "migration_copy.py", "migration_load.py", "restore_clone.sh", "restore_clone.sh",
            ])
    }
}
