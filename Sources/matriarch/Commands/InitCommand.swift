import ArgumentParser
import Core

struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Write the manifest of a new cluster. Changes nothing.",
        discussion: """
            Looks whether the servers have docker and room, how they reach each other, and which \
            ports are free. Where a cluster runs already, it points to `matriarch import`.

              matriarch init root@db-1 root@db-2 root@db-3 -o cluster.yaml
            """)

    @Argument(help: ArgumentHelp("The servers, as for ssh. Three are best.", valueName: "server"))
    var servers: [String] = []

    @Option(help: "The cluster's name, which never changes.") var name = "main"

    @OptionGroup var options: NewManifestOptions

    func run() async throws {
        try options.checkOutput()
        let search = ClusterSearch(at: try options.servers(try logins()))
        let sight = try await ReadingSession.sight(of: search.known)
        let digests = try await ReadingSession.using(search.known) {
            await $0.nodes.ask(NewManifest.questions(sight)).compactMapValues(\.value)
        }
        let manifest: NewManifest
        do throws(NewManifest.NotEmpty) {
            manifest = try NewManifest(name, on: search.known, sight, digests: digests)
        } catch {
            throw Failure(error.problems.map(\.safeForTerminal))
        }
        try LocalFile.write(manifest.text, to: options.output)
        let notes = manifest.notes.map { "- \($0)\n".linesSafeForTerminal }.joined()
        Console.show(notes, on: .errors)
        Console.write(
            """

            Choose its passwords and the secret that signs its certificates, and keep them:

              export SUPERUSER_PASSWORD=$(openssl rand -hex 24)
              export REPLICATION_PASSWORD=$(openssl rand -hex 24)
              export PATRONI_PASSWORD=$(openssl rand -hex 24)
              export AUTHORITY_SECRET=$(openssl rand -hex 24)

            """, to: .errors)
        options.tellNext(manifest.lacksDocker ? "prepare" : "plan")
    }

    private func logins() throws(Failure) -> [String] {
        if !servers.isEmpty { return servers }
        guard Console.canAsk else {
            throw Failure("name the servers: matriarch init USER@ADDRESS …", ending: .usage)
        }
        let answer = Console.answer(to: "The servers, as for ssh (root@203.0.113.11 …): ") ?? ""
        let logins = answer.split { $0 == " " || $0 == "," }.map(String.init)
        guard !logins.isEmpty else { throw Failure("no server was named", ending: .refused) }
        return logins
    }
}
