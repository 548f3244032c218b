import Foundation
import TestProcesses

/// An ssh-agent that `agent.py` plays.
package final class OddAgent: Sendable {
    /// Where it listens.
    package let socket: String
    /// What it printed: the public key of a token.
    package let line: String
    private let process: Running

    /// As the agent at `real`, whose user confirms each signature so late.
    package convenience init(at socket: String, slowing real: String, by seconds: Double) throws {
        try self.init(socket, ["slow", real, "\(seconds)"])
    }

    /// Holds a security key, made of an Ed25519 key in a PEM file.
    package convenience init(at socket: String, holding key: String) throws {
        try self.init(socket, ["token", key])
    }

    private init(_ socket: String, _ arguments: [String]) throws {
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(
            path: "agent.py")
        self.socket = socket
        process = try Running(["python3", script.path, socket] + arguments)
        line = process.firstOutput().trimmingCharacters(in: .whitespacesAndNewlines)
        guard !line.isEmpty else { throw CommandFailed(text: "the agent did not start") }
    }
}
