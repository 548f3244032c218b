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

extension String {
    /// An IPv6 address in brackets, anything else as it is.
    var bracketed: String { utf8.contains(UInt8(ascii: ":")) ? "[\(self)]" : self }
}
