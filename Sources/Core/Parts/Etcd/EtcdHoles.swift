/// Versions of etcd whose holes are known, by the release that closes them.
enum EtcdHoles {
    private struct Hole {
        var minor: Int
        /// The first patch version without it; `nil`: none will come.
        var end: Int?
        var harm: String
    }

    /// By etcd's own changelogs, and only what concerns a cluster without etcd's users and passwords.
    private static let known = [
        Hole(minor: 4, end: nil, harm: "no longer receives fixes"),
        Hole(minor: 5, end: 33, harm: flood), Hole(minor: 6, end: 14, harm: flood),
        Hole(minor: 7, end: 1, harm: flood),
    ]
    private static let flood =
        "has a denial-of-service vulnerability: anyone who can reach its ports can exhaust its memory"

    static func tell(_ draft: Draft) {
        guard let version = EtcdUpgrade.Version(draft.situation.desired.etcd.image),
            let hole = known.first(where: {
                $0.minor == version.minor && version.patch < $0.end ?? .max
            })
        else { return }
        let better =
            hole.end.map { "v3.\(hole.minor).\($0) or a later 3.\(hole.minor) release" }
            ?? "the latest 3.\(hole.minor + 1) release"
        draft.advise(
            code: .etcdVersionVulnerable,
            "etcd \(version) \(hole.harm). Set etcd.image to \(better), and apply")
    }
}
