/// A file that Matriarch writes in the project's directory of a node.
package struct FileSpec: Hashable, Sendable {
    /// Relative to the project's directory, without `..`.
    package var path: String
    package var content: ResolvedText
    /// 0o600 where the content holds secrets.
    package var mode: UInt16 = 0o644
    package var comparison: Comparison = .lines
    /// `user:group`, in numbers, where its reader is another than whoever writes it.
    package var owner: String?
    /// Folders that containers mount, and that move into this file's own: other users of the server can't enter
    /// there. A link stays in the place of each.
    package var encloses: [String] = []
    /// Who reads it while they run. Without any it is written, and read at the next start.
    package var readers: [FileReader] = []
    /// The only node that has it; `nil`: all of its part's.
    package var node: NodeName?
    /// The part that it belongs to.
    package internal(set) var part: ServiceName?
    /// The plan is made without the secret in it.
    package var isWithheld = false
    package enum Comparison: Hashable, Sendable {
        /// Differs when a line other than blanks and `#` comments differs.
        case lines
        /// Written when absent; its content acts only at a first start and is never compared.
        case presence
    }

    /// In the first line of every file that Matriarch writes and that can hold a comment.
    package static let signature = "Written by Matriarch"

    /// Near its beginning, with letters of any language before it: bytes are enough.
    static func isSigned(_ text: String) -> Bool {
        String(decoding: text.utf8.prefix(400), as: UTF8.self).holds(signature)
    }

    /// What two texts are compared by: their lines without blank ones and `#` comments.
    package static func meaning(of text: String) -> String {
        let newline = UInt8(ascii: "\n")
        let bytes = Array(text.utf8)
        var kept: [UInt8] = []
        kept.reserveCapacity(bytes.count)
        for line in bytes.split(separator: newline) {
            let first = line.first { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: "\t") }
            guard let first, first != UInt8(ascii: "#") else { continue }
            if !kept.isEmpty { kept.append(newline) }
            kept += line
        }
        return String(decoding: kept, as: UTF8.self)
    }
}

/// Who reads a file while it runs, and how it takes a new one.
package struct FileReader: Hashable, Sendable {
    /// Whose container on the file's node; `nil`: a program of the server itself.
    var service: ServiceName?
    /// Where the container sees the file's directory.
    var folder = "."
    /// What checks a new file before it is put in place: a program with its arguments, which the file's
    /// path follows.
    var check: [String] = []
    /// What makes it read the file; in a container a SIGHUP to its first process, unless this says
    /// otherwise.
    var load: [String] = []
}

/// One service's container on one node.
package struct ContainerAddress: Hashable, Sendable, Comparable, CustomStringConvertible {
    package var service: ServiceName
    package var node: NodeName
    package init(_ service: ServiceName, on node: NodeName) {
        self.service = service
        self.node = node
    }
    package var description: String { "\(service) on \(node)" }
    package static func < (left: Self, right: Self) -> Bool {
        left.service == right.service ? left.node < right.node : left.service < right.service
    }
}
