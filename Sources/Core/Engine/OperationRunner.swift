/// Whoever an operation runs for: the program or the simulation.
package protocol ProcedureUser: Sendable {
    var isDryRun: Bool { get }
    /// The hazards that the user has accepted.
    var accepted: Set<Hazard> { get }

    func report(_ notice: ProcedureNotice)
    /// Runs the `Engine` for one goal. In a dry run, it only shows the plan.
    func reach(_ goal: ProcedureGoal) async throws
    /// Asks for confirmation, and throws if the user declines.
    func confirm() throws
    /// Who takes the lock, and how long to wait for it.
    func request() throws -> ApplyRequest
    /// The history entry for a command that starts now.
    func record(of command: String, running words: [String]) -> CommandRecord
    /// Reads the CA's secrets, and no others.
    func authoritySecrets() async throws -> Secrets
}

/// The errors of a procedure whose cleanup failed as well, in the order in which they occurred.
package struct ProcedureErrors: Error {
    package var errors: [any Error]
}

/// The only way in which an operation reaches the servers: by observations, goals and jobs.
package struct OperationRunner: Sendable {
    let session: PlanningSession
    let shell: any NodeShell
    let web: any WebClient
    let holder: any NodeHolder
    let time: any Timekeeper
    let user: any ProcedureUser

    var desired: Desired { session.desired }
    var nodes: any NodeReader { shell }

    /// - Parameter session: observes the cluster. It needs no secrets.
    package init(
        _ session: PlanningSession, shell: any NodeShell, web: any WebClient,
        holder: any NodeHolder, time: any Timekeeper,
        for user: any ProcedureUser
    ) {
        var session = session
        session.readsCatalog = false
        (self.session, self.shell, self.web) = (session, shell, web)
        (self.holder, self.time, self.user) = (holder, time, user)
    }

    /// Observes the cluster, and plans a goal without secrets. Databases are entered only for `.catalog` and `.logins`.
    package func observe(for goal: Goal = .manifest, asking needs: Set<ReadingNeed> = [])
        async throws(Refusal) -> Look
    {
        try await session.aiming(at: goal, options: PlanOptions())
            .look(asking: needs, quotesLogs: true)
    }

    /// The answer to a read-only question. The reason for a failure is redacted.
    package func answer<Answer>(to question: Question<Answer>, in look: Look)
        async throws(ProcedureRefusal) -> Answer
    {
        switch await shell.ask(question) {
        case .known(let answer): return answer
        case .unreachable(let reason), .notObserved(let reason):
            throw .failure(look.observed.redactor().redact(reason))
        }
    }

    /// Plans, confirms and applies a goal. If the goal starts containers, due certificates are renewed first.
    package func reach(_ goal: Goal, isConfirmed: Bool = false) async throws {
        let renewal = CertificateRenewal(isConfirmed: isConfirmed)
        guard try await renewal.run(before: goal.policy.starts, by: self) else { return }
        try await user.reach(ProcedureGoal(goal: goal, isConfirmed: isConfirmed))
    }

    /// Observes, asks the procedure for its next step, and carries that step out, until the procedure is done.
    /// - Throws: a `ProcedureRefusal`, what `ProcedureUser.reach` throws, or `ProcedureErrors` with several of them.
    package func run(_ procedure: some Procedure) async throws {
        // With expired certificates, the members could not even be observed.
        guard
            try await CertificateRenewal().run(
                before: procedure.startsMembers ? .everything : .nothing, by: self)
        else { return }
        var procedure = procedure
        var errors: [any Error] = []
        // Reused until a step may have changed the cluster.
        var observed: (how: ProcedureObservation, look: Look)?
        steps: while true {
            do {
                let how = procedure.observation
                let look =
                    if let observed, observed.how == how { observed.look } else {
                        try await observe(how)
                    }
                observed = (how, look)
                switch try procedure.next(look) {
                case .ask(let inquiry): procedure = await inquiry.answer(procedure, shell)
                case .report(let notice): user.report(notice)
                case .attempt(let command, let node, let warning):
                    observed = nil
                    await attempt(command, on: node, in: look, warning: warning)
                case .reach(let goal):
                    observed = nil
                    try await user.reach(goal)
                    if goal.isLast { break steps }
                case .observe: observed = nil
                case .ignoreFailure: errors = []
                case .done: break steps
                }
            } catch {
                errors.append(error)
                observed = nil
                guard procedure.continues(after: ProcedureFailure(error)) else { break }
            }
        }
        guard errors.count < 2 else { throw ProcedureErrors(errors: errors) }
        if let error = errors.first { throw error }
    }

    private func observe(_ how: ProcedureObservation) async throws(Refusal) -> Look {
        let session = session.aiming(at: how.goal, options: PlanOptions())
        guard how.waitsUntilStable else { return try await session.look(quotesLogs: true) }
        return try await session.lookAtRest { user.report(.waiting($0)) }
    }

    /// Runs an optional command that changes nothing that a plan compares. A dry run skips it, and a failure is a warning.
    func attempt(_ command: Command, on node: NodeName, in look: Look, warning: String) async {
        guard !user.isDryRun else { return }
        do throws(ProcedureRefusal) {
            try await JobShell(self, command.summary, look, shell).assist(command, on: node)
        } catch {
            user.report(.messages(["\(warning): \(desired.name): \(error.text)"]))
        }
    }
}

extension ProcedureFailure {
    init(_ error: any Error) {
        switch error as? Refusal {
        case .stopped(let report)? where report.outcome != .interrupted: self = .stepFailed
        case .remains?, .withoutEffect?, .down?, .unseen?: self = .notConverged
        default: self = .other
        }
    }
}
