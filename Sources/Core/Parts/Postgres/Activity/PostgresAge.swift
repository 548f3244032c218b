/// How old the Postgres of a cluster is. Its fixes come every three months, and for five years.
struct PostgresAge: Equatable, Sendable {
    /// `17.6`: the oldest that a member runs.
    var version: String
    /// When its image was made; nothing that was mended later is in it. `nil`: the image does not tell.
    var made: Int64?
    /// Seconds since 1970, as `made`.
    private let now: Int64
    /// The last fixes come in a November.
    private let lastYear: Int
    /// How many scheduled quarterly releases have appeared since the running version.
    let releasesBehind: Int

    init?(_ observed: Observed) {
        let members = observed.members.compactMap { name, reading in
            reading.value?.serverVersion.map { (name: name, number: $0) }
        }
        guard let oldest = members.min(by: { ($0.number, $0.name) < ($1.number, $1.name) }),
            oldest.number >= 100_000,
            let now = observed.nodes.values.compactMap({ $0.value?.clock }).max()
        else { return nil }
        version = "\(oldest.number / 10_000).\(oldest.number % 10_000)"
        lastYear = 2012 + oldest.number / 10_000
        self.now = now
        releasesBehind = ReleaseCalendar.releases(after: oldest.number, at: now)
        let containers = observed.nodes.values.compactMap {
            $0.value?.container(oldest.name.service)
        }
        // Some images say that they were made in 1970, so that each build of them is the same.
        made = containers.lazy.compactMap { $0.brought?.made }.first { $0 > 1 << 30 && $0 <= now }
    }

    /// Nobody mends this major version any more.
    var isOver: Bool {
        Moments.seconds(of: "\(lastYear)-11-15T00:00:00Z").map { now >= $0 } ?? false
    }

    /// The most quarterly releases that `verify` lets a cluster be behind.
    static let toleratedReleases = 2

    /// How a cluster with this manifest gets the current release.
    func remedy(for postgres: Postgres) -> String {
        let today = String(Moments.text(of: now).prefix(10))
        if postgres.image.updateDate.map({ $0 >= today }) == true {
            return
                "apply a later date in postgres.updates once the image's package repositories have them"
        }
        return postgres.image.isPublishedSpilo || postgres.image.updateDate != nil
            ? "set postgres.updates: \(today) and apply"
            : "run matriarch image build"
    }

    /// The words, and what to do about a version that lacks fixes.
    func advice(for postgres: Postgres) -> String {
        words + (releasesBehind > 0 && !isOver ? "; for the fixes, \(remedy(for: postgres))" : "")
    }

    /// `17.6, 5 quarterly releases behind, in an image built 15 months ago`
    var words: String {
        if isOver { return "\(version), which reached end of life in November \(lastYear)" }
        let behind =
            releasesBehind > 0 ? ", \(plural(releasesBehind, "quarterly release")) behind" : ""
        guard let made else { return version + behind }
        let days = (now - made) / 86_400
        let age = days < 60 ? plural(days, "day") : plural(days / 30, "month")
        return "\(version)\(behind), in an image built \(age) ago"
    }
}
