extension HAProxy {
    package static func members(listedIn files: [String: ObservedFile]) -> Set<ListedMember> {
        guard case .plain(let text) = files[configurationPath]?.content else { return [] }
        // Most lines are others: bytes tell that at once.
        let lines = Array(text.reveal().utf8).split(separator: UInt8(ascii: "\n"))
            .filter { $0.drop(while: isBlank).starts(with: "server".utf8) }
        // Each backend repeats the same lines, which are parsed once.
        return Set(Set(lines.map { String(decoding: $0, as: UTF8.self) }).compactMap(member))
            .filter { !$0.isAtOtherSite }
    }

    private static func isBlank(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") || byte == UInt8(ascii: "\r")
    }

    /// `server postgres-1 10.0.0.11:5432 check port 8008 …`
    private static func member(_ line: String) -> ListedMember? {
        let words = line.utf8.split(whereSeparator: isBlank).map { Substring($0) }
        guard words.count > 3, words[0] == "server", let colon = words[2].lastIndex(of: ":"),
            let postgres = UInt16(words[2][words[2].index(after: colon)...]),
            let key = words.firstIndex(of: "port"), key + 1 < words.count,
            let patroni = UInt16(words[key + 1])
        else { return nil }
        let host = String(
            decoding: words[2][..<colon].utf8.filter { !"[]".utf8.contains($0) }, as: UTF8.self)
        return ListedMember(
            name: MemberName(String(words[1])), host: host,
            ports: MemberPorts(postgres: postgres, patroni: patroni),
            usesTLS: words.contains("check-ssl"))
    }
}
