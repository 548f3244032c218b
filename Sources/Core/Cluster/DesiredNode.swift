/// A server of the manifest.
package struct Node: Hashable, Sendable {
    package var name: NodeName
    /// Where SSH connects: a host name or an IP address.
    package var address: String
    /// Where the other nodes reach it; `address` when not declared.
    package var privateAddress: String?
    package var ssh: SSHSettings = SSHSettings()
    /// The data center or region, whose servers can fail together.
    package var zone: String?
    /// What members advertise to each other when there is more than one node.
    package var advertisedAddress: String { privateAddress ?? address }
}

/// What `ssh` of a node declares. `nil` comes from the user's OpenSSH configuration.
package struct SSHSettings: Hashable, Sendable {
    package var user: String?
    package var port: UInt16?
    /// Private key files, tried in this order, before the agent's keys.
    package var identities: [String] = []
    package var knownHosts: String?
    /// What tells that file from another one, where it was read: a review is for its keys, too.
    package var knownHostsIdentity: String?
    /// `SHA256:…`: the only host key accepted when declared.
    package var fingerprint: String?
    /// `[user@]host[:port]`, several joined by commas, as ProxyJump.
    package var jump: String?
    /// Run commands through `sudo -n`.
    package var sudo = false
    package var connectTimeout = SSHSettings.usualTimeout
    /// Where the manifest has none.
    package static let usualTimeout = Duration.seconds(10)
}
