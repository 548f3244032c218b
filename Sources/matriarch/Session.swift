import Adapters
import Core

/// A way to look at one cluster's servers, and no way to change them (S12): it holds readers only.
struct ReadingSession: Sendable {
    let nodes: any NodeReader
    let web: any WebReader
    /// Ends the connections.
    let close: @Sendable () async -> Void

    func observer(of desired: Desired, placed: [PlacedMember] = []) -> Observer {
        Observer(of: desired, placed: placed, nodes: nodes, web: web)
    }

    func planning(
        _ desired: Desired, _ secrets: Secrets?, for goal: Goal = .manifest, options: PlanOptions,
        key: ContentKey? = nil
    ) -> PlanningSession {
        PlanningSession(
            desired, secrets, for: goal, options: options, time: SystemClock(), key: key,
            readings: { observer(of: $0.desired, placed: $0.members) },
            observe: { await observer(of: desired).observe($0) })
    }

    /// For a manifest that nobody has reviewed, against servers that it did not choose.
    func planning(_ proposed: Desired, on servers: ReviewedServers, options: PlanOptions)
        -> PlanningSession
    {
        PlanningSession(
            proposed, nil, options: options, time: SystemClock(),
            readings: { observer(of: servers.asked, placed: $0.members) },
            observe: {
                servers.seen(await observer(of: servers.asked).observe($0.union([.anyEdit])))
            })
    }
}

/// A way to change one cluster's servers: `apply` and `unlock` do, all others use its `reading`.
struct ActingSession: Sendable {
    let shell: any NodeShell
    let web: any WebClient
    let holder: any NodeHolder
    /// For programs that are joined to this one.
    let programs: SSHNodes
    let reading: ReadingSession

    func runner(of desired: Desired, for user: any ProcedureUser) -> OperationRunner {
        OperationRunner(
            reading.planning(desired, nil, options: PlanOptions()), shell: shell, web: web,
            holder: holder, time: SystemClock(), for: user)
    }

    func engine(_ planning: PlanningSession, for user: any OperationUser) -> Engine {
        Engine(
            planning, for: user, shell: shell, web: web, holder: holder, time: SystemClock(),
            timestamp: { Moment.now })
    }
}

extension ReadingSession {
    static func open(_ desired: Desired) throws(Failure) -> ReadingSession {
        try ActingSession.open(desired).reading
    }

    /// Ends the connections when the work is done, however it ends.
    static func using<Result>(
        _ desired: Desired, trustsManifest: Bool = true,
        _ body: (ReadingSession) async throws -> Result
    ) async throws -> Result {
        try await ActingSession.using(desired, trustsManifest: trustsManifest) {
            try await body($0.reading)
        }
    }

    /// One look, for what needs no secret.
    /// - Parameter questions: what else is wanted.
    func look(
        at desired: Desired, for goal: Goal = .manifest, asking questions: Set<ReadingNeed> = []
    ) async throws -> Look {
        let planning = planning(desired, nil, for: goal, options: PlanOptions())
        return try await about(desired.name) {
            try await planning.look(asking: questions, quotesLogs: true)
        }
    }

    /// Finds the containers and the leader, for a command that reports neither health nor drift.
    func locate(_ desired: Desired) async throws -> Look {
        let observed = await observer(of: desired).locate()
        return try await about(desired.name) {
            try Look(desired, nil, observed, for: .manifest, options: PlanOptions())
        }
    }
}

extension ActingSession {
    static func using<Result>(
        _ desired: Desired, trustsManifest: Bool = true,
        _ body: (ActingSession) async throws -> Result
    ) async throws -> Result {
        let session = try open(desired, trustsManifest: trustsManifest)
        do {
            let result = try await about(desired.name) { try await body(session) }
            await session.reading.close()
            return result
        } catch {
            await session.reading.close()
            throw error
        }
    }

    /// Connects to nothing yet: each connection is made when it is first needed.
    /// - Parameter trustsManifest: as `SSHUser` has it.
    static func open(
        _ desired: Desired, trustsManifest: Bool = true
    ) throws(Failure) -> ActingSession {
        var user = SSHUser.current()
        user.trustsManifest = trustsManifest
        let file = try ServerLog.wanted()
        let log = file.map { file -> ServerEntry.Log in { file.write($0, of: desired.name) } }
        let nodes = SSHNodes(desired.nodesOfAllSites, as: user, log: log)
        let web: WebRequests
        do throws(NoAnswer) {
            web = try WebRequests(tunnels: nodes, log: log)
        } catch {
            throw Failure("the HTTP client could not start: \(error.text)")
        }
        return ActingSession(
            shell: nodes, web: web, holder: nodes, programs: nodes,
            reading: ReadingSession(nodes: nodes, web: web) { await nodes.shutdown() })
    }
}
