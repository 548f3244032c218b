import ArgumentParser
import Core

struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Show the plan, ask, and do exactly that.",
        discussion: """
            Right before each step, Matriarch checks again that the step is still safe. A step \
            is done when its result was seen. After the first failure no new step starts. The \
            report says what was done, what was not, and why.

            If members are starting or a leader is being elected, apply waits for that first, \
            by default for half a minute.

              matriarch apply cluster.yaml
              matriarch apply cluster.yaml --plan plan.json --yes   as reviewed
              matriarch apply cluster.yaml --accept data-loss       a named hazard

            A step with a hazard needs --accept with the hazard's name:

            \(Hazard.allCases.map { "  \($0.rawValue): \($0.meaning)" }.joined(separator: "\n"))

            Two applies never work on one cluster at once. If somebody else has the lock, apply \
            says who, since when and why. If that apply hangs, see matriarch unlock --help.

            After the first interrupt (Ctrl-C, SIGTERM) the running steps end, and no new step \
            starts. After the second, apply does not wait for the running steps: they go on by \
            themselves on the servers. Run apply again to continue.

            With --format json, standard output has one event per line, for programs. Text for \
            people goes to standard error.
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable { case text, json }

    @OptionGroup var manifest: ManifestOptions
    @OptionGroup var color: ColorOptions

    @Option(
        help: ArgumentHelp(
            "The reviewed plan, from plan -o. Apply is refused if another plan is needed by now.",
            valueName: "file"),
        completion: .file(extensions: ["json"]))
    var plan: String?

    @OptionGroup var consent: ConsentOptions
    @OptionGroup var writes: WriteOptions

    @Option(help: "Text for people, json for programs.")
    var format = Format.text

    /// Where people read.
    private var people: Console.Stream { format == .json ? .errors : .output }

    func run() async throws {
        guard format == .json else { return try await apply() }
        do {
            try await apply()
            Console.write(NewsJSON.end(code: 0, lines: [], at: Moment.now))
        } catch {
            let failure = Failure([error])
            Console.write(
                NewsJSON.end(
                    code: failure.ending.rawValue, lines: failure.lines, at: Moment.now))
            throw failure
        }
    }

    private func apply() async throws {
        let reviewed = try plan.map(Self.read)
        let entries = try manifest.clusters()
        // The same plan as the reviewed one: whether it is accepted is asked for afterwards.
        let planOptions = PlanOptions(
            accepting: (reviewed ?? []).reduce(into: consent.accepted) {
                $0.formUnion($1.hazards)
            },
            mayPauseWrites: !writes.goOn
                && !(reviewed ?? []).contains(where: \.isWithoutWritePause))
        let agreement = reviewed != nil ? .reviewed : consent.agreement
        let results = await Fleet.map(entries) { entry in
            let (name, secrets) = (entry.desired.name, try await entry.secrets())
            let session = try ActingSession.open(entry.desired)
            let planning = session.reading.planning(entry.desired, secrets, options: planOptions)
            let display = ApplyDisplay(
                name, accepted: consent.accepted, color: color, tellsEvents: format == .json
            ) { try consent.order(agreement, entry) }
            let engine = session.engine(planning, for: display)
            return Prepared(
                entry: entry, close: session.reading.close, engine: engine,
                look: try await about(name, engine.look))
        }
        let prepared = results.successes()
        var failure: (any Error)?
        do {
            for (index, item) in prepared.enumerated() {
                if index > 0 { Console.write("\n", to: people) }
                item.engine.user.tell(.planned(item.look))
            }
            try results.throwFailures()
            try await apply(prepared, reviewed)
        } catch {
            failure = error
        }
        for item in prepared { await item.close() }
        if let failure {
            guard prepared.count < entries.count, entries.count > 1 else { throw failure }
            throw Failure([
                failure,
                Failure(
                    "nothing was changed in any cluster, because not all could be planned. To"
                        + " apply one of them: --cluster NAME"),
            ])
        }
    }

    private struct Prepared: Sendable {
        var entry: ManifestFiles.Entry
        var close: @Sendable () async -> Void
        var engine: Engine
        var look: Look
        var name: ClusterName { entry.desired.name }
    }

    /// One cluster after the other: what goes wrong in one stops the rest.
    private func apply(_ prepared: [Prepared], _ reviewed: [ReviewedPlan]?) async throws {
        let changing = prepared.filter { !$0.look.plan.isEmpty }
        var left = changing.map(\.name)
        do {
            if let reviewed { try await review(prepared, against: reviewed) }
            for item in prepared {
                try await about(item.name) { try item.look.checkConsent(consent.accepted) }
            }
            if !changing.isEmpty { try consent.ask(about: left) }
            for item in changing + prepared.filter(\.look.plan.isEmpty) {
                left.removeAll { $0 == item.name }
                try await about(item.name) { try await item.engine.apply(item.look) }
            }
        } catch {
            guard prepared.count > 1, !left.isEmpty else { throw error }
            let names = left.map(\.rawValue).joined(separator: ", ")
            throw Failure([error, Failure("nothing was changed in \(names)")])
        }
    }

    private func review(_ prepared: [Prepared], against reviewed: [ReviewedPlan]) async throws {
        for item in prepared {
            guard let plan = reviewed.first(where: { $0.cluster == item.name }) else {
                throw Failure(
                    "\(item.name): refused, as the reviewed plan does not have this cluster",
                    ending: .refused)
            }
            try await about(item.name) {
                try await item.engine.review(item.look, against: plan, by: item.entry.digest)
            }
        }
        let names = prepared.map(\.name)
        if let extra = reviewed.first(where: { !names.contains($0.cluster) }) {
            throw Failure(
                "\(extra.cluster): refused, as it is in the reviewed plan but not in this manifest",
                ending: .refused)
        }
    }

    private static func read(_ path: String) throws(Failure) -> [ReviewedPlan] {
        let plans = try LocalFile.read(path, as: ReviewedPlan.all)
        guard !plans.contains(where: \.isWithoutSecrets) else {
            throw Failure(
                "\(path.safeForTerminal): refused, as it was planned without secrets. Run plan"
                    + " again without --without-secrets, review the new plan, and apply"
                    + " it", ending: .refused)
        }
        return plans
    }
}

/// `data-loss,outage`
struct AcceptedHazards: ExpressibleByArgument {
    var hazards: Set<Hazard> = []

    init?(argument: String) {
        for word in argument.split(separator: ",") {
            guard let hazard = Hazard(rawValue: String(word)) else { return nil }
            hazards.insert(hazard)
        }
    }

    static var allValueStrings: [String] { Hazard.allCases.map(\.rawValue) }
}

extension [AcceptedHazards] {
    var hazards: Set<Hazard> { reduce(into: []) { $0.formUnion($1.hazards) } }
}

/// `0`, `90s`, `15m`, `1h30m`: as in a manifest.
struct TimeSpan: ExpressibleByArgument {
    var duration: Duration

    init(_ duration: Duration) { self.duration = duration }

    init?(argument: String) {
        let isZero = ["0", "0s", "0m", "0h"].contains(argument)
        guard let written = isZero ? .zero : Duration(written: argument) else { return nil }
        // A week is longer than anybody waits.
        duration = min(written, .seconds(604_800))
    }

    var defaultValueDescription: String { duration.text }
}
