/// A request over HTTP/1.1. Redirects are not followed, proxies are never used.
package struct HTTPRequest: Hashable, Sendable {
    /// `GET`, `POST`, …
    package var method = "GET"
    /// `http://host:port/path`.
    package var url: String
    /// Sent as `application/json`.
    package var body: [UInt8]?
    /// Connect to this unix socket; the URL's host is then only a name.
    package var unixSocket: String?
    /// Sent as HTTP Basic.
    package var login: HTTPLogin?
    /// For `https://`.
    package var tls: HTTPIdentity?
    /// For everything, name resolution included.
    package var limit: Duration
    /// It changes nothing. curl repeats a request by itself when a kept connection turns out to be
    /// dead; whether the server had acted on it is then unknown, so other requests get a new
    /// connection each.
    package var isRepeatable = false
}

extension HTTPRequest {
    package init(url: String, limit: Duration) {
        self.init(method: "GET", url: url, limit: limit)
    }
}

/// The most that an answer may hold, in bytes.
enum HTTPLimits {
    /// All that comes beside the body: also what follows it, and answers that only announce another.
    static let header = 100 << 10
    static let body = 16 << 20
}

/// A user and a password, which are never printed.
package struct HTTPLogin: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    let user: String
    let password: String
    package init(user: String, password: String) {
        self.user = user
        self.password = password
    }
    package var description: String { "(sensitive)" }
    package var customMirror: Mirror { Mirror(self, children: [:]) }
}

/// What is trusted and shown over TLS, in PEM, which is never printed. This machine's own authorities don't count.
package struct HTTPIdentity: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    /// `nil`: whoever answers is taken.
    let authorities: String?
    /// A certificate with its key.
    let client: String?
    package init(authorities: String?, client: String?) {
        self.authorities = authorities
        self.client = client
    }
    package var description: String { "(sensitive)" }
    package var customMirror: Mirror { Mirror(self, children: [:]) }
}

/// A whole answer, whatever its status.
package struct HTTPAnswer: Equatable, Sendable {
    package var status: Int
    package var body: [UInt8]
    /// The `Date` header in seconds since 1970.
    package var date: Int64?
}

/// No whole answer came.
package struct HTTPFailure: Error, Equatable, Sendable, CustomStringConvertible {
    /// A byte of the request left: it may have taken effect.
    package var wasSent: Bool
    /// For people; names neither the request nor where it went.
    package var text: String
    package var description: String { text }
}
