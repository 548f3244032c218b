@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Problem codes")
struct ProblemCodeTests {
    private static let root = Checkout.root
    private let codes = ProblemCode.topics.flatMap(\.codes)

    /// The text of the Swift files under Sources: those that define codes, or all others.
    private func sources(definingCodes: Bool) throws -> [String] {
        let folder = Self.root.appending(path: "Sources")
        return try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            .filter { $0.hasSuffix(".swift") && $0.hasPrefix("Core/Problems/") == definingCodes }
            .map {
                String(decoding: try Data(contentsOf: folder.appending(path: $0)), as: UTF8.self)
            }
    }

    @Test("ids are unique, lower-case and hyphenated")
    func ids() {
        for (id, same) in Dictionary(grouping: codes, by: \.id) {
            #expect(same.count == 1, "\(id) is listed \(same.count) times")
            #expect(id.wholeMatch(of: /[a-z][a-z0-9]*(-[a-z0-9]+)*/) != nil, "\(id)")
            #expect(ProblemCode(id: id)?.id == id)
        }
    }

    @Test("every code that is defined is listed in a topic and used")
    func definitions() throws {
        let definitions = try sources(definingCodes: true).flatMap { text in
            text.matches(of: /static let (\w+) = Self\(\s*"([^"]*)"/).map {
                (name: String($0.1), id: String($0.2))
            }
        }
        #expect(definitions.count == codes.count)
        var used: Set<String> = []
        for text in try sources(definingCodes: false) {
            for rest in text.utf8.split(separator: UInt8(ascii: ".")) {
                let name = rest.prefix { $0.isLetter || $0.isDigit }
                used.insert(String(decoding: name, as: UTF8.self))
            }
        }
        for (name, id) in definitions {
            #expect(ProblemCode(id: id) != nil, "\(name) is not listed in a topic")
            let isUsed = used.contains(name)
            #expect(isUsed, "\(name) is never used")
        }
    }

    @Test("every code has a title, a cause and a remedy")
    func explanations() {
        for code in codes {
            #expect(!code.title.isEmpty && !code.cause.isEmpty && !code.remedy.isEmpty, "\(code)")
        }
    }

    @Test("every page that an explanation names exists")
    func pages() {
        for code in codes {
            let text = [code.title, code.cause, code.remedy].joined(separator: "\n")
            for page in text.matches(of: /docs\/[A-Za-z0-9_\/-]+\.md/).map({ String($0.0) }) {
                let path = Self.root.appending(path: page).path
                #expect(FileManager.default.fileExists(atPath: path), "\(code) names \(page)")
            }
        }
    }

    @Test("every kind of concern has a code", arguments: Concern.Kind.allCases)
    func kinds(kind: Concern.Kind) {
        let hasCode = codes.contains { $0.kinds.contains(kind) }
        #expect(hasCode)
    }
}
