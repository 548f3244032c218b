/// What a person's haproxy.cfg leads where.
struct ProxyPorts: Equatable {
    var write: UInt16?
    var read: UInt16?
    var stats: UInt16?
    /// Of a file that Matriarch wrote.
    var gateway: UInt16?
    var maxConnections: Int?
    /// Bytes that a replica may be behind.
    var maxLag: Int64?
    /// Frontends that lead elsewhere, and what they do besides.
    var others: [String] = []
    /// Where it looks for members.
    var hosts: Set<String> = []

    private enum Kind { case write, read, stats }

    private struct Section {
        var name: String
        var ports: [UInt16] = []
        var kind: Kind?
        /// The backend that it leads to.
        var backend: String?
        /// Whatever else it does, such as to ask for a certificate: no manifest can say that.
        var rules: [String] = []
        var hasPlainCheck = false
        var asksPatroni = false
        var hosts: [String] = []
        /// `option httpchk` alone asks Patroni whether it leads.
        var way: Kind? { kind ?? (hasPlainCheck && asksPatroni ? .write : nil) }
    }

    init(_ text: String) {
        var sections: [Section] = []
        var word = ""
        for line in text.split(whereSeparator: \.isNewline) {
            let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(
                String.init)
            guard let first = words.first else { continue }
            if Self.headings.contains(first) {
                word = first
                sections.append(Section(name: words.dropFirst().first ?? first))
            } else if ["listen", "frontend", "backend"].contains(word) {
                Self.read(words, into: &sections[sections.count - 1])
                let path = words.first { $0.hasPrefix("/replica?lag=") }
                maxLag = path?.split(separator: "=").last.flatMap { Int64($0) } ?? maxLag
            } else if first == "maxconn", ["global", "defaults"].contains(word), words.count > 1 {
                maxConnections = Int(words[1]) ?? maxConnections
            }
        }
        hosts = Set(sections.filter { [.write, .read].contains($0.way) }.flatMap(\.hosts))
        others = sections.flatMap { section in section.rules.map { "\($0) in \(section.name)" } }
        for section in sections where !section.ports.isEmpty {
            let backend = sections.first { $0.name == section.backend && $0.ports.isEmpty }
            let port = section.ports[0]
            switch section.way ?? backend?.way {
            case .write where write == nil: write = port
            case .read where read == nil: read = port
            case .stats where stats == nil: stats = port
            case nil where section.name == "gateway" && FileSpec.isSigned(text): gateway = port
            case .write, .read, .stats, nil: others.append(section.name)
            }
            if section.ports.contains(where: { $0 != port }) {
                others.append("a second port in \(section.name)")
            }
        }
    }

    private static let headings: Set = [
        "global", "defaults", "listen", "frontend", "backend", "resolvers", "userlist",
    ]

    private static func read(_ words: [String], into section: inout Section) {
        let line = words.joined(separator: " ")
        switch words[0] {
        case "bind":
            let port = (words.dropFirst().first ?? "").split(separator: ":").last
            if let port = port.flatMap({ UInt16($0) }) { section.ports.append(port) }
            if words.contains("ssl") { section.rules.append("bind ssl") }
        case "use_backend", "default_backend":
            section.backend = section.backend ?? words.dropFirst().first
            if words.count > 2 { section.rules.append(words[0]) }
        case "stats":
            section.kind = section.kind ?? .stats
            if words.count > 1, ["auth", "admin", "http-request"].contains(words[1]) {
                section.rules.append("stats \(words[1])")
            }
        case "server", "default-server":
            section.rules += words.filter {
                ["backup", "send-proxy", "send-proxy-v2", "ssl"].contains($0)
            }
            section.asksPatroni = section.asksPatroni || line.contains(" port 8008")
            if words[0] == "server", words.count > 2, let colon = words[2].lastIndex(of: ":") {
                section.hosts.append(words[2][..<colon].filter { $0 != "[" && $0 != "]" })
            }
        case "option", "http-check":
            if line == "option httpchk" { section.hasPlainCheck = true }
            if ["/replica", "/read-only", "/async", "/sync", "/quorum"].contains(
                where: line.contains)
            {
                section.kind = .read
            } else if ["/primary", "/master", "/leader", "/read-write"].contains(
                where: line.contains)
            {
                section.kind = .write
            }
        default: if !plain.contains(words[0]) { section.rules.append(words[0]) }
        }
    }

    /// What a new file does as well, or can do without.
    private static let plain: Set = [
        "mode", "timeout", "balance", "maxconn", "retries", "log", "description", "no", "errorfile",
    ]
}
