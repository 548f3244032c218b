import Foundation
import TestProcesses
import Testing

@Suite("The architecture")
struct ArchitectureTests {
    private static let root = Checkout.root

    private func sources(of folder: String) throws -> [(path: String, text: String)] {
        let url = Self.root.appending(path: folder)
        return try FileManager.default.subpathsOfDirectory(atPath: url.path)
            .filter { $0.hasSuffix(".swift") }.sorted()
            .map { path in
                let file = url.appending(path: path)
                return (
                    "\(folder)/\(path)", String(decoding: try Data(contentsOf: file), as: UTF8.self)
                )
            }
    }

    @Test(
        "a pure folder has no clock, no randomness, no output and nothing to do either with",
        arguments: [
            "Core/Cluster", "Core/Concerns", "Core/Impact", "Core/Import", "Core/Manifest",
            "Core/Planning",
            "Core/Parts", "Core/Problems", "Core/Operations", "Core/RemoteCommands",
            "Core/Rendering",
            "Core/Reporting", "Core/Rules",
            "Core/SSHConfiguration", "Core/Watching",
        ])
    func pure(folder: String) throws {
        let files = try sources(of: "Sources/\(folder)")
        #expect(!files.isEmpty)
        let forbidden = [
            "Date(", "ContinuousClock", "SuspendingClock", ".random(", "SystemRandom", " print(",
            "import Foundation\n", "import Glibc", "import Dispatch", "import LibSSH2",
            "import LibCurl", "import Adapters",
        ]
        for file in files {
            // A date that is made from a given number reads no clock.
            let text = file.text.replacing("Date(timeIntervalSince1970:", with: "")
            for word in forbidden + ["Date.now"] {
                #expect(!text.contains(word), "\(file.path) has \(word)")
            }
        }
    }

    @Test("a part is known by name in its own folder, and in those of other parts")
    func parts() throws {
        // What a person asks of one part alone.
        let users: Set = [
            "Sources/matriarch/Commands/BackupCommands.swift",
            "Sources/matriarch/Commands/RestoreCommand.swift",
            "Sources/matriarch/Commands/RestoreCommand+Table.swift",
        ]
        // The impact of all parts is decided in one place, and an operation names the parts that it works on.
        let files = try sources(of: "Sources").filter {
            !["Sources/Core/Impact/", "Sources/Core/Operations/"].contains(where: $0.path.hasPrefix)
        }
        let list = files.lazy.compactMap {
            $0.text.firstMatch(of: #/let known: \[any DeclaredPart\.Type\] = \[([^\]]+)\]/#)
        }
        let names = try #require(list.first).1.matches(of: #/(\w+)\.self/#).map(\.1)
        let named = try Regex("\\b(\(names.joined(separator: "|")))(\\(|\\.\\w)")
        for file in files
        where !file.path.hasPrefix("Sources/Core/Parts/") && !users.contains(file.path) {
            #expect(file.text.firstMatch(of: named) == nil, "\(file.path)")
        }
        // These ask whether one is declared, for which a hook would have a single user.
        let asking = files.filter {
            !$0.path.hasPrefix("Sources/Core/Parts/") && !users.contains($0.path)
                && $0.text.contains(#/desired\.(haproxy|pooler|tls|firewall|backups)\b/#)
        }
        #expect(
            Set(asking.compactMap { $0.path.split(separator: "/").last?.dropLast(6) }) == [
                "AuthorityCommand", "Blueprint", "DeclaredKeys", "Exposures", "Networks",
                "NewDraft+Manifest",
                "Observer+Places", "Promises", "WebQuestions",
            ])
    }

    @Test("dependencies point inward: the model and the planner name no type of the outer folders")
    func direction() throws {
        let outer = ["Engine", "Execution", "Operations", "Reporting", "Watching"].map {
            "Sources/Core/\($0)/"
        }
        let files = try sources(of: "Sources/Core")
        var types: Set<Substring> = []
        for file in files where outer.contains(where: file.path.hasPrefix) {
            for line in file.text.split(separator: "\n") where line.first?.isLetter == true {
                types.formUnion(Self.declaredType(in: line).map { [$0] } ?? [])
            }
        }
        #expect(types.isSuperset(of: ["Engine", "Run", "PlanText", "Watcher"]))
        let inner = files.filter { !outer.contains(where: $0.path.hasPrefix) }
        for file in inner {
            let lines = Self.code(in: file.text)
            // A nested type of the same name is another type, also in the extensions of its owner.
            let owner = inner.first { $0.path == file.path.prefix { $0 != "+" } + ".swift" } ?? file
            let own = owner.text.split(separator: "\n").compactMap {
                Self.declaredType(in: $0.drop(while: \.isWhitespace))
            }
            var named: Set<Substring> = []
            for line in lines {
                for word in line.split(whereSeparator: { !$0.isLetter && !$0.isNumber && $0 != "." }
                ) {
                    named.insert(word.prefix { $0 != "." })
                }
            }
            let outerTypes = types.intersection(named).subtracting(own)
            #expect(outerTypes.isEmpty, "\(file.path)")
        }
    }

    private static func declaredType(in line: Substring) -> Substring? {
        let words = line.split { " :<".contains($0) }.drop {
            ["package", "final", "indirect"].contains($0)
        }
        let keywords: [Substring] = ["struct", "enum", "class", "protocol", "actor", "typealias"]
        return words.first.map(keywords.contains) == true ? words.dropFirst().first : nil
    }

    /// The lines of a file without comments and string literals.
    private static func code(in text: String) -> [Substring] {
        var isInLiteral = false
        return text.split(separator: "\n").compactMap { line in
            let wasInLiteral = isInLiteral
            if line.contains("\"\"\"") { isInLiteral.toggle() }
            guard !wasInLiteral else { return nil }
            let outside = line.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
                .filter { $0.offset.isMultiple(of: 2) }.map(\.element).joined(separator: " ")
            return outside.split(separator: "//", maxSplits: 1, omittingEmptySubsequences: false)[0]
        }
    }

    @Test("Spilo's paths and variables are spelled out only in its folder")
    func image() throws {
        let variables = [
            "SCOPE", "SPILO_CONFIGURATION", "PGVERSION", "ETCD3_HOSTS", "PGROOT", "ALLOW_NOSSL",
            "CRONTAB",
        ]
        let facts =
            ["/home/postgres", "/etc/service/", "/a.tar.xz", "101:103"]
            + variables.map { "\"\($0)\"" }
        // scripts/lint-exempt.txt lists these two by path, and accepts no new path.
        let pinned = ["/load_settings.py", "/compare_sorting.sh"]
        let folder = Self.root.appending(path: "Sources")
        for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path)
        where [".swift", ".sh", ".py", ".sql"].contains(where: path.hasSuffix)
            && !path.hasPrefix("Core/Parts/Postgres/Spilo/")
            && !pinned.contains(where: path.hasSuffix)
        {
            let bytes = try Data(contentsOf: folder.appending(path: path))
            #expect(facts.filter { bytes.range(of: Data($0.utf8)) != nil } == [], "\(path)")
        }
    }

    @Test("a step stays as it was added, or is left out")
    func steps() throws {
        let editors: Set = [
            "Core/Planning/Draft+Dropped.swift", "Core/Planning/PlanRedaction.swift",
            // Adds a hazard that depends on the whole plan.
            "Core/Planning/UnfinishedWork.swift",
            // Adds a reason that depends on the whole plan.
            "Core/Planning/ChangedDefaults.swift",
        ]
        let edit =
            #/\bsteps\[\w+\]\.\w+(\.\w+\(| \+?= )|\bsteps\.(insert|remove)|\bdraft\.steps = /#
        for file in try sources(of: "Sources/Core/Planning")
            + sources(of: "Sources/Core/Parts")
        where !editors.contains(String(file.path.dropFirst("Sources/".count))) {
            #expect(file.text.firstMatch(of: edit) == nil, "\(file.path)")
        }
    }

    @Test("only the planner begins a draft: nobody has to plan to learn how things are")
    func drafts() throws {
        for file in try sources(of: "Sources") where !file.path.hasSuffix("/Planner.swift") {
            #expect(file.text.firstMatch(of: #/\bDraft\(/#) == nil, "\(file.path)")
        }
    }

    @Test("only what shows a plan and asks, and unlock, open a way to change servers (S12)")
    func dryRun() throws {
        let acting = ["ActingSession", "NodeShell", "WebClient", "NodeHolder", "Driver("]
        let allowed: Set = [
            "Sources/matriarch/Session.swift", "Sources/matriarch/Applying.swift",
            "Sources/matriarch/Commands/ApplyCommand.swift",
            "Sources/matriarch/Commands/UnlockCommand.swift",
            // Applies what a policy allows.
            "Sources/matriarch/Watching/WatchedServers.swift",
            // Whoever opens a shell there may do anything.
            "Sources/matriarch/Commands/InsideCommands.swift",
        ]
        for file in try sources(of: "Sources/matriarch") where !allowed.contains(file.path) {
            for word in acting {
                #expect(!file.text.contains(word), "\(file.path) has \(word)")
            }
        }
        for file in try sources(of: "Sources/Core/Observation") {
            for word in acting + ["Command(", ".perform(", ".send("] {
                #expect(!file.text.contains(word), "\(file.path) has \(word)")
            }
        }
    }

    @Test(
        "commands take no lock and run no remote step, and operations do so only through the runner (S7)"
    )
    func oneRunner() throws {
        let locking = ["ClusterLock", "CoveringLock", "LockCommands", ".hold(", "web.send("]
        for file in try sources(of: "Sources/matriarch")
        where !["/UnlockCommand.swift", "/InsideCommands.swift"].contains(
            where: file.path.hasSuffix)
        {
            #expect(
                (locking + [".perform(", ".programs", ".stream(", "Conversation"]).filter {
                    file.text.contains($0)
                } == [],
                "\(file.path)")
        }
        for file in try sources(of: "Sources/Core/Operations") {
            #expect(
                (locking + ["runner.shell", "runner.web", "runner.holder", "JobShell("]).filter {
                    file.text.contains($0)
                } == [], "\(file.path)")
        }
    }

    @Test("one place decides what is wrong with a cluster, and only reports have colours")
    func concerns() throws {
        // The last one reads those of a saved plan.
        let makers: Set = [
            "Sources/Core/Concerns/Concern.swift", "Sources/Core/Concerns/Concerns.swift",
            "Sources/Core/Reporting/JSON/PlanJSON.swift",
        ]
        for file in try sources(of: "Sources") where !makers.contains(file.path) {
            #expect(file.text.firstMatch(of: #/\bConcern\(/#) == nil, "\(file.path)")
        }
        for file in try sources(of: "Sources/Core/Planning")
            + sources(of: "Sources/Core/Concerns") + sources(of: "Sources/Core/Parts")
        {
            #expect(!file.text.contains("Style."), "\(file.path)")
        }
    }

    @Test("one place judges how a member of Postgres is, by what its Patroni says")
    func members() throws {
        // Who asks Patroni, and who keeps its answers, knows its words, too.
        let places = [
            "/Postgres/Members/", "/Observation/", "/Cluster/SavedForms",
        ]
        let words =
            #/\b(startFailed|stopFailed|creatingReplica|inArchiveRecovery|replicationState)\b|\.value\?\.(state|role|serves|isWrecked)\b/#
        for file in try sources(of: "Sources")
        where !places.contains(where: { file.path.contains($0) }) {
            let word = file.text.firstMatch(of: words)
            #expect(word == nil, "\(file.path) reads \(word?.0 ?? "")")
        }
    }

    /// Else it is derived from the type, for which Swift's runtime searches all types: a fifth of the
    /// time in which a small command is done.
    @Test("the name of each command must be written down")
    func commandNames() throws {
        for file in try sources(of: "Sources/matriarch") {
            let unnamed = file.text.matches(of: #/CommandConfiguration\(\s*(?!commandName:)\w+:/#)
            #expect(unnamed.isEmpty, "\(file.path)")
        }
    }

    @Test("programs are started without Foundation, which crashes by chance on Linux")
    func processes() throws {
        let forbidden = #/\bProcess(\(\)|\.run\()|\bFoundation\.Process\b|\bNS[T]ask\b/#
        for file in try sources(of: "Sources") + sources(of: "Tests") {
            #expect(file.text.firstMatch(of: forbidden) == nil, "\(file.path)")
        }
    }

    /// Swift 6.3.1 builds some of them wrong, in release only: what stands for another node's answer.
    @Test("no task of a group may have a tuple as its result")
    func tupleResults() throws {
        for file in try sources(of: "Sources") + sources(of: "Tests") {
            #expect(file.text.firstMatch(of: #/TaskGroup\(\s*of: \(/#) == nil, "\(file.path)")
        }
    }

    @Test("each proof that the oath names is a suite of tests")
    func proofs() throws {
        let page = try String(
            contentsOf: Self.root.appending(path: "docs/reference/guarantees.md"), encoding: .utf8)
        let tests = try sources(of: "Tests").map(\.text).joined()
        for match in page.matches(of: #/`(\w+(?:Tests|Seeds))`/#) {
            #expect(tests.contains("struct \(match.1) {"), "\(match.1)")
        }
    }

    @Test("each command can be typed, and the page of commands has it")
    func commands() throws {
        let program = try sources(of: "Sources/matriarch").map(\.text).joined()
        let page = try #require(documents().first { $0.path == "docs/reference/commands.md" }).text
        for match in program.matches(of: #/struct (\w+)Command\b/#) {
            #expect(program.contains("\(match.1)Command.self"), "\(match.1) is not registered")
            #expect(page.contains("\n## \(match.1.lowercased())"), "\(match.1) is not on the page")
        }
    }

    @Test("the documents link to what is there, and the program names pages that exist")
    func links() throws {
        let pages = try documents()
        for (path, text) in pages {
            let page = Self.root.appending(path: path)
            for match in text.matches(of: #/\]\(([^)#:]*)(?:#([^)]+))?\)/#) {
                let target =
                    match.1.isEmpty
                    ? page
                    : page.deletingLastPathComponent().appending(path: String(match.1))
                #expect(
                    FileManager.default.fileExists(atPath: target.path),
                    "\(path) links to \(match.1)")
                guard let anchor = match.2 else { continue }
                let headings = try String(contentsOf: target, encoding: .utf8)
                    .split(separator: "\n").filter { $0.hasPrefix("#") }.map(Self.anchor(of:))
                #expect(headings.contains(String(anchor)), "\(path) links to \(match.1)#\(anchor)")
            }
        }
        for file in try sources(of: "Sources") {
            for match in file.text.matches(of: #/docs/[\w/-]+\.md/#) {
                #expect(pages.contains { $0.path == match.0 }, "\(file.path) names \(match.0)")
            }
        }
    }

    private func documents() throws -> [(path: String, text: String)] {
        let inFolders = try ["docs", "examples", "Tests"].flatMap { folder in
            try FileManager.default
                .subpathsOfDirectory(atPath: Self.root.appending(path: folder).path)
                .filter { $0.hasSuffix(".md") && !$0.contains("/.") }.map { "\(folder)/\($0)" }
        }
        return try
            (["README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"]
            + inFolders.sorted())
            .map { ($0, try String(contentsOf: Self.root.appending(path: $0), encoding: .utf8)) }
    }

    /// The name that a heading has in links, as GitHub makes it.
    private static func anchor(of heading: Substring) -> String {
        heading.drop { $0 == "#" || $0 == " " }.lowercased()
            .filter { $0.isLetter || $0.isNumber || "-_ ".contains($0) }
            .replacing(" ", with: "-")
    }
}
