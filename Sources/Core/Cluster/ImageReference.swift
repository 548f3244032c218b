/// An image as written: `ghcr.io/zalando/spilo-17:4.0-p3`, `haproxy:3.0`, `name@sha256:…`.
package struct ImageReference: Name {
    package let rawValue: String
    package init(_ text: String) { rawValue = text }
    package var text: String { rawValue }
    package static func < (left: Self, right: Self) -> Bool { left.text < right.text }

    /// `spilo-17` of `ghcr.io/zalando/spilo-17:4.0-p3@sha256:…`.
    var name: Substring { (text.split(separator: "/").last ?? "").prefix { !":@".contains($0) } }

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
        let last = name.split(separator: "/").last.map(String.init) ?? name
        return last.contains(":") || last.contains("@") ? name : "\(name):latest"
    }
}
