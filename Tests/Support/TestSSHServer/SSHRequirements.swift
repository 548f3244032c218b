import Foundation
import TestProcesses
package import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a test unless the user who runs the tests can log in to an sshd of their own, and the programs that
    /// the SSH tests use are installed.
    package static var needsSSHServer: Self {
        .enabled(
            if: canLogIn,
            "needs openssh-server, python3, curl, procps, and a user with a login shell")
    }

    /// Skips a test unless sshd can allocate a terminal. Without root, that depends on how /dev/pts is mounted.
    package static var needsSSHTerminal: Self {
        .enabled(if: openSSHLogsIn(with: "-tt"), "needs an sshd that may allocate a terminal")
    }
}

private let canLogIn =
    ["python3", "curl", "pgrep"].allSatisfy {
        FileManager.default.isExecutableFile(atPath: "/usr/bin/\($0)")
    } && openSSHLogsIn(with: "-T")

/// Asks OpenSSH's client, so that a bug in Matriarch's own client never causes a skip.
private func openSSHLogsIn(with option: String) -> Bool {
    guard let server = try? SSHServer() else { return false }
    defer { withExtendedLifetime(server) {} }
    let output = try? run([
        "/usr/bin/ssh", option, "-F", "/dev/null", "-p", "\(server.port)", "-oBatchMode=yes",
        "-oIdentityAgent=none", "-oUserKnownHostsFile=\(server.place.path)/known_hosts", "-i",
        "\(server.place.path)/id_ed25519", "127.0.0.1", "echo logged in",
    ])
    return output?.contains("logged in") == true
}
