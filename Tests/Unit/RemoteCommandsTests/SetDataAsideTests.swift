@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Data that a restore replaces", .ownThreads)
struct SetDataAsideTests {
    struct Case: Sendable {
        /// What Postgres wrote when it started last; `nil`: it never did.
        var options: String?
        /// The last restore made the directory.
        var isRestored: Bool
        var isKept: Bool
    }

    static let ofRestore = "postgres -c recovery_target_action=promote"

    /// S6
    @Test(
        "only what a restore left may be deleted, and nothing that a member has started with",
        arguments: Shell.different,
        [
            Case(isRestored: true, isKept: false),
            Case(options: ofRestore, isRestored: true, isKept: false),
            Case(options: "postgres -D data", isRestored: true, isKept: true),
            Case(options: ofRestore, isRestored: false, isKept: true),
            Case(isRestored: false, isKept: true),
        ])
    func keeps(shell: Shell, found: Case) throws {
        let scratch = try Scratch()
        let data = scratch.url.appending(path: "data")
        try FileManager.default.createDirectory(at: data, withIntermediateDirectories: true)
        try scratch.write("rows", to: "data/rows")
        if let options = found.options { try scratch.write(options, to: "data/postmaster.opts") }
        let place = found.isRestored ? "data" : "."
        let script = Script(
            """
            cd '\(scratch.path)' && stat -c '%i %W' \(place) > backup-begun
            export PGDATA='\(data.path)'
            exec "$0" -c \(ShellWord.quoted(SetDataAside.program)) sh all
            """, limit: .seconds(9))
        let outcome = try shell.run(script)
        #expect(outcome.status == 0, "\(outcome)")
        let names = try scratch.names().filter { $0.hasPrefix("data") }
        #expect(names.contains { $0.hasSuffix("/rows") } == found.isKept)
        #expect(!names.contains("data"))
    }

    struct Wish: Sendable {
        var moment = "2026-12-22T14:03:11Z"
        var data: String
        /// As what was restored.
        var isKept: Bool
    }

    static let wishes = [
        Wish(data: "75123", isKept: true), Wish(data: "", isKept: true),
        Wish(moment: "2026-12-22T14:03:12Z", data: "75123", isKept: false),
        Wish(data: "75124", isKept: false), Wish(data: "=75123", isKept: true),
        Wish(data: "=75124", isKept: false),
    ]

    /// What four hours had brought was deleted, and restored anew.
    @Test(
        "a restore that ended while nobody was connected is kept for the same wish, and not repeated",
        arguments: Shell.different,
        wishes)
    func isDone(shell: Shell, wish: Wish) throws {
        let scratch = try Scratch()
        let data = scratch.url.appending(path: "data")
        try FileManager.default.createDirectory(at: data, withIntermediateDirectories: true)
        try scratch.write("rows", to: "data/rows")
        try scratch.write(Self.ofRestore, to: "data/postmaster.opts")
        try scratch.write("2026-12-22T14:03:11Z 75123\n", to: "data/backup_request")
        try scratch.write("75123-20261222T150000Z\n", to: "data/backup_place")
        func run(_ program: String, _ words: String) throws -> String {
            let script = Script(
                """
                cd '\(scratch.path)'
                [ -e backup-begun ] || { stat -c '%i %W' data > backup-begun; sleep 0.1; }
                [ -e backup-restored.json ] || echo '\(Self.restored)' > backup-restored.json
                export PGDATA='\(data.path)'
                exec "$0" -c \(ShellWord.quoted(program)) sh \(words) \(wish.moment) '\(wish.data)'
                """, limit: .seconds(9))
            let outcome = try shell.run(script)
            #expect(outcome.status == 0, "\(outcome)")
            return outcome.output
        }
        _ = try run(SetDataAside.program, "all")
        #expect(try scratch.names().contains("data/rows") == wish.isKept)
        // Without the part that restores.
        let program = String(RestoreData.program.dropLast(RestoredCopy.asPostgres.count))
        let said = try run(program + "\necho restores", "restore")
        #expect(said == (wish.isKept ? Self.restored + "\n" : "restores\n"))
        guard wish.isKept else { return }
        let place = try String(
            contentsOf: data.appending(path: "backup_place"), encoding: .utf8)
        #expect(place.wholeMatch(of: /75123-\d{8}T\d{6}Z\n/) != nil)
        #expect(place != "75123-20261222T150000Z\n")
    }

    /// The same, where the store was away or the server restarted.
    @Test(
        "a restore that has only its log to get, or still goes on, is kept for the same wish",
        arguments: Shell.different, wishes)
    func isBegun(shell: Shell, wish: Wish) throws {
        for isRunning in [false, true] {
            let scratch = try Scratch()
            let script = Script(
                """
                cd '\(scratch.path)'
                mkdir data && echo rows > data/rows
                stat -c '%i %W' data > backup-begun
                sleep 0.1
                echo '75123 base_1 2026-12-22T14:03:11Z 75123' > backup-goal
                export PGDATA='\(scratch.path)/data'
                \(isRunning ? "exec 5<. && flock 5" : "touch data/recovery.signal")
                exec "$0" -c \(ShellWord.quoted(SetDataAside.program)) sh all \(wish.moment) '\(wish.data)'
                """, limit: .seconds(9))
            let outcome = try shell.run(script)
            #expect(outcome.status == 0, "\(outcome)")
            #expect(try scratch.names().contains("data/rows") == wish.isKept)
        }
    }

    /// It was deleted below a Postgres that recovered there for a restore to another moment. A crash leaves
    /// `postmaster.pid`, and nobody lives in that data.
    @Test(
        "data must stay where it is while any container uses it", arguments: Shell.different,
        ["", "elated_curie", "elated_curie\nnice_bohr"])
    func isUsed(shell: Shell, users: String) throws {
        for isRestored in [false, true] {
            let scratch = try Scratch()
            let data = scratch.url.appending(path: "data")
            try FileManager.default.createDirectory(at: data, withIntermediateDirectories: true)
            try scratch.write("52\n", to: "data/postmaster.pid")
            try scratch.program(
                "docker",
                """
                case "$1 $2" in
                  'inspect -f') case $3 in *Mounts*) echo shop_postgres-1 ;; esac ;;
                  'volume inspect') echo /srv/postgres/shop_postgres-1 ;;
                  'ps --format') printf '\(users)' ;;
                  'run --rm')
                    for word; do case $word in USED_BY=*) export "$word" ;; esac; done
                    while [ "$1" != -c ]; do shift; done
                    PGDATA='\(data.path)' exec \(shell) "$@" ;;
                esac
                """)
            if isRestored {
                let begun = Script(
                    "cd '\(scratch.path)' && stat -c '%i %W' data > backup-begun",
                    limit: .seconds(9))
                #expect(try shell.run(begun).status == 0)
            }
            let script = Script(
                preluded: try SetDataAside.script(for: "4f1c", "all latest 75123"),
                limit: .seconds(9))
            let outcome = try shell.run(script, path: scratch.path)
            #expect(try scratch.names().contains("data/postmaster.pid") == !users.isEmpty)
            let names = users.replacing("\n", with: " ")
            #expect(
                outcome
                    == (users.isEmpty
                        ? Shell.Answer(status: 0, output: "", errors: "")
                        : Shell.Answer(
                            status: 75, output: "",
                            errors:
                                "its data is used by another container: wait until that ends, or"
                                + " stop it (docker stop \(names)), then try again\n")))
            #expect(
                try scratch.calls().contains(
                    "ps --format {{.Names}} --filter volume=shop_postgres-1"
                        + " --filter volume=/srv/postgres/shop_postgres-1"))
        }
    }

    /// `json_build_object` writes it so.
    private static let restored = #"{"place" : "75123", "backup" : "base_1", "system" : "75123"}"#

    /// The log stayed, and nobody saw how much room it took.
    @Test(
        "old data must go with a log of its own, and nothing else", arguments: Shell.different)
    func forgets(shell: Shell) throws {
        let scratch = try Scratch()
        let script = Script(
            """
            cd '\(scratch.path)'
            mkdir -p data wal/1.aside-0 wal/1.aside-1 wal/1.aside-2 wal/10 data.aside-1 data.aside-2/pg_wal
            touch data/rows wal/1.aside-2/now wal/10/other
            ln -s '\(scratch.path)/wal/1.aside-2' data/pg_wal
            ln -s '\(scratch.path)/wal/1.aside-1' data.aside-1/pg_wal
            head -c 3145728 /dev/zero > wal/1.aside-1/old
            export PGDATA='\(scratch.path)/data'
            "$0" -c \(ShellWord.quoted(SetDataAside.forgetting)) sh
            exec "$0" -c \(ShellWord.quoted(SetDataAside.forgetting)) sh
            """, limit: .seconds(9))
        let outcome = try shell.run(script)
        #expect(outcome.status == 0, "\(outcome)")
        let size = try #require(Int(outcome.output.trimmingCharacters(in: .whitespacesAndNewlines)))
        #expect((3072..<4096).contains(size))
        #expect(
            try scratch.names() == [
                "data", "data/pg_wal", "data/rows", "wal", "wal/1.aside-2", "wal/1.aside-2/now",
                "wal/10", "wal/10/other",
            ])
    }

    @Test("only the member that is restored may keep what a restore has brought")
    func words() throws {
        let restore = RestoreData(member: "postgres-1", to: .latest, from: .system("75123"))
        #expect(
            try SetDataAside(member: "postgres-1", restore: restore).words == "all latest 75123")
        #expect(try SetDataAside(member: "postgres-2", restore: restore).words == "all")
        #expect(try SetDataAside(member: "postgres-2").words == "")
    }

    /// Queries missed rows, and unique indexes took duplicates.
    @Test("databases whose indexes are from before another order of text must be named")
    func order() throws {
        func advice(_ answer: String) throws -> String? {
            RestoredOrder.advice(.known(try RestoredOrder.read(Array(answer.utf8))))
        }
        #expect(
            try advice(#"{"place" : "75123", "reindex" : ["crm", "shop"], "bytes" : 7}"#)
                == "the restored indexes were built with a different collation version than"
                + " this image provides, so queries may miss rows. Run REINDEX DATABASE"
                + " in crm, shop;"
                + " see the section on collations in docs/change/image-updates.md")
        // What an earlier release restored does not tell.
        for answer in [Self.restored, #"{"place" : "75123", "reindex" : null}"#] {
            #expect(try advice(answer) == nil)
        }
        #expect(RestoredOrder.advice(.unreachable("no answer"))?.hasSuffix(": no answer") == true)
        let script = try RestoredOrder.question(in: "4f1c", on: "node-1").script.get()
        let scratch = try Scratch()
        try scratch.write(Self.restored, to: "backup-restored.json")
        try scratch.program(
            "docker", "[ \"$1 $2\" = 'exec 4f1c' ] && PGDATA='\(scratch.path)/data' sh -c \"$5\"")
        for shell in Shell.different {
            #expect(try shell.run(script, path: scratch.path).output == Self.restored)
        }
    }
}
