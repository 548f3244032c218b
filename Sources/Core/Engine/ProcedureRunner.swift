/// Whoever a procedure runs for: the program or the simulation.
package protocol ProcedureUser: Sendable {
    func report(_ notice: ProcedureNotice)
    /// Runs the `Engine` for one goal. In a dry run, it only shows the plan.
    func reach(_ goal: ProcedureGoal) async throws
}

/// The errors of a procedure whose cleanup failed as well, in the order in which they occurred.
package struct ProcedureErrors: Error {
    package var errors: [any Error]
}

/// The one loop that runs every procedure: observe, ask the procedure for its next step, and carry that step out.
package struct ProcedureRunner: Sendable {
    private let session: PlanningSession
    private let shell: any NodeShell
    private let user: any ProcedureUser

    /// - Parameter session: observes the cluster. It needs no secrets.
    package init(_ session: PlanningSession, shell: any NodeShell, for user: any ProcedureUser) {
        (self.session, self.shell, self.user) = (session, shell, user)
    }

    /// - Throws: a `ProcedureRefusal`, what `ProcedureUser.reach` throws, or `ProcedureErrors` with several of them.
    package func run(_ procedure: some Procedure) async throws {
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
                    if let reason = await failure(of: command, on: node) {
                        user.report(
                            .messages(["\(warning): \(look.observed.redactor().redact(reason))"]))
                    }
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

    /// Runs the command, and returns the reason if it fails.
    private func failure(of command: Command, on node: NodeName) async -> String? {
        do throws(NoAnswer) {
            let result = try await shell.perform(command, on: node)
            return result.succeeded ? nil : "\(session.desired.name): \(result.lastLine)"
        } catch {
            return "\(session.desired.name): \(error.text)"
        }
    }
}

extension ProcedureFailure {
    fileprivate init(_ error: any Error) {
        switch error as? Refusal {
        case .stopped(let report)? where report.outcome != .interrupted: self = .stepFailed
        case .remains?, .withoutEffect?, .down?, .unseen?: self = .notConverged
        default: self = .other
        }
    }
}
