import Adapters
import Core
import Glibc
import LibCrypto

extension Author {
    /// Whoever runs the program now.
    static func current(for entry: ManifestFiles.Entry) throws -> Author {
        Author(
            apply: try Moment.identifier(), who: Person.name, process: Int(getpid()),
            actor: Person.actor.map(Initiator.person), manifestDigest: entry.digest,
            commit: Person.commit(in: entry.folder), version: Version.text)
    }
}

extension CommandRecord {
    /// Of what whoever runs the program now starts.
    init(
        _ command: String, _ words: [String] = [], in container: String? = nil, of desired: Desired
    ) {
        self.init(
            cluster: desired.name.rawValue, command: command, words: words, container: container,
            who: Person.name, actor: Person.actor, startedAt: Moment.now, version: Version.text)
    }
}

extension PlanOrigin {
    /// Of a plan that is made now.
    /// - Parameter saved: the observation that it is made from, where that is no fresh one.
    init(now entry: ManifestFiles.Entry, from saved: SavedObservation? = nil) {
        self.init(
            madeAt: Moment.now, commit: Person.commit(in: entry.folder),
            isOffline: saved != nil,
            knowsPostgres: saved.map { $0.observed.activity != nil } ?? true,
            observedAt: saved?.madeAt, warnings: entry.warnings)
    }
}

enum Person {
    fileprivate static var name: String {
        let facts = SSHUser.current().facts
        return "\(facts.userName)@\(facts.hostName)"
    }

    /// What the database's own log and `pg_stat_activity` call a session: all of them log in as `postgres`.
    /// Postgres keeps 63 bytes.
    static var session: String { String("psql of \(actor ?? name)".prefix(63)) }

    /// Who set off the pipeline that this is part of, where it says so.
    fileprivate static var actor: String? {
        first(of: [
            "MATRIARCH_ACTOR", "GITHUB_ACTOR", "GITLAB_USER_LOGIN", "BUILDKITE_BUILD_CREATOR",
            "CIRCLE_USERNAME", "BUILD_REQUESTEDFOR", "CI_COMMIT_AUTHOR",
        ])
    }

    /// The commit of the repository that holds the manifest; else the one that a pipeline works on,
    /// where it says so.
    ///
    /// - Parameter folder: the manifest's.
    fileprivate static func commit(in folder: String) -> String? {
        first(of: ["MATRIARCH_COMMIT"]) ?? Repository(around: folder)?.commit
            ?? first(of: [
                "GITHUB_SHA", "CI_COMMIT_SHA", "BUILDKITE_COMMIT", "CIRCLE_SHA1", "GIT_COMMIT",
                "BUILD_SOURCEVERSION", "BUILD_VCS_NUMBER",
            ])
    }

    private static func first(of variables: [String]) -> String? {
        variables.lazy.compactMap(Console.variable).first { !$0.isEmpty }
            .map { String($0.prefix(200)) }
    }
}

/// Moments by this machine's clock: `2026-11-24T15:20:01Z`.
enum Moment {
    static var now: String { before(.zero) }
    /// Since 1970.
    static var seconds: Int64 { Int64(time(nil)) }

    static func before(_ span: Duration) -> String {
        Moments.text(of: seconds - span.components.seconds)
    }

    /// A name for what begins now, that nothing else has: `20261124T152001Z-1f9a3c0b`.
    static func identifier() throws -> String {
        "\(now.filter { $0 != "-" && $0 != ":" })-\(try randomBytes(4).hexadecimal)"
    }
}
