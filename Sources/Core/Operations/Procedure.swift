/// An operation that takes several observations or several goals, such as a restore onto empty servers.
///
/// A procedure is a value that holds the request and what has been found out during this run. It performs no I/O:
/// `OperationRunner` carries out each step that `next` returns. Nothing of that value is stored, so a procedure
/// that was killed is started again with the same request, and resumes from what the servers show.
package protocol Procedure: Sendable {
    /// How the cluster has to be observed for the next decision.
    var observation: ProcedureObservation { get }
    /// Whether any of its goals starts members, so that due certificates are renewed before the first observation.
    var startsMembers: Bool { get }

    /// Decides what happens next.
    mutating func next(_ look: Look) throws(ProcedureRefusal) -> ProcedureStep<Self>

    /// Records that the last step failed.
    /// - Returns: whether `next` is to be called again, for example to clean up. Otherwise the procedure ends.
    mutating func continues(after failure: ProcedureFailure) -> Bool
}

extension Procedure {
    package var observation: ProcedureObservation { ProcedureObservation() }
    package mutating func continues(after _: ProcedureFailure) -> Bool { false }
}

/// The observation that a procedure decides on. It is made without secrets.
package struct ProcedureObservation: Equatable, Sendable {
    /// The goal whose plan comes with the observation.
    var goal = Goal.manifest
    /// Whether to wait for an election or a restart to finish first.
    var waitsUntilStable = false
}

/// One decision of a procedure.
package enum ProcedureStep<State: Sendable>: Sendable {
    /// Decide again on a new observation.
    case observe
    /// Read more from the servers.
    case ask(Inquiry<State>)
    /// Run a command that changes nothing that a plan compares, such as archiving the pending WAL. If the command
    /// fails, the user gets the warning, followed by the reason, and the procedure continues.
    case attempt(Command, on: NodeName, warning: String)
    case report(ProcedureNotice)
    /// Plan, confirm and apply a goal, and then observe the cluster again.
    case reach(ProcedureGoal)
    /// The last failure does not prevent the remaining steps, so it is not reported.
    case ignoreFailure
    /// End the procedure. It has failed if there is a failure that was not ignored.
    case done
}

/// A goal that a procedure wants to have applied.
package struct ProcedureGoal: Sendable {
    package var goal: Goal
    /// Replaces the manifest's desired state for this goal.
    package var desired: Desired?
    /// The secrets, if they have already been read.
    package var secrets: Secrets?
    /// The user has already confirmed the whole procedure, and is not asked again.
    package var isConfirmed = false
    /// The hazards that the user has accepted for an earlier goal only.
    package var withheld: Set<Hazard> = []
    /// The procedure ends with this goal, so the cluster is not observed again.
    var isLast = false
}

/// Information for the user that is not part of a plan.
package enum ProcedureNotice: Sendable {
    /// Progress and warnings, for standard error.
    case messages([String])
    /// What the operation does or has done, for standard output.
    case results([String])
    /// The output of a command that the user typed.
    case output(CommandResult)
    case waitingForLock(LockWait)
    /// The comparison of the members' data that a decision was based on.
    case comparison(DataCopies, Look)
    /// The cluster is being observed again until this transition has finished.
    case waiting(String)
}

/// Why a procedure does not go on.
package struct ProcedureRefusal: Error, Equatable, Sendable {
    /// What happened and what to do next. The cluster's name is put in front of it.
    package var text: String
    /// Further lines, such as the alternatives to choose from.
    package var details: [String] = []
    /// `false` if something is broken, and `true` if the user has to decide.
    package var needsDecision = true
    /// The operation has changed the cluster, and stopped before it was complete.
    package var isPartway = false

    /// Something is broken, and there is nothing for the user to decide.
    static func failure(_ text: String) -> Self { Self(text, needsDecision: false) }

    init(_ text: String, details: [String] = [], needsDecision: Bool = true) {
        (self.text, self.details, self.needsDecision) = (text, details, needsDecision)
    }

    /// Turns an error of `body`, such as an unknown member name, into a refusal.
    static func catching<Result>(_ body: () throws -> Result) throws(Self) -> Result {
        do { return try body() } catch { throw Self((error as? UnknownName)?.text ?? "\(error)") }
    }
}

/// How a step of a procedure failed.
package enum ProcedureFailure: Sendable {
    /// A step of the plan failed, and the remaining steps were skipped.
    case stepFailed
    /// Every step of the plan succeeded, but the cluster has not converged or is not healthy.
    case notConverged
    /// A refusal, an interruption or any other error.
    case other
}

/// Read-only questions, together with the place where a procedure keeps their answers.
package struct Inquiry<State: Sendable>: Sendable {
    /// Asks the questions, and returns the state with their answers.
    let answer: @Sendable (State, any NodeReader) async -> State

    init<Key: Sendable, Answer>(
        _ questions: [Key: Question<Answer>],
        store: @escaping @Sendable (inout State, [Key: Reading<Answer>]) -> Void
    ) {
        answer = { state, nodes in
            var state = state
            store(&state, await nodes.ask(questions))
            return state
        }
    }

    init<Answer>(
        _ question: Question<Answer>,
        store: @escaping @Sendable (inout State, Reading<Answer>) -> Void
    ) {
        self.init([0: question]) { state, answers in
            for answer in answers.values { store(&state, answer) }
        }
    }
}
