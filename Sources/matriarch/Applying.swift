import Adapters
import ArgumentParser
import Core
import Synchronization

/// What every command has that wants one thing of a running cluster.
struct OperationOptions: ParsableArguments {
    @OptionGroup var manifest: ManifestOptions

    @Flag(name: .customLong("dry-run"), help: "Show the plan without applying it.")
    var isDryRun = false

    @OptionGroup var consent: ConsentOptions
    @OptionGroup var color: ColorOptions
}

extension OperationOptions {
    /// The options of a command that has none of these flags.
    static func defaults(with manifest: ManifestOptions? = nil) throws -> Self {
        var options = try parse([])
        if let manifest { options.manifest = manifest }
        return options
    }

    /// Shows the plan for a goal, asks, does it, and says what is so now. No secret is needed.
    ///
    /// - Parameter choose: makes the goal of what the cluster is like.
    func reach(_ choose: @Sendable (Look) throws -> Goal) async throws {
        try await run { try await $0.reach(try choose(await $0.observe())) }
    }

    /// Runs a procedure, and shows the plan for each of its goals.
    func run(_ procedure: some Procedure, in entry: ManifestFiles.Entry) async throws {
        try await run(in: entry) { try await $0.run(procedure) }
    }

    /// Connects to a cluster, and runs an operation with these options.
    /// - Parameter entry: `nil` for the manifest's only cluster.
    func run<Result>(
        in entry: ManifestFiles.Entry? = nil, _ operation: (OperationRunner) async throws -> Result
    ) async throws -> Result {
        let entry = try entry ?? manifest.onlyCluster()
        do {
            return try await ActingSession.using(entry.desired) { session in
                try await operation(
                    session.runner(of: entry.desired, for: ProcedureDisplay(self, entry, session)))
            }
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
        let accepted = consent.accepted.union(goal.policy.accepts)
        let planning = session.reading.planning(
            entry.desired, secrets, for: goal, options: PlanOptions(accepting: accepted))
        let display = ApplyDisplay(
            name, for: goal, accepted: consent.accepted, color: color, typed: manifest.typed,
            isHalfway: isHalfway
        ) {
            if isDryRun { return nil }
            if goal.policy.removesCluster {
                try consent.ask(toDestroy: name)
            } else {
                try consent.ask(about: [name])
            }
            return try consent.order(consent.agreement, accepting: goal.policy.accepts, entry)
        }
        try await session.engine(planning, for: display).run(accepting: accepted)
    }
}

/// Prints what a procedure reports, and applies its goals with the command's options.
private final class ProcedureDisplay: ProcedureUser {
    private let operation: OperationOptions
    private let entry: ManifestFiles.Entry
    private let session: ActingSession
    private let waiting = Mutex(LockWaitText())

    init(_ operation: OperationOptions, _ entry: ManifestFiles.Entry, _ session: ActingSession) {
        (self.operation, self.entry, self.session) = (operation, entry, session)
    }

    var isDryRun: Bool { operation.isDryRun }
    var accepted: Set<Hazard> { operation.consent.accepted }

    func confirm() throws { try operation.consent.ask(about: [entry.desired.name]) }
    func request() throws -> ApplyRequest {
        try operation.consent.order(operation.consent.agreement, entry)
    }
    func record(of command: String, running words: [String]) -> CommandRecord {
        CommandRecord(command, words, of: entry.desired)
    }

    func authoritySecrets() async throws -> Secrets {
        let resolved = try await entry.resolver().resolve(entry.desired.secretsOfAuthority)
        Console.warn(resolved.warnings)
        return resolved.secrets
    }

    func report(_ notice: ProcedureNotice) {
        switch notice {
        case .results(let lines):
            Console.write(
                lines.map { operation.manifest.typed($0).safeForTerminal + "\n" }.joined())
        case .output(let result):
            Console.write(String(decoding: result.output, as: UTF8.self).linesSafeForTerminal)
            Console.write(
                String(decoding: result.errors, as: UTF8.self).linesSafeForTerminal, to: .errors)
        case .waitingForLock(let wait):
            Console.write(waiting.withLock { $0.line(for: wait) } ?? "", to: .errors)
        case .messages(let lines): Console.complain(lines.map(operation.manifest.typed))
        case .comparison(let copies, let look):
            Console.show(copies.text(look, operation.color.style(of: .output)))
        case .waiting(let transition): Console.waits(entry.desired.name, for: transition)
        }
    }

    func reach(_ step: ProcedureGoal) async throws {
        var (operation, entry) = (operation, entry)
        if step.isConfirmed { operation.consent.yes = true }
        for index in operation.consent.accept.indices {
            operation.consent.accept[index].hazards.subtract(step.withheld)
        }
        entry.desired = step.desired ?? entry.desired
        let policy = step.goal.policy
        let secrets = policy.secrets == .all ? try await entry.secrets() : step.secrets
        try await operation.apply(
            step.goal, in: entry, with: secrets, session, isHalfway: policy.appliesManifest)
    }
}
