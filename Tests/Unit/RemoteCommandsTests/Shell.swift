@testable import Core
import Foundation
import TestProcesses

/// The POSIX shells of this machine, and a directory to run scripts in.
struct Shell: CustomStringConvertible, Sendable {
    let arguments: [String]
    var description: String { arguments.joined(separator: " ") }

    static let all: [Shell] = [
        ["/bin/sh"], ["/usr/bin/dash"], ["/usr/bin/busybox", "sh"], ["/bin/bash"],
        ["/bin/bash", "--posix"],
    ]
    .filter { FileManager.default.isExecutableFile(atPath: $0[0]) }.map(Shell.init)

    /// One of each kind, for tests that run many scripts.
    static let different =
        all.filter { $0.arguments[0] != "/bin/sh" && $0.arguments.count < 2 }
        + all.filter { $0.arguments.last == "sh" }

    typealias Answer = Running.Outcome

    /// Runs a script as the adapters do: as the one argument of `sh -c`, its input in a pipe.
    func run(_ script: Script, path: String? = nil, truncatingInputTo limit: Int? = nil) throws
        -> Answer
    {
        try start(script, path: path, truncatingInputTo: limit).end()
    }

    /// The same beside the test, with its input kept open, as a held command has it.
    func start(
        _ script: Script, path: String? = nil, truncatingInputTo limit: Int? = nil,
        output: FileHandle? = nil
    ) throws -> Running {
        let input =
            switch script.input {
            case .none: Data()
            case .plain(let text): Data(text.utf8)
            case .sensitive(let secret): Data(secret.reveal().utf8)
            }
        return try Running(
            arguments + ["-c", script.text],
            environment: ["PATH": (path.map { $0 + ":" } ?? "") + "/usr/bin:/bin"],
            input: input.prefix(limit ?? input.count), output: output, errors: output)
    }
}

/// A directory of its own, gone when the value is.
final class Scratch {
    let url: URL
    init() throws {
        url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    }
    deinit { try? FileManager.default.removeItem(at: url) }
    var path: String { url.path }

    func text(_ name: String) throws -> String {
        String(decoding: try Data(contentsOf: url.appending(path: name)), as: UTF8.self)
    }
    func write(_ text: String, to name: String) throws {
        try Data(text.utf8).write(to: url.appending(path: name))
    }
    func mode(_ name: String) throws -> Int? {
        let attributes = try FileManager.default.attributesOfItem(
            atPath: url.appending(path: name).path)
        return attributes[.posixPermissions] as? Int
    }
    /// Everything below, hidden files too, sorted.
    func names() throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: path).sorted()
    }

    /// A program that notes its arguments in `calls`, one call a line, then runs `body`.
    func program(_ name: String, _ body: String = "") throws {
        let text = "#!/bin/sh\nprintf '%s\\n' \"$*\" >> '\(path)/calls'\n\(body)\n"
        try writeProgram(text, to: url.appending(path: name))
    }
    func calls() throws -> [String] {
        guard FileManager.default.fileExists(atPath: url.appending(path: "calls").path) else {
            return []
        }
        return try text("calls").split(separator: "\n").map(String.init)
    }
}

/// The same numbers from the same seed.
struct Seeded: RandomNumberGenerator {
    var state: UInt64
    mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return mixed ^ (mixed >> 31)
    }
}
