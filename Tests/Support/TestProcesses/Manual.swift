import Foundation

/// The pages of docs/.
package enum Manual {
    private static let folder = Checkout.root.appending(path: "docs")

    /// Their paths in docs/, without the decisions.
    package static func pages() throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            .filter { $0.hasSuffix(".md") && !$0.hasPrefix("decisions/") }.sorted()
    }

    /// The page of this name in any section, followed by the pages in its own directory, if it has one.
    package static func text(of name: String) throws -> String {
        let paths = try pages().filter {
            $0.split(separator: "/").dropFirst().first?.replacing(".md", with: "") == name[...]
        }
        guard !paths.isEmpty else {
            throw CocoaError(.fileNoSuchFile, userInfo: [NSFilePathErrorKey: name])
        }
        return try paths.map { try String(contentsOf: folder.appending(path: $0), encoding: .utf8) }
            .joined(separator: "\n")
    }
}
