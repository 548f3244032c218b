@testable import Core
import Foundation
import TestProcesses

/// The real programs of OpenSSH, to compare with.
enum OpenSSH {
    static func run(_ program: String, _ arguments: [String]) throws -> Running.Outcome {
        try Running(["/usr/bin/\(program)"] + arguments).end()
    }

    /// `9.2` of `OpenSSH_9.2p1 Debian-2`.
    static func version() throws -> Double {
        let text = try run("ssh", ["-V"]).errors.split(separator: "_").dropFirst().first ?? ""
        return Double(text.prefix { $0.isNumber || $0 == "." }) ?? 0
    }

    static let local: LocalFacts = {
        let name = try? String(contentsOfFile: "/proc/sys/kernel/hostname", encoding: .utf8)
        return LocalFacts(
            userName: NSUserName(), userID: getuid(),
            home: NSHomeDirectoryForUser(NSUserName()) ?? "/",
            hostName: name?.trimmingCharacters(in: .newlines) ?? "",
            environment: ProcessInfo.processInfo.environment)
    }()
}

extension Running.Outcome {
    var lines: [String] { output.split(separator: "\n").map(String.init) }
}

/// A folder that goes away with its owner.
final class TemporaryFolder {
    let path: String

    init() throws {
        path = NSTemporaryDirectory() + "matriarch-" + UUID().uuidString
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    @discardableResult
    func write(_ name: String, _ text: String) throws -> String {
        let file = "\(path)/\(name)"
        try Data(text.utf8).write(to: URL(fileURLWithPath: file))
        return file
    }
}
