import ArgumentParser
import Core

enum PlanFormat: String, ExpressibleByArgument, CaseIterable {
    case text, json, markdown, html

    /// - Parameters:
    ///   - withManifest: also the manifest's warnings, which the same reader has not seen yet.
    ///   - typed: commands that it advises, as they can be typed.
    func print(
        _ plans: [PlanReport], _ unplanned: [Unplanned] = [], style: Style,
        withManifest: Bool = true, typed: (String) -> String = { $0 }
    ) {
        let text =
            switch self {
            case .text:
                plans.map {
                    PlanText.render($0, style: style, withManifest: withManifest)
                }.joined(separator: "\n")
            case .json: PlanJSON.render(plans, unplanned)
            case .markdown: PlanMarkdown.render(plans, unplanned)
            case .html: PlanHTML.render(plans, unplanned)
            }
        // The lines of files are shown as they are.
        let isForReading = self == .text && plans.allSatisfy(\.files.isEmpty)
        isForReading ? Console.show(typed(text)) : Console.write(text)
    }
}

struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Show what apply would change, and why.",
        discussion: """
            Queries all servers and Patroni in parallel, and compares their state with the \
            manifest field by field. Nothing is changed. Anything that cannot be checked is \
            reported, and no steps are planned for it.

            An unreviewed manifest, such as one in a pull request, can name harmful commands and \
            files. Plan it with --without-secrets. Secrets are then not compared, the plan says \
            so, and apply refuses that plan. The manifest's ssh.identity, knownHosts and \
            fingerprint are ignored, so your own known_hosts must list the servers, and your own \
            SSH keys or agent are used to log in.

            Exits with 1 if something is down, was not compared or has to wait, and with 0 \
            otherwise. With --detailed-exitcode, it exits with 2 if the plan has steps or other \
            drift, or if the manifest declares something that the observation does not cover. \
            It then exits with 0 only once no member is being cloned, rewound or recovered.

            Examples:

              matriarch plan cluster.yaml

              # Include the changed lines of each file
              matriarch plan cluster.yaml --diff

              # Save the plan for `apply --plan` and `show`
              matriarch plan cluster.yaml -o plan.json

              # Plan offline, against a saved observation
              matriarch plan cluster.yaml --observed seen.json

              # Plan a pull request
              matriarch plan cluster.yaml --without-secrets
            """)

    @OptionGroup var manifest: ManifestOptions
    @OptionGroup var color: ColorOptions

    @Option(
        help: ArgumentHelp(
            "Plan against a saved observation instead of the servers.", valueName: "file"),
        completion: .file(extensions: ["json"]))
    var observed: String?

    @Flag(
        name: .customLong("without-secrets"),
        help: """
            Do not run any command or read any file or environment variable that the manifest \
            names. Use this for an unreviewed manifest, or if you do not have the secrets.
            """)
    var isWithoutSecrets = false

    @Flag(
        name: .customLong("without-commands"),
        help: """
            Refuse a manifest that reads a secret from a command. Use this on a machine that \
            plans merged changes, so that merge access does not allow running commands there.
            """)
    var isWithoutCommands = false

    @Option(
        name: .customLong("servers-of"),
        help: ArgumentHelp(
            """
            With --without-secrets: connect only to the servers of this reviewed manifest, \
            using its SSH settings.
            """, valueName: "manifest"),
        completion: .file(extensions: ["yaml", "yml"]))
    var reviewed: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Also write the plan as JSON, for apply --plan.", valueName: "file"),
        completion: .file(extensions: ["json"]))
    var output: String?

    @Option(help: "The output format.")
    var format = PlanFormat.text

    @Flag(
        name: .customLong("diff"),
        help: """
            Also show the changed lines of each file on the servers, with secrets hidden. An \
            apply overwrites manual edits to these files.
            """)
    var hasDifferences = false

    @Option(
        help: ArgumentHelp(
            "Plan as apply would with the same --accept. Accepting some hazards adds steps.",
            valueName: "hazards"),
        completion: .list(AcceptedHazards.names))
    var accept: [AcceptedHazards] = []

    @Option(
        help: ArgumentHelp(
            "Also show what `matriarch watch` would do under this policy.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var policy: String?

    @OptionGroup var writes: WriteOptions

    @Flag(
        name: .customLong("detailed-exitcode"),
        help: "Exit with 2 if there are changes, even if they are blocked.")
    var hasDetailedExitCode = false

    @Flag(
        name: .customLong("fail-if-blocked"),
        help: """
            Exit with 3 if apply would refuse the plan, because it is blocked or has a hazard that neither the \
            manifest nor --accept accepts.
            """)
    var failsIfBlocked = false

    func validate() throws {
        if hasDifferences, isWithoutSecrets || observed != nil {
            throw ValidationError(
                "--diff shows files from the servers. It cannot be used with --observed,"
                    + " because an observation contains no files, or with --without-secrets,"
                    + " whose output may be public")
        }
        if reviewed != nil, !isWithoutSecrets || observed != nil {
            throw ValidationError(
                "--servers-of is for unreviewed manifests. It requires --without-secrets"
                    + " and cannot be used with --observed")
        }
    }

    func run() async throws {
        let policy = try policy.map(Policy.init(at:))
        let zone = policy.flatMap { $0.problemWithTimeZone == nil ? $0.timeZone : nil }
        zone.map(WallClock.use)
        let now = zone == nil ? nil : WallClock.now
        let results = try await plans()
        let planned = results.compactMap { try? $0.result.get() }
        let unplanned = results.compactMap(\.unplanned)
        if let output {
            // A part of them would pass for all.
            if unplanned.isEmpty {
                try LocalFile.write(PlanJSON.render(planned.map(\.told)), to: output)
                if let advice = OtherWords.advice(onFile: output) { Console.complain([advice]) }
            } else {
                Console.complain([
                    "\(output.safeForTerminal) was not written, because not every cluster"
                        + " could be planned"
                ])
            }
        }
        // Standard output has one thing only.
        if output != "-" {
            format.print(
                planned.map(\.told), unplanned, style: color.style(of: .output),
                withManifest: !Console.isForOneReader, typed: manifest.typed)
            for one in planned where format == .text {
                ShownOnce.inThisCommand.rememberCauses(of: one.look.plan, shownOn: .output)
            }
        }
        for text in planned.compactMap({ policy?.text(on: $0.look, manifest: $0.manifest, at: now) }
        )
        where !text.isEmpty {
            let isForPeople = [.text, .markdown].contains(format) && output != "-"
            Console.write(
                format == .markdown ? "\n```\n\(text)```\n" : "\n" + text,
                to: isForPeople ? .output : .errors)
        }
        Console.complain(
            policy?.warnings(manifests: manifest.manifest, followsLinks: !isWithoutSecrets) ?? [])
        try results.map(\.result).throwFailures()
        for look in planned.map(\.look) where failsIfBlocked {
            try await about(look.plan.cluster) { try look.checkConsent(accept.hazards) }
        }
        // An apply may be what mends it.
        let mayHaveSteps = planned.map(\.look.plan).contains {
            !$0.steps.isEmpty || $0.notes.contains(where: \.isAboutUnobservedPart)
        }
        if hasDetailedExitCode, mayHaveSteps {
            throw Ending.changes.exitCode
        }
        for look in planned.map(\.look) {
            try await about(look.plan.cluster) { try look.checkAllIsWell() }
        }
        if hasDetailedExitCode, planned.contains(where: \.look.plan.hasDrift) {
            throw Ending.changes.exitCode
        }
        for look in planned.map(\.look) where hasDetailedExitCode {
            try await about(look.plan.cluster) { try look.checkNothingIsRecovering() }
        }
    }

    /// What became of the plan of one cluster.
    private struct Planned {
        var cluster: ClusterName
        var result: Result<Outcome, any Error>

        struct Outcome: Sendable {
            var look: Look
            var told: PlanReport
            /// The manifest's digest.
            var manifest: String
        }

        var unplanned: Unplanned? {
            guard case .failure(let error) = result else { return nil }
            return Unplanned(cluster, Failure([error]).lines)
        }
    }

    private func plans() async throws -> [Planned] {
        guard let observed else {
            let reviewed = try reviewed.map(ManifestFiles.reviewed)
            let entries = try clusters()
            let results = await Fleet.map(entries) { entry in
                let secrets = try await self.secrets(of: entry)
                let name = entry.desired.name
                let look = try await self.look(for: entry, secrets, reviewed)
                if let motion = look.transition {
                    let words = "\(name): \(motion); apply would wait for that first"
                    Console.write(words.safeForTerminal + "\n", to: .errors)
                }
                return told(look, of: entry, secrets)
            }
            return zip(entries, results).map { Planned(cluster: $0.desired.name, result: $1) }
        }
        let saved = try SavedObservationFile.read(observed)
        let entries = try clusters()
        let entry = entries.first { $0.desired.name == saved.cluster }
        guard let entry else {
            throw Failure(
                "\(observed.safeForTerminal) is an observation of \(saved.cluster), not of "
                    + entries.map(\.desired.name.rawValue).joined(separator: " or "))
        }
        for other in entries.map(\.desired.name) where other != saved.cluster {
            Console.complain([
                "\(other): not planned, because \(observed) is an observation of \(saved.cluster)"
            ])
        }
        guard saved.observed.key != nil else {
            throw Failure(
                "\(observed.safeForTerminal) was saved by `matriarch report`, so it lacks"
                    + " the key that is needed to compare secrets. Save an observation with"
                    + " `matriarch observe -o`")
        }
        let secrets = try await self.secrets(of: entry)
        let seen = saved.observed(for: entry.desired).quotingLogs(
            by: secrets.map { saved.observed.redactor(besides: $0) })
        let look = try await about(saved.cluster) {
            try Look(entry.desired, secrets, seen, options: planOptions())
        }
        let outcome = told(look, of: entry, secrets, from: saved)
        return [Planned(cluster: saved.cluster, result: .success(outcome))]
    }

    /// - Parameter reviewed: whose servers are asked; `nil`: those of `desired`.
    private func look(
        for entry: ManifestFiles.Entry, _ secrets: Secrets?, _ reviewed: [Desired]?
    ) async throws -> Look {
        let (desired, options) = (entry.desired, planOptions(for: entry))
        let servers: ReviewedServers? =
            if let reviewed {
                try await about(desired.name) {
                    try ReviewedServers(of: reviewed, for: desired)
                }
            } else { nil }
        return try await ReadingSession.using(
            servers?.asked ?? desired, trustsManifest: servers != nil || !isWithoutSecrets
        ) { session in
            let planning =
                if let servers {
                    session.planning(desired, on: servers, options: options)
                } else {
                    session.planning(desired, secrets, options: options)
                }
            return try await planning.look()
        }
    }

    private func told(
        _ look: Look, of entry: ManifestFiles.Entry, _ secrets: Secrets?,
        from saved: SavedObservation? = nil
    ) -> Planned.Outcome {
        let files = hasDifferences ? secrets.map { FileChange.all(in: look, $0) } : nil
        let told = PlanReport(
            look.plan, in: look.topology, observed: look.observed,
            origin: PlanOrigin(now: entry, from: saved), files: files ?? [])
        return Planned.Outcome(look: look, told: told, manifest: entry.digest)
    }

    /// - Parameter entry: `nil` for a saved observation.
    private func planOptions(for entry: ManifestFiles.Entry? = nil) -> PlanOptions {
        var options = PlanOptions(
            accepting: accept.hazards, mayPauseWrites: !writes.goOn, comparesReferences: true,
            manifestDigest: entry?.digest)
        options.includesOtherSite = entry?.isListedWithOtherSite == true
        return options
    }

    private func clusters() throws -> [ManifestFiles.Entry] {
        try manifest.clusters(followsLinks: !isWithoutSecrets)
    }

    private func secrets(of entry: ManifestFiles.Entry) async throws -> Secrets? {
        guard !isWithoutSecrets else { return nil }
        if isWithoutCommands { try entry.refuseCommands(by: "--without-commands") }
        return try await entry.secrets()
    }
}
