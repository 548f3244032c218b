@testable import Core
import Foundation
import LibYAML

/// A file below `Golden`: a healthy cluster, what happens to it, and what Matriarch says then.
/// Tests/README.md has the format.
struct Scenario {
    /// What a part may ask for.
    enum Answer: String, CaseIterable {
        case plan, details, concerns, status, verify, transition, procedure
    }

    /// In words, for whoever wrote the file.
    struct Mistake: Error, CustomStringConvertible { var description: String }

    static let folder = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "Golden")
    /// `repair/a-stopped-member-must-be-started`
    static let names: [String] = {
        let paths = (try? FileManager.default.subpathsOfDirectory(atPath: folder.path)) ?? []
        return paths.filter { $0.contains("/") && $0.hasSuffix(".yaml") }
            .map { String($0.dropLast(".yaml".count)) }.sorted()
    }()

    let name: String
    let text: String
    /// Each goes on from the one before.
    let parts: [[String: JSONValue]]

    init(_ name: String) throws {
        self.name = name
        text = try Self.text(of: name)
        parts = try Self.parts(of: text)
        let known = Stage.changes + Answer.allCases.map(\.rawValue) + ["only"]
        for key in parts.flatMap(\.keys) where !known.contains(key) {
            throw Mistake(description: "\(key) is none of \(known.joined(separator: ", "))")
        }
    }

    static func file(of name: String) -> URL { folder.appending(path: "\(name).yaml") }

    static func text(of name: String) throws -> String {
        String(decoding: try Data(contentsOf: file(of: name)), as: UTF8.self)
    }

    static func parts(of text: String) throws -> [[String: JSONValue]] {
        let stream = YAMLStream.parse(Array(text.utf8))
        if let problem = stream.problems.first { throw Mistake(description: "\(problem)") }
        return stream.documents.map { $0.json.object ?? [:] }
    }

    /// Kinds of concerns that scenarios expect at a level, each once.
    static func concerns(_ level: Concern.Level) throws -> [String] {
        let lines = try names.flatMap { try text(of: $0).split(separator: "\n") }
        let kinds = lines.compactMap { line -> String? in
            let words = line.split(separator: " ").prefix(2).map(String.init)
            let isOne = words.count == 2 && words[0] == level.rawValue
            return isOne && Concern.Kind(rawValue: words[1]) != nil ? words[1] : nil
        }
        return Set(kinds).sorted()
    }

    /// The file's text as it has to be, with what Matriarch says now.
    /// - Parameter check: gets the cluster after each part that asks for concerns.
    func played(check: (Look) throws -> Void) throws -> String {
        var stage = try Stage.healthy.get()
        let answers = try parts.map { part in
            try stage.play(part)
            if part["concerns"] != nil { try check(stage.look()) }
            let only = part["only"]?.array?.compactMap(\.string) ?? []
            return try Answer.allCases.reduce(into: [String: String]()) { said, answer in
                guard part.keys.contains(answer.rawValue) else { return }
                said[answer.rawValue] = try stage.answer(answer, only: only)
            }
        }
        return renewed(with: answers)
    }

    private func renewed(with answers: [[String: String]]) -> String {
        var lines: [String] = []
        var part = 0
        var isOld = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            if isOld, line.isEmpty || line.hasPrefix(" ") { continue }
            if line == "---" { part += 1 }
            let key = String(line.prefix { $0 != ":" })
            let answer = answers.indices.contains(part) ? answers[part][key] : nil
            isOld = answer != nil
            guard let answer else {
                lines.append(String(line))
                continue
            }
            var told = answer.split(separator: "\n", omittingEmptySubsequences: false)
            while told.last?.isEmpty == true { told.removeLast() }
            lines.append(told.isEmpty ? "\(key): nothing" : "\(key): |")
            lines += told.map { $0.isEmpty ? "" : "  \($0)" }
        }
        while lines.last?.isEmpty == true { lines.removeLast() }
        return lines.map { "\($0)\n" }.joined()
    }
}
