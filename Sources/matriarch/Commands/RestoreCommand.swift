import ArgumentParser
import Core

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Bring back what the database was at any moment.",
        discussion: """
            Makes a copy beside the cluster, which goes on as it is. The copy has a port of its own \
            and archives nothing. Take from it what you need.

              matriarch restore cluster.yaml --to latest
              matriarch restore cluster.yaml --to 2026-12-22T14:03:00+01:00 --as early
              matriarch restore cluster.yaml --remove early

            With --table it brings one table back beside the present one, as restored.film:

              matriarch restore cluster.yaml --to 2026-12-22T14:03:00+01:00 --table film

            With another cluster's manifest, that cluster gets the data, under its own names and \
            passwords:

              matriarch restore cluster.yaml --to latest --as test.yaml --accept data-loss

            With --in-place the cluster itself goes back. Nobody can use it meanwhile. What it \
            has is kept, in the store and beside the restored data. This needs --accept data-loss.

              matriarch restore cluster.yaml --to 2026-12-22T14:03:00+01:00 --in-place

            If all servers were lost, the same command makes the cluster anew on empty servers, and \
            gives it back its data:

              matriarch restore cluster.yaml --to latest --in-place --accept data-loss

            The store keeps the old data, too, and --undo brings it back from there. --forget \
            deletes what the servers keep of it.

              matriarch restore cluster.yaml --undo --accept data-loss
              matriarch restore cluster.yaml --forget --accept data-loss

            `matriarch backup list` shows how far back one can go.
            """)

    @OptionGroup var operation: OperationOptions

    @Option(
        help: ArgumentHelp(
            "A moment with its zone, or latest. What was committed until then is there.",
            valueName: "time"), transform: Self.moment)
    var to: String?

    @Option(
        name: .customLong("as"),
        help: ArgumentHelp(
            "What to call the copy, the schema for --table, or the manifest of a clone.",
            valueName: "name"))
    var name = "restored"

    @Option(
        help: ArgumentHelp(
            "Data that the cluster had before, as `backup list` calls it. Default: its own.",
            valueName: "data"))
    var from: String?

    @Option(
        help: ArgumentHelp(
            "Bring back this table alone, into a schema of its own.", valueName: "[schema.]name"))
    var table: String?

    @Option(help: ArgumentHelp("Where --table is. Default: the manifest's.", valueName: "name"))
    var database: String?

    @Flag(help: "Take the whole cluster back, in place of a copy beside it.")
    var inPlace = false

    @Flag(help: "Take back the last restore in place.")
    var undo = false

    @Flag(help: "Delete the old data that the servers keep, also what `recover` has kept.")
    var forget = false

    @Option(help: ArgumentHelp("Remove the copy of this name, with its data.", valueName: "name"))
    var remove: String?

    /// As logs write it, too: `2026-12-22 13:03:00.123 UTC`
    private static func moment(_ text: String) -> String {
        let words = text.split(separator: " ")
        guard let date = words.first, words.count > 1 else { return text }
        return "\(date)T" + words.dropFirst().joined().replacing("UTC", with: "Z")
    }

    private var isClone: Bool { name.hasSuffix(".yaml") || name.hasSuffix(".yml") }

    func validate() throws {
        guard [to != nil, remove != nil, undo, forget].count(where: \.self) == 1 else {
            throw ValidationError("say to when: --to latest, or --to 2026-12-22T14:03:00+01:00")
        }
        guard !inPlace || to != nil else {
            throw ValidationError("--in-place needs --to")
        }
        guard table == nil ? database == nil : to != nil && !inPlace else {
            throw ValidationError("--table needs --to and no --in-place; --database needs --table")
        }
        if let to, to != "latest", Moments.seconds(of: to) == nil {
            throw ValidationError(
                "\(to) is not a time with a time zone. Write it as 2026-12-22T14:03:00+01:00")
        }
        guard from.map(RestoredCopy.canBeFrom) ?? true else {
            throw ValidationError("--from takes a number, as `matriarch backup list` shows it")
        }
        guard !isClone || to != nil && !inPlace && table == nil else {
            throw ValidationError("--as with a manifest needs --to, and no --in-place or --table")
        }
        guard isClone || RestoredCopy.canBeCalled(remove ?? name) else {
            throw ValidationError("a copy's name has lower-case letters, digits and hyphens")
        }
    }

    func run() async throws {
        let desired =
            to != nil || undo
            ? try await BackupCommand.withBackups(operation.manifest)
            : try operation.manifest.onlyCluster().desired
        if isClone { return try await clone(desired) }
        if inPlace || undo { return try await goBack(desired) }
        guard !operation.isDryRun else {
            return Console.write(
                forget
                    ? "data.aside-… of every member would be deleted, also what `recover` has kept.\n"
                    : table != nil
                        ? "A table would be added to the schema \(name), by way of a copy.\n"
                        : "A copy would be made or removed beside the cluster, which stays as it is.\n"
            )
        }
        if forget { return try await removeOldData(desired) }
        if let remove { return try await removeCopy(remove, desired) }
        let moment = to ?? "latest"
        let source = try await check(moment, from.map { "=\($0)" }, desired)
        if let table { return try await bringBack(table, at: moment, source, desired) }
        await tell(of: try await makeCopy(name, of: moment, source, desired), desired)
    }

    /// Before anything stops or is made: whether the store has it. What was committed a moment ago has to
    /// be there first, where somebody leads: a restore that was cut off goes on without a leader.
    func check(
        _ moment: String, _ data: String?, of origin: CloneOrigin? = nil, _ desired: Desired
    ) async throws -> Backups.Source {
        let look = try await ReadingSession.using(desired) { try await $0.look(at: desired) }
        if look.leader != nil, origin == nil, !operation.isDryRun {
            do {
                _ = try await BackupCommand.perform(desired, Backups.flush)
            } catch {
                let reason = Failure([error]).lines.joined(separator: "; ")
                Console.complain(["the newest commits are not in the store yet: \(reason)"])
            }
        }
        let source = Backups.Source(
            try await BackupCommand.ask(desired) {
                try Backups.check(moment, in: data, of: origin, $0)
            })
        if let damaged = source.damaged {
            Console.complain([
                "the backup of \(damaged) is damaged, so an older one is taken; the WAL leads on from it"
            ])
        }
        return source
    }
}
