import Adapters
import Core
import Glibc

/// The servers of one cluster, for one round. No connection and no secret is kept beyond it.
struct WatchedServers: WatchedWorld {
    private let entry: ManifestFiles.Entry
    private let secrets: Secrets?
    /// Only those of the CA, where the others cannot be used.
    private let authoritySecrets: Secrets?
    private let key: ContentKey?
    private let servers: ActingSession
    private let notes: String
    private let loop: WatchLoop

    /// - Returns: whether a backup is to be proven now.
    static func round(
        of watcher: Watcher, _ cluster: WatchSource.Cluster, in folder: String, _ loop: WatchLoop
    ) async -> Bool {
        var (order, secrets): (Watcher.Order, Secrets?) = (cluster.order, nil)
        let desired = cluster.entry.desired
        var problem: String?
        do throws(SecretsFailure) {
            secrets = try await Self.secrets(of: cluster)
        } catch {
            let reason = (error.problems.first ?? "").safeForTerminal
            order.handicap = "Secrets are not compared: \(desired.name): \(reason)."
            // A controller that only observes may run without the secrets.
            if !error.areAbsent || order.policy.applies(to: desired) {
                problem =
                    "the secrets of \(desired.name) cannot be used, so its plan is not applied: \(reason)"
            }
        }
        let authoritySecrets = secrets == nil ? await Self.authoritySecrets(of: cluster) : nil
        await loop.report(problem, withSecretsOf: desired.name)
        do throws(Failure) {
            let servers = try ActingSession.open(desired)
            let world = WatchedServers(
                entry: cluster.entry, secrets: secrets, authoritySecrets: authoritySecrets,
                key: (secrets ?? authoritySecrets).map { ContentKey(desired.name, $0) },
                servers: servers, notes: "\(folder)/\(desired.name).json", loop: loop)
            let isProofDue = await watcher.round(order, in: world)
            await servers.reading.close()
            loop.has(nil, with: "connections")
            return isProofDue
        } catch {
            loop.has(error.lines.first, with: "connections")
            return false
        }
    }

    private static func secrets(of cluster: WatchSource.Cluster) async throws(SecretsFailure)
        -> Secrets
    {
        let desired = cluster.entry.desired
        if let refusal = cluster.order.policy.refusal(
            ofCommandsIn: desired.neededSecrets, of: desired.name)
        {
            throw SecretsFailure(problems: [refusal])
        }
        return try await cluster.entry.resolveSecrets(isUnattended: true)
    }

    private static func authoritySecrets(of cluster: WatchSource.Cluster) async -> Secrets? {
        let (desired, policy) = (cluster.entry.desired, cluster.order.policy)
        let sources = desired.secretsOfAuthority
        guard !sources.isEmpty, policy.applies(to: desired),
            policy.refusal(ofCommandsIn: sources, of: desired.name) == nil
        else { return nil }
        return try? await cluster.entry.resolver(isUnattended: true).resolve(sources).secrets
    }

    var now: Int64 { Moment.seconds }

    func local(_ moment: Int64) -> Int64 { WallClock.local(moment) }

    var session: PlanningSession {
        servers.reading.planning(
            entry.desired, secrets, options: PlanOptions(manifestDigest: entry.digest),
            key: secrets == nil ? nil : key)
    }

    var renewalSession: PlanningSession? {
        (secrets ?? authoritySecrets).map {
            servers.reading.planning(entry.desired, $0, options: PlanOptions(), key: key)
        }
    }

    func engine(_ session: PlanningSession, for user: any OperationUser) -> Engine {
        servers.engine(session, for: user)
    }
    func history() async -> HistoryReport {
        await servers.reading.history(of: entry.desired, limit: 10)
    }
    func author() throws -> Author { try Author.current(for: entry) }

    func otherController(_ look: Look, for term: Duration?) async -> String? {
        await Election.other(
            than: loop.name, for: term, look, servers.reading.observer(of: entry.desired),
            servers.web)
    }

    func takeTurn() -> Bool { loop.takeTurn(entry.desired.name) }
    func evidence(about cluster: ClusterName) -> Promotion.Evidence? {
        loop.evidence(about: cluster)
    }
    func log(_ line: String) { loop.log(line) }
    func notify(_ news: JSONValue) async -> Bool { await loop.notify(news) }

    func keep(notes bytes: [UInt8]) {
        do throws(Failure) {
            try LocalFile.write(bytes, to: notes)
            loop.has(nil, with: "notes")
        } catch {
            loop.has(error.lines.first, with: "notes")
        }
    }
}
