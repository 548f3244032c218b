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
        let (desired, name) = (entry.desired, entry.desired.name)
        do {
            try await ActingSession.using(desired) { session in
                let goal = try await choose(desired, session)
                let accepted = consent.accepted.union(goal.accepts)
                let planning = session.reading.planning(
                    desired, secrets, for: goal, options: PlanOptions(accepting: accepted))
                let display = ApplyDisplay(
                    name, for: goal, accepted: consent.accepted, color: color, typed: manifest.typed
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
        } catch var failure as Failure {
            failure.lines = failure.lines.map(manifest.typed)
            throw failure
        }
    }
}
