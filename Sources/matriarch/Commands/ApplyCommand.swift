import ArgumentParser
import Core

struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Show the plan, ask for confirmation, and apply it.",
        discussion: """
            Immediately before each step, Matriarch checks again that the step is still safe. A \
            step counts as done only when its result has been observed. After the first failure, \
            no new step starts. The final report lists what was done, what was not, and why.

            If members are starting or a leader election is in progress, apply first waits for \
            that to finish, by default for about 30 seconds.

            Only one apply can work on a cluster at a time, because it locks every server. If the \
            lock is taken, apply shows who holds it, since when and why. If that apply hangs, see \
            `matriarch unlock --help`.

            With --yes and without --plan, apply acquires the lock, computes a plan and applies \
            it. If apply had to wait for another apply, it applies only what remains of the plan \
            that it showed.

            After the first interrupt (Ctrl-C or SIGTERM), running steps finish and no new step \
            starts. After a second interrupt, apply exits without waiting, and the running steps \
            continue on the servers. Run apply again to resume.

            With --format json, standard output has one JSON event per line, and the text output \
            goes to standard error.

            \(Help.hazards(Hazard.allCases.filter { $0 != .replicaIdentity }))

            Examples:

              matriarch apply cluster.yaml

              # Apply exactly the plan that was reviewed
              matriarch apply cluster.yaml --plan plan.json --yes

              # Accept a hazard that the plan names
              matriarch apply cluster.yaml --accept data-loss
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable { case text, json }

    @OptionGroup var manifest: ManifestOptions
    @OptionGroup var color: ColorOptions

    @Option(
        help: ArgumentHelp(
            """
            A plan that was saved with plan -o. The apply is refused if the cluster now needs \
            a different plan.
            """,
            valueName: "file"),
        completion: .file(extensions: ["json"]))
    var plan: String?

    @OptionGroup var consent: ConsentOptions
    @OptionGroup var writes: WriteOptions

    @Option(help: "The output format.")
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
            var options = planOptions
            options.manifestDigest = entry.digest
            options.includesOtherSite = entry.isListedWithOtherSite
            let planning = session.reading.planning(entry.desired, secrets, options: options)
            let display = ApplyDisplay(
                name, accepted: consent.accepted, color: color, tellsEvents: format == .json
            ) { try consent.order(agreement, entry) }
            let engine = session.engine(planning, for: display)
            return Prepared(
                entry: entry, close: session.reading.close, engine: engine,
                look: try await about(name, engine.look))
        }
        let prepared = results.successes().sorted {
            $0.look.orderAmongSites < $1.look.orderAmongSites
        }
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
                    "no cluster was changed, because not all clusters could be planned."
                        + " To apply only one of them, use --cluster NAME"),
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
                let followsOtherSite = changing.contains {
                    $0.name == item.entry.desired.otherSite?.name
                }
                try await about(item.name) {
                    if followsOtherSite {
                        return try await item.engine.applyAfterOtherSite(item.look)
                    }
                    try await item.engine.apply(item.look)
                }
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
                    "\(item.name): refused because the reviewed plan does not include"
                        + " this cluster",
                    ending: .refused)
            }
            try await about(item.name) {
                try await item.engine.review(item.look, against: plan, by: item.entry.digest)
            }
        }
        let names = prepared.map(\.name)
        if let extra = reviewed.first(where: { !names.contains($0.cluster) }) {
            throw Failure(
                "\(extra.cluster): refused because this cluster is in the reviewed plan"
                    + " but not in the manifest",
                ending: .refused)
        }
    }

    private static func read(_ path: String) throws(Failure) -> [ReviewedPlan] {
        let plans = try LocalFile.read(path, as: ReviewedPlan.all)
        guard !plans.contains(where: \.isWithoutSecrets) else {
            throw Failure(
                "\(path.safeForTerminal): refused because this plan was created with"
                    + " --without-secrets. Run plan again without that option, then review and"
                    + " apply the new plan", ending: .refused)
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

    /// For completion. Every command accepts every name, but its help lists only its own hazards.
    static var names: [String] { Hazard.allCases.map(\.rawValue) }
}

extension [AcceptedHazards] {
    var hazards: Set<Hazard> { reduce(into: []) { $0.formUnion($1.hazards) } }
}

/// `0`, `90s`, `15m`, `1h30m`: as in a manifest.
struct TimeSpan: ExpressibleByArgument {
    var duration: Duration

    init(_ duration: Duration) { self.duration = duration }

    init?(argument: String) {
        let isZero = ["0", "0s", "0m", "0h", "0d"].contains(argument)
        guard let written = isZero ? .zero : Duration(written: argument) else { return nil }
        // No log is older than ten years, and a date that far back is still valid.
        duration = min(written, .seconds(3650 * 86_400))
    }

    var defaultValueDescription: String { duration.text }
}
