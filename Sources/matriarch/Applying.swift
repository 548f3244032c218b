import ArgumentParser
import Core

/// What every command has that wants one thing of a running cluster.
struct OperationOptions: ParsableArguments {
    @OptionGroup var manifest: ManifestOptions

    @Flag(name: .customLong("dry-run"), help: "Show the plan without applying it.")
    var isDryRun = false

    @OptionGroup var consent: ConsentOptions
    @OptionGroup var color: ColorOptions
}

extension OperationOptions {
    /// Shows the plan for a goal, asks, does it, and says what is so now. No secret is needed.
    ///
    /// - Parameter choose: makes the goal of what the cluster is like.
    func reach(_ choose: @Sendable (Look) throws -> Goal) async throws {
        try await reach(asking: { desired, session in
            try choose(await session.reading.look(at: desired))
        })
    }

    /// For a goal that takes more than one look.
    func reach(
        asking choose: @Sendable (Desired, ActingSession) async throws -> Goal
    ) async throws {
        try await reach(in: try manifest.onlyCluster(), asking: choose)
    }

    /// Reaches a goal that starts containers on this server, or on all if `node` is `nil`.
    func start(
        on node: NodeName?, asking choose: @Sendable (Desired, ActingSession) async throws -> Goal
    ) async throws {
        let entry = try manifest.onlyCluster()
        let nodes = entry.desired.nodes.map(\.name).filter { node == nil || $0 == node }
        guard try await renewCertificates(of: entry, beforeStarting: nodes) else { return }
        try await reach(in: entry, asking: choose)
    }

    /// - Parameter secrets: for the one goal that needs any, the renewal of certificates.
    func reach(
        in entry: ManifestFiles.Entry, with secrets: Secrets? = nil,
        asking choose: @Sendable (Desired, ActingSession) async throws -> Goal
    ) async throws {
        try await connected(to: entry) { session in
            try await apply(
                try await choose(entry.desired, session), in: entry, with: secrets, session)
        }
    }

    /// Runs a procedure, and shows the plan for each of its goals.
    func run(_ procedure: some Procedure, in entry: ManifestFiles.Entry) async throws {
        try await connected(to: entry) { session in
            let planning = session.reading.planning(entry.desired, nil, options: PlanOptions())
            let user = ProcedureDisplay(operation: self, entry: entry, session: session)
            try await ProcedureRunner(planning, shell: session.shell, for: user).run(procedure)
        }
    }

    private func connected(
        to entry: ManifestFiles.Entry, _ body: (ActingSession) async throws -> Void
    ) async throws {
        do {
            try await ActingSession.using(entry.desired, body)
        } catch var failure as Failure {
            failure.lines = failure.lines.map(manifest.typed)
            throw failure
        }
    }

    /// - Parameter isHalfway: more goals follow, so the resulting state is not printed.
    fileprivate func apply(
        _ goal: Goal, in entry: ManifestFiles.Entry, with secrets: Secrets?,
        _ session: ActingSession,
        isHalfway: Bool = false
    ) async throws {
        let name = entry.desired.name
        let accepted = consent.accepted.union(goal.accepts)
        let planning = session.reading.planning(
            entry.desired, secrets, for: goal, options: PlanOptions(accepting: accepted))
        let display = ApplyDisplay(
            name, for: goal, accepted: consent.accepted, color: color, typed: manifest.typed,
            isHalfway: isHalfway
        ) {
            if isDryRun { return nil }
            if goal.isRemoval {
                try consent.ask(toDestroy: name)
            } else {
                try consent.ask(about: [name])
            }
            return try consent.order(consent.agreement, accepting: goal.accepts, entry)
        }
        try await session.engine(planning, for: display).run(accepting: accepted)
    }
}

/// Prints what a procedure reports, and applies its goals with the command's options.
private struct ProcedureDisplay: ProcedureUser {
    let operation: OperationOptions
    let entry: ManifestFiles.Entry
    let session: ActingSession

    func report(_ notice: ProcedureNotice) {
        switch notice {
        case .messages(let lines): Console.complain(lines)
        case .comparison(let copies, let look):
            Console.show(copies.text(look, operation.color.style(of: .output)))
        case .waiting(let transition): Console.waits(entry.desired.name, for: transition)
        }
    }

    func reach(_ step: ProcedureGoal) async throws {
        var (operation, entry) = (operation, entry)
        if step.isConfirmed { operation.consent.yes = true }
        entry.desired = step.desired ?? entry.desired
        // Only the manifest's own goal writes files that contain secrets.
        let isManifest = step.goal == .manifest
        let secrets = isManifest ? try await entry.secrets() : nil
        try await operation.apply(
            step.goal, in: entry, with: secrets, session, isHalfway: isManifest)
    }
}
