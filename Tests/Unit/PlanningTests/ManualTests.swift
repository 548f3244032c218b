import Foundation
import TestProcesses
import Testing

@testable import Core

/// Checks that the manual covers what the program has, and that readers can find it.
@Suite("The manual")
struct ManualTests {
    private static let root = Checkout.root

    private static func text(_ path: String) throws -> String {
        try String(contentsOf: root.appending(path: path), encoding: .utf8)
    }

    /// The terms that PostgreSQL engineers search for, and the page that answers each.
    private static let terms = [
        "failover": "failover", "primary": "failover", "PITR": "restore", "RPO": "backups",
        "retention": "backups", "full backup": "backups", "incremental": "backups",
        "bandwidth": "backups", "drift": "apply", "idempotent": "apply", "dry run": "apply",
        "maintenance window": "controller", "CA": "tls", "rotate": "secrets",
        "connection string": "connect",
    ]

    @Test("each of the field's usual terms occurs in the page that answers it")
    func usualTerms() throws {
        for (term, page) in Self.terms {
            let text = try Manual.text(of: page)
            // An acronym must be a word of its own: "CA" is also part of "because" and "LOCAL".
            let isThere =
                term.allSatisfy(\.isUppercase)
                ? text.split(whereSeparator: { !$0.isLetter }).contains(Substring(term))
                : text.lowercased().contains(term)
            #expect(isThere, "\(page).md lacks the term \(term)")
        }
    }

    @Test("it has each hazard, and the oldest versions that checks let pass")
    func lists() throws {
        let (problems, versions) = try (
            Manual.text(of: "problems"), Manual.text(of: "compatibility")
        )
        #expect(Hazard.allCases.filter { !problems.contains("# \($0.rawValue)\n") } == [])
        #expect(Oldest.allCases.filter { !versions.contains(" \($0.rawValue) or later") } == [])
    }

    @Test("README leads to the index, and the index to each page of each section")
    func index() throws {
        let (readme, index) = try (Self.text("README.md"), Self.text("docs/README.md"))
        let tops = ["docs/README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"]
        #expect(tops.filter { !readme.contains("(\($0))") } == [])
        let pages = try Manual.pages().filter { $0.split(separator: "/").count == 2 }
        #expect(pages.filter { !index.contains("(\($0))") } == [])
    }
}
