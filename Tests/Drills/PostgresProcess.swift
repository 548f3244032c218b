/// A process of the PostgreSQL server on a lab server, identified by its title.
enum PostgresProcess: String {
    /// Replays WAL, on a replica or during crash recovery.
    case startup
    case checkpointer

    /// Matches the start of the title only. A backend's title also ends with "startup" while the
    /// backend starts, and a suspended backend blocks the server's shutdown.
    private var pattern: String { "^postgres: [^ ]+: \(rawValue)" }

    /// A shell command that sends the signal as soon as the process exists. It fails if the process
    /// does not appear.
    func command(sending signal: String) -> String {
        "for i in $(seq 3000); do pkill -\(signal) -f '\(pattern)' && exit 0; done; exit 1"
    }

    func send(_ signal: String, on server: String) throws {
        try Lab.ssh(server, command(sending: signal))
    }
}
