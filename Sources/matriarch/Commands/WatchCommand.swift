import Adapters
import ArgumentParser
import CShims
import Core

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Go on looking at clusters, and apply what a policy allows.",
        discussion: """
            Plans every cluster every two minutes, and says when an answer changes. Without a policy \
            it only looks. docs/controller.md leads from a repository to a running controller.

              matriarch watch clusters/ --listen 127.0.0.1:9817
              matriarch watch clusters/ --git URL --policy policy.yaml

            It serves a page, /metrics and /healthz. After POST /look it looks at once. It posts each \
            new answer to the address in MATRIARCH_WEBHOOK. After Ctrl-C or SIGTERM, running steps end \
            and no new step starts.
            """)

    @OptionGroup var manifest: ManifestOptions

    @Option(
        help: ArgumentHelp("What it may apply, and when.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var policy: String?

    @Option(
        help: ArgumentHelp(
            "Where it answers HTTP. It asks for no login.", valueName: "address:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "A repository to fetch. The manifest is then a path in it.", valueName: "url"))
    var git: String?

    @Option(help: ArgumentHelp("The branch of that repository.", valueName: "name"))
    var branch = "main"

    @Option(
        help: ArgumentHelp(
            "Where it keeps its clone and its notes. Default: systemd's STATE_DIRECTORY,"
                + " else ~/.local/state/matriarch.",
            valueName: "folder"),
        completion: .directory)
    var state: String?

    @Flag(
        help: "End after one round: with 0 if all clusters are well and as declared, else with 1.")
    var once = false

    func validate() throws {
        if let listen, Endpoint(written: listen) == nil {
            throw ValidationError("--listen takes an address and a port, such as 127.0.0.1:9817")
        }
    }

    func run() async throws {
        matriarch_keep_heap_small()
        let loop = try await WatchLoop(WatchSource(self))
        if let place = listen.flatMap({ Endpoint(written: $0) }) {
            do throws(NoAnswer) {
                _ = try WebListener(at: place) { loop.answer($0, $1) }
            } catch {
                throw Failure("cannot listen at \(place.authority): \(error.text)")
            }
            Console.write("The page is at \(place.url)/\n")
        }
        let isCalm = await loop.run(once: once)
        if once, !isCalm { throw Ending.error.exitCode }
    }
}
