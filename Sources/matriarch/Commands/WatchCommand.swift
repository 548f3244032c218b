import Adapters
import ArgumentParser
import CShims
import Core

struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Monitor clusters for drift, and apply by policy.",
        discussion: """
            Runs as a controller: it plans every cluster every two minutes, and reports when a \
            result changes. It applies only what a policy allows, and is read-only without a \
            policy. docs/automate/controller.md explains the setup.

            With --listen, the controller serves a status page, /metrics and /healthz, and POST \
            /look triggers an immediate check. Each new result is posted to the URL in \
            MATRIARCH_WEBHOOK. After Ctrl-C or SIGTERM, running steps finish and no new step \
            starts.

            Examples:

              matriarch watch clusters/ --listen 127.0.0.1:9817
              matriarch watch clusters/ --git URL --policy policy.yaml
            """)

    @OptionGroup var manifest: ManifestOptions

    @Option(
        help: ArgumentHelp(
            "The policy that defines what may be applied, and when.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var policy: String?

    @Option(
        help: ArgumentHelp(
            "The address on which to serve HTTP. There is no authentication.",
            valueName: "address:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            """
            A host name under which clients reach --listen, such as that of a reverse proxy. May be \
            repeated. Requests for other names are refused. Unless --listen is a loopback address, the \
            status page is served only with this option.
            """,
            valueName: "name"))
    var allowHost: [String] = []

    @Option(
        help: ArgumentHelp(
            "A git repository to fetch. The manifest is then a path in that repository.",
            valueName: "url"))
    var git: String?

    @Option(help: ArgumentHelp("The branch to fetch with --git.", valueName: "name"))
    var branch = "main"

    @Option(
        help: ArgumentHelp(
            """
            The directory for the controller's clone and state. Default: systemd's \
            STATE_DIRECTORY, or else ~/.local/state/matriarch.
            """,
            valueName: "directory"),
        completion: .directory)
    var state: String?

    @Flag(
        help: """
            Exit after one round: with 0 if all clusters are healthy and match their manifests, \
            otherwise with 1.
            """)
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
                _ = try WebListener(at: place, names: allowHost) { loop.answer($0, $1) }
            } catch {
                throw Failure("cannot listen on \(place.authority): \(error.text)")
            }
            if AllowedHosts(listeningAt: place, names: allowHost).servesPages {
                Console.write("The page is at \(place.url)/\n")
            } else {
                Console.write(
                    "\(place.url) serves only /metrics, /healthz and /look. The page has no login; to serve it too, pass --allow-host\n"
                )
            }
        }
        let isCalm = await loop.run(once: once)
        if once, !isCalm { throw Ending.error.exitCode }
    }
}
