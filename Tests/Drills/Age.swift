import Foundation

/// The images of the lab's age, which `MATRIARCH_LAB_AGE` chooses: those of today, or the newest.
enum Images {
    static let isNewest = ProcessInfo.processInfo.environment["MATRIARCH_LAB_AGE"] == "newest"

    /// A rolling update goes from the first to the second.
    static let older = isNewest ? "spilo-17:4.0-p3" : "spilo-17:4.0-p2"
    static let newer = isNewest ? "spilo-17:4.1-p2" : "spilo-17:4.0-p3"
    /// With the newest PostgreSQL, for a cluster that is made anew.
    static let newest = isNewest ? "spilo-18:4.1-p2" : older
    static let pooler = "edoburu/pgbouncer:" + (isNewest ? "v1.26.1-p0" : "v1.24.1-p1")
    static let etcd = "quay.io/coreos/etcd:" + (isNewest ? "v3.5.30" : "v3.5.16")

    /// The repository's manifest for the lab names those of today.
    static func ofAge(_ manifest: String) -> String {
        guard isNewest else { return manifest }
        return manifest.replacing("quay.io/coreos/etcd:v3.5.16", with: etcd)
            .replacing("edoburu/pgbouncer:v1.24.1-p1", with: pooler)
            .replacing("haproxy:3.0", with: "haproxy:3.2")
            .replacing("spilo-17:4.0-p2", with: older)
    }
}
