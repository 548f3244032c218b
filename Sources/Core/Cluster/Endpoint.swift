/// Where something answers, for others and for itself.
package struct Endpoint: Hashable, Comparable, Sendable {
    package var host: String
    package var port: UInt16
    /// What it speaks there, where that is HTTP.
    package var scheme: String

    package init(_ host: String, _ port: UInt16, scheme: String = "http") {
        (self.host, self.port, self.scheme) = (host, port, scheme)
    }

    package static func < (left: Self, right: Self) -> Bool {
        (left.host, left.port) < (right.host, right.port)
    }

    /// `10.0.0.1:2379`, an IPv6 address in brackets.
    package var authority: String { "\(host.bracketed):\(port)" }
    /// `http://10.0.0.1:2379`
    package var url: String { "\(scheme)://\(authority)" }
}

extension Endpoint {
    /// Of `http://10.0.0.1:2379`, `[fd00::1]:2379` or `etcd`; `nil`: it is none.
    package init?(written text: String, orPort usual: UInt16? = nil) {
        let start = text.firstRange(of: "://")?.upperBound ?? text.startIndex
        var (host, port) = (text[start...].prefix { $0 != "/" }, usual)
        if let colon = host.lastIndex(of: ":"), !host.hasSuffix("]") {
            (host, port) = (host[..<colon], UInt16(host[host.index(after: colon)...]))
        }
        guard let port, port > 0, !host.isEmpty else { return nil }
        self.init(host.filter { $0 != "[" && $0 != "]" }, port)
    }

    /// Each server would mean itself by it.
    var isOfOwnServer: Bool {
        host.isLoopback || ["localhost", "host.docker.internal"].contains(host)
    }
}

extension String {
    /// An IPv6 address in brackets, anything else as it is.
    var bracketed: String { utf8.contains(UInt8(ascii: ":")) ? "[\(self)]" : self }
}
