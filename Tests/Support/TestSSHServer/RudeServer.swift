import Foundation
import TestProcesses

/// An SSH server that is polite up to a stage: `rude.py` says what it does then.
package final class RudeServer: Sendable {
    package enum Stage: String, CaseIterable, Sendable {
        case greeting, keys, login, channel, output, errors, end
    }
    package enum Manner: String, CaseIterable, Sendable {
        case flood, crumbs, dribble, silence, hangup
    }

    /// On 127.0.0.1.
    package let port: UInt16
    /// Of its host key.
    package let fingerprint: String
    /// Its line in known_hosts.
    package let knownHost: String
    private let process: Running

    package init(_ stage: Stage, _ manner: Manner) throws {
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "rude.py")
        process = try Running(["python3", "-B", script.path, stage.rawValue, manner.rawValue])
        let words = process.firstOutput().split(whereSeparator: \.isWhitespace)
        guard words.count >= 3, let port = UInt16(words[0]) else {
            throw CommandFailed(text: "no port: \(process.errors)")
        }
        self.port = port
        knownHost = "[127.0.0.1]:\(port) ssh-ed25519 \(words[1])\n"
        fingerprint = String(words[2])
    }

    /// Somebody came as far as the stage.
    package var isReached: Bool { process.output.hasSuffix("there\n") }
}
