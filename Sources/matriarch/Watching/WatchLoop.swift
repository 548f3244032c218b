import Adapters
import Core
import Glibc
import Synchronization

/// Begins a round for each cluster that is not in one. So a long apply, or a server that is down, holds up no other.
final class WatchLoop: Sendable {
    /// Two looks keep a small machine busy, and each takes memory. One that is slow waits for a server, and makes
    /// room for another.
    private static let mostQuickLooks = 2, mostLooks = 8
    /// Applies and proofs at the same time.
    private static let mostActs = 4

    private struct State {
        var source: WatchSource
        var watchers: [ClusterName: Watcher] = [:]
        /// Whose round is to come, and whose has not ended.
        var waiting: [ClusterName] = []
        var visited: Set<ClusterName> = []
        /// Whose round has just begun.
        var quick: Set<ClusterName> = []
        var proving: Set<ClusterName> = []
        var acting: Set<ClusterName> = []
        /// By what has it.
        var troubles: [String: String] = [:]
        var secretProblems: [ClusterName: String] = [:]
        /// When certificates need a round, which may be before the next regular one.
        var renewals: [ClusterName: ContinuousClock.Instant] = [:]
        /// Who found no room for an apply.
        var deferred: Set<ClusterName> = []
        /// What the problems of the source are about.
        var logged: Set<Substring> = []
        var heard: Set<Substring> = []
        var readAt = ContinuousClock.now
        /// When a round last began.
        var movedAt = ContinuousClock.now
        var isWanted = false
        var isStopping = false

        var problems: [String] { source.problems + secretProblems.values.sorted() }

        func awaitsPredecessor(_ cluster: ClusterName) -> Bool {
            guard let first = source.policy.promotions[cluster]?.predecessor else { return false }
            return visited.contains(first) || waiting.contains(first)
        }

        /// When a look counts as slow: sooner where all would not begin within four minutes otherwise.
        var quickLook: Duration {
            min(.milliseconds(1500), .seconds(240 * mostQuickLooks) / max(1, watchers.count))
        }
    }

    private let state: Mutex<State>
    private let wakes: AsyncStream<Void>
    private let wake: AsyncStream<Void>.Continuation
    /// In elections. After a restart it is the same.
    let name: String

    init(_ source: WatchSource) {
        state = Mutex(State(source: source))
        (wakes, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        name = "\(SSHUser.current().facts.hostName):\(source.folder)"
    }

    /// - Returns: whether all is well and as declared.
    func run(once: Bool) async -> Bool {
        let (interrupts, interrupt) = AsyncStream.makeStream(of: Void.self)
        let signals = SignalWatch.interrupts(interrupt)
        defer { signals.cancel() }
        await take(state.withLock { $0.source })
        await withDiscardingTaskGroup { group in
            group.addTask { for await _ in interrupts { self.stop() } }
            if !once { group.addTask { await self.readAgainAndAgain() } }
            for await _ in wakes {
                for (cluster, watcher) in next(once: once) {
                    group.addTask { await self.visit(cluster, watcher) }
                }
                // A proof goes on without us, and its result is in the store.
                let isOver = state.withLock {
                    $0.visited.isEmpty
                        && ($0.isStopping || once && $0.waiting.isEmpty && $0.proving.isEmpty)
                }
                if isOver { break }
            }
            group.cancelAll()
        }
        return state.withLock {
            $0.problems.isEmpty && $0.troubles.isEmpty
                && $0.watchers.values.allSatisfy(\.sight.isCalm)
        }
    }

    /// By a clock that does not jump. However often it is asked to look, it does so every five seconds at most.
    private func readAgainAndAgain() async {
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            queueRenewals()
            let due = state.withLock { state -> WatchSource? in
                let past = state.readAt.duration(to: .now)
                guard past >= (state.isWanted ? .seconds(5) : state.source.policy.every) else {
                    return nil
                }
                (state.readAt, state.isWanted) = (.now, false)
                return state.source
            }
            guard var source = due else { continue }
            await source.read()
            await take(source)
        }
    }

    private func queueRenewals() {
        let isAnyDue = state.withLock { state in
            let due = Set(state.renewals.filter { $0.value <= .now }.keys)
            for name in due { state.renewals[name] = nil }
            state.waiting =
                due.subtracting(state.visited).sorted() + state.waiting.filter { !due.contains($0) }
            return !due.isEmpty
        }
        if isAnyDue { wake.yield() }
    }

    /// Each once, and again until it was heard. What git says of it may differ each time.
    private func tellProblems() async {
        let problems = state.withLock { $0.problems }
        func subject(_ problem: String) -> Substring { problem.split(separator: ": ").first ?? "" }
        let subjects = Set(problems.map(subject))
        let (logged, heard) = state.withLock { state in
            defer { state.logged = subjects }
            return (state.logged, state.heard)
        }
        Console.complain(problems.filter { !logged.contains(subject($0)) })
        let new = problems.filter { !heard.contains(subject($0)) }
        if !new.isEmpty || subjects.isEmpty && !heard.isEmpty {
            let text =
                "matriarch watch"
                + (new.isEmpty
                    ? " no longer has any problem with its repository, policy or manifests"
                    : ": " + new.joined(separator: "; "))
            guard
                await notify(
                    .object(["state": .string("source"), "text": .string(text.safeForChat)]))
            else { return }
        }
        state.withLock { $0.heard = subjects }
    }

    private func take(_ source: WatchSource) async {
        state.withLock { state in
            state.source = source
            state.secretProblems = state.secretProblems.filter { source.clusters[$0.key] != nil }
            state.watchers = state.watchers.filter {
                source.clusters[$0.key] != nil || state.visited.contains($0.key)
            }
            for name in source.clusters.keys where state.watchers[name] == nil {
                state.watchers[name] = Watcher(
                    name, notes: try? LocalFile.read("\(source.folder)/\(name).json"))
            }
            // Who has waited longest stays first.
            let known = state.visited.union(state.waiting)
            state.waiting += source.clusters.keys.filter { !known.contains($0) }.sorted()
        }
        wake.yield()
        await tellProblems()
    }

    /// - Parameter once: there is no later round, so a cluster waits for the round of the one that goes before it.
    private func next(once: Bool) -> [(WatchSource.Cluster, Watcher)] {
        state.withLock { state in
            var next: [(WatchSource.Cluster, Watcher)] = []
            while !state.isStopping, state.quick.count < Self.mostQuickLooks,
                state.visited.subtracting(state.acting).count < Self.mostLooks,
                let index = state.waiting.firstIndex(where: {
                    !once || !state.awaitsPredecessor($0)
                })
            {
                let name = state.waiting.remove(at: index)
                guard let cluster = state.source.clusters[name], let watcher = state.watchers[name]
                else { continue }
                state.visited.insert(name)
                state.quick.insert(name)
                state.movedAt = .now
                next.append((cluster, watcher))
            }
            return next
        }
    }

    private func visit(_ cluster: WatchSource.Cluster, _ watcher: Watcher) async {
        let desired = cluster.entry.desired
        let makingRoom = Task {
            try? await Task.sleep(for: state.withLock { $0.quickLook })
            state.withLock { _ = $0.quick.remove(desired.name) }
            wake.yield()
        }
        let isProofDue = await WatchedServers.round(
            of: watcher, cluster, in: state.withLock { $0.source.folder }, self)
        makingRoom.cancel()
        await makingRoom.value
        let proves = state.withLock { state in
            state.visited.remove(desired.name)
            state.renewals[desired.name] = watcher.renewalDelay.map { .now + $0 }
            if state.acting.remove(desired.name) != nil,
                let next = state.deferred.subtracting(state.visited).min()
            {
                state.deferred.remove(next)
                if !state.waiting.contains(next) { state.waiting.append(next) }
            }
            return isProofDue && state.acting.count + state.proving.count < Self.mostActs - 1
                && state.proving.insert(desired.name).inserted
        }
        wake.yield()
        guard proves else { return }
        watcher.proves(at: Moment.seconds)
        Task {
            do {
                let entry = ManifestFiles.Entry(desired: desired, folder: ".", digest: "")
                let result = try await OperationOptions.defaults().run(in: entry, RestoreTest().run)
                log("\(desired.name): the latest backup passed the restore test\(result)")
            } catch {
                Failure([error]).lines.forEach(log)
            }
            state.withLock { _ = $0.proving.remove(desired.name) }
            wake.yield()
        }
    }

    private func stop() {
        log("Shutting down: running steps will finish, and no new step will start.")
        state.withLock { state in
            state.isStopping = true
            for watcher in state.watchers.values { watcher.stop() }
        }
        wake.yield()
    }

    // MARK: - For rounds

    func takeTurn(_ cluster: ClusterName) -> Bool {
        defer { wake.yield() }
        return state.withLock { state in
            let hasRoom = state.acting.count + state.proving.count < Self.mostActs
            if hasRoom {
                state.acting.insert(cluster)
                state.deferred.remove(cluster)
            } else {
                state.deferred.insert(cluster)
            }
            return hasRoom
        }
    }

    func evidence(about cluster: ClusterName) -> Promotion.Evidence? {
        state.withLock { $0.watchers[cluster] }?.evidence
    }

    func log(_ line: String) { Console.write("\(Moment.now) \(line.safeForTerminal)\n") }

    func notify(_ news: JSONValue) async -> Bool {
        guard let address = Console.variable("MATRIARCH_WEBHOOK"), !address.isEmpty else {
            return true
        }
        let reason = await Webhook.send(news, to: Secret(address))
        has(reason.map { "the webhook was not delivered because \($0)" }, with: "webhook")
        return reason == nil
    }

    /// - Parameter problem: `nil`: the cluster's secrets can be used, or are not needed.
    func report(_ problem: String?, withSecretsOf cluster: ClusterName) async {
        let previous = state.withLock { exchange(&$0.secretProblems[cluster], with: problem) }
        if previous != problem { await tellProblems() }
    }

    /// Said once, and shown for as long as it lasts.
    func has(_ trouble: String?, with subject: String) {
        let isNew = state.withLock { state in
            defer { state.troubles[subject] = trouble }
            return state.troubles[subject] == nil
        }
        if isNew, let trouble { Console.complain([trouble]) }
    }

    // MARK: - For HTTP

    func answer(_ method: String, _ path: String) -> WatchPages.Page {
        if method == "POST", path == "/look" {
            state.withLock { $0.isWanted = true }
            return WatchPages.Page(202, text: "check scheduled\n")
        }
        guard ["GET", "HEAD"].contains(method) else {
            return WatchPages.Page(405, text: "method not allowed: these pages are read-only\n")
        }
        let pages = state.withLock { state in
            WatchPages(
                state.watchers.values.map(\.sight),
                problems: state.problems + state.troubles.values.sorted(),
                isAlive: (state.waiting.isEmpty ? state.readAt : min(state.readAt, state.movedAt))
                    .duration(to: .now) < state.source.policy.every + .seconds(600)
            )
        }
        return pages[path]
    }
}
