import Foundation
import TestProcesses

/// The program as it is run.
struct Program {
    /// Beside the tests' own executable.
    static let path = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
        .appending(path: "matriarch").path

    static func run(
        _ arguments: String..., environment: [String: String] = [:]
    ) throws -> Running.Outcome {
        let clean = ["PATH": "/usr/bin:/bin", "HOME": "/nonexistent"]
        return try Running([path] + arguments, environment: clean.merging(environment) { $1 }).end()
    }

    /// - Parameter script: `$0` is the program.
    static func shell(_ script: String, _ arguments: String...) throws -> Running.Outcome {
        try Running(["/bin/sh", "-c", script, path] + arguments).end()
    }
}

/// A folder of its own, gone when the value is.
final class Folder {
    let url: URL
    init() throws {
        url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    }
    deinit { try? FileManager.default.removeItem(at: url) }

    func write(_ text: String, to name: String) throws -> String {
        let file = url.appending(path: name)
        try Data(text.utf8).write(to: file)
        return file.path
    }
}
