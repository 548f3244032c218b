package import Core

/// Ways through the nodes' SSH connections.
package protocol WebTunnels: Sendable {
    /// A unix socket whose every connection goes to a TCP port as `node` reaches it. The same port
    /// gives the same socket. When the far port does not answer, an accepted connection is closed.
    ///
    /// - Throws: when the node cannot be reached.
    func tunnel(to host: String, port: UInt16, on node: NodeName) async throws(NoAnswer) -> String

    /// How long the last SSH login to `node` took, which is about eight round trips; zero before the first one.
    func loginTime(of node: NodeName) async -> Duration
}

extension SSHNodes: WebTunnels {}
