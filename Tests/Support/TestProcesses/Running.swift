package import Foundation
import Testing

/// A program that a test runs, beside it or to its end: `try Running(["id", "-u"]).end().output`.
///
/// Every test starts programs with this. Foundation's own class crashes by chance on Linux while
/// it starts one: it reads past a directory's entry, which may end where the memory does.
package final class Running: Sendable {
    /// What a program wrote, and how it ended.
    package struct Outcome: Equatable, Sendable {
        /// The exit status, or minus the signal that ended it.
        package var status: Int32
        package var output: String
        package var errors: String
        /// All that it wrote, the errors last.
        package var text: String { output + errors }

        package init(status: Int32, output: String, errors: String) {
            (self.status, self.output, self.errors) = (status, output, errors)
        }
    }

    /// There is no such program, or it may not be run.
    package struct NotStarted: Error {
        package var command: [String]
        package var code: Int32
    }

    /// Its process id, which is nobody else's for as long as this value lives.
    package let id: pid_t
    /// Both ends stay open here: writing to a program that is gone would end the test by a signal.
    private let input = Pipe()
    /// In files its output can be as long as it likes, and be read while it runs.
    private let files: String
    /// Ends it once its limit has passed.
    private let ending: Task<Void, any Error>

    /// - Parameters:
    ///   - command: the program, looked for in `PATH` unless it has a slash, and its arguments.
    ///   - environment: all of it; the test's own where there is none.
    ///   - input: what it can read at first. More can follow, until `endInput`.
    ///   - output: where its output goes instead of into the outcome; `errors` likewise.
    ///   - limit: when it is killed and the test fails: one that hangs would hang all tests.
    package init(
        _ command: [String], environment: [String: String]? = nil, input text: Data = Data(),
        output: FileHandle? = nil, errors: FileHandle? = nil, limit: Duration = .seconds(900)
    ) throws {
        files = NSTemporaryDirectory() + "matriarch-" + UUID().uuidString
        var actions = unsafe posix_spawn_file_actions_t()
        unsafe posix_spawn_file_actions_init(&actions)
        defer { unsafe posix_spawn_file_actions_destroy(&actions) }
        let given = [input.fileHandleForReading, output, errors]
        for (number, handle) in zip(Int32(0)..., given) {
            if let handle {
                unsafe posix_spawn_file_actions_adddup2(&actions, handle.fileDescriptor, number)
            } else {
                unsafe posix_spawn_file_actions_addopen(
                    &actions, number, "\(files).\(number)", O_WRONLY | O_CREAT | O_TRUNC, 0o600)
            }
        }
        // An end of another's pipe or socket that it inherited would keep that one open.
        for number in Int32(3)..<1024 {
            unsafe posix_spawn_file_actions_addclose(&actions, number)
        }
        // Threads of the test block signals, which it would inherit.
        var attributes = posix_spawnattr_t()
        unsafe posix_spawnattr_init(&attributes)
        defer { unsafe posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        unsafe sigemptyset(&signals)
        unsafe posix_spawnattr_setsigmask(&attributes, &signals)
        unsafe sigfillset(&signals)
        unsafe posix_spawnattr_setsigdefault(&attributes, &signals)
        unsafe posix_spawnattr_setflags(
            &attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
        var arguments = unsafe command.map { unsafe strdup($0) } + [nil]
        var variables =
            unsafe (environment ?? ProcessInfo.processInfo.environment)
            .map { unsafe strdup("\($0)=\($1)") } + [nil]
        defer { unsafe (arguments + variables).forEach { unsafe free($0) } }
        var id: pid_t = 0
        let code = unsafe posix_spawnp(
            &id, command[0], &actions, &attributes, &arguments, &variables)
        self.id = id
        let limit = limit * Timeout.factor
        ending = Task { [id] in
            try await Task.sleep(for: limit)
            Issue.record("\(command) was killed: it still ran after \(limit)")
            kill(id, SIGKILL)
        }
        guard code == 0 else { throw NotStarted(command: command, code: code) }
        _ = fcntl(self.input.fileHandleForWriting.fileDescriptor, F_SETFL, O_NONBLOCK)
        say(text)
    }

    /// Ends with its owner.
    deinit {
        ending.cancel()
        if id > 0 {
            kill(id, SIGTERM)
            waitpid(id, nil, WNOHANG)
        }
        for number in 1...2 { unsafe unlink("\(files).\(number)") }
    }

    /// What it has written so far.
    package var output: String { text(1) }
    package var errors: String { text(2) }
    private func text(_ number: Int) -> String {
        String(
            decoding: FileManager.default.contents(atPath: "\(files).\(number)") ?? Data(),
            as: UTF8.self)
    }

    /// Waits for the end of a line, or of the program: what it has written by then.
    package func firstOutput() -> String {
        while isRunning && !output.hasSuffix("\n") { usleep(1000) }
        return output
    }

    /// Gives it more to read. What it does not read before it ends is dropped.
    package func say(_ text: Data) {
        var rest = text
        while !rest.isEmpty && isRunning {
            let count = unsafe rest.withUnsafeBytes {
                unsafe write(input.fileHandleForWriting.fileDescriptor, $0.baseAddress, $0.count)
            }
            if count > 0 { rest = rest.dropFirst(count) } else { usleep(1000) }
        }
    }

    /// It has everything that it will be given to read.
    package func endInput() { try? input.fileHandleForWriting.close() }

    /// Ends its input, and waits for its end.
    @discardableResult
    package func end() -> Outcome {
        endInput()
        return wait()
    }

    /// Waits for its end, with its input still open.
    @discardableResult
    package func wait() -> Outcome {
        let code = status(WEXITED | WNOWAIT) ?? .min
        // Whoever keeps this value would hear later that it still ran.
        ending.cancel()
        return Outcome(status: code, output: output, errors: errors)
    }

    package var isRunning: Bool { status(WEXITED | WNOWAIT | WNOHANG) == nil }

    /// As `Outcome.status`; nil while it runs. With `WNOWAIT` it can be asked again.
    private func status(_ options: Int32) -> Int32? {
        var end = unsafe siginfo_t()
        while unsafe waitid(P_PID, id_t(id), &end, options) != 0 && errno == EINTR {}
        let child = unsafe end._sifields._sigchld
        guard child.si_pid == id else { return nil }
        return unsafe end.si_code == CLD_EXITED ? child.si_status : -child.si_status
    }
}
