/// An image as written: `ghcr.io/zalando/spilo-17:4.0-p3`, `haproxy:3.0`, `name@sha256:…`.
package struct ImageReference: Name {
    package let rawValue: String
    package init(_ text: String) { rawValue = text }
    package var text: String { rawValue }
    package static func < (left: Self, right: Self) -> Bool { left.text < right.text }

    /// `spilo-17` of `ghcr.io/zalando/spilo-17:4.0-p3@sha256:…`.
    var name: Substring {
        Substring(lastComponent.prefix { $0 != UInt8(ascii: ":") && $0 != UInt8(ascii: "@") })
    }

    /// The text after the last slash. Bytes are faster to split than characters, which matters in large plans.
    private var lastComponent: Substring.UTF8View {
        text.utf8.split(separator: UInt8(ascii: "/")).last ?? ""[...].utf8
    }

    /// `sha256:…` of `spilo-17:4.0-p3@sha256:…`.
    var digest: String? { text.split(separator: "@").dropFirst().first.map(String.init) }

    /// `4.0-p3` of `spilo-17:4.0-p3@sha256:…`.
    var tag: String? {
        let name = text.split(separator: "@").first?.split(separator: "/").last ?? ""
        return name.split(separator: ":").dropFirst().first.map(String.init)
    }

    /// The text without a default registry or tag that docker would add or drop:
    /// `docker.io/library/haproxy` and `haproxy:latest` are one image.
    package var normalized: String {
        var name = text
        for prefix in ["docker.io/library/", "index.docker.io/library/", "docker.io/"]
        where name.hasPrefix(prefix) {
            name.removeFirst(prefix.count)
            break
        }
        let hasVersion = lastComponent.contains {
            $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "@")
        }
        return hasVersion ? name : "\(name):latest"
    }
}
