import Foundation

/// Waits for etcd to recover from a fault, as far as it can without an apply.
enum EtcdRecovery {
    /// A member that was cut off reconnects about half a minute later, and Docker restarts a member
    /// that exited on a full disk only after a delay. Until then, `plan` and `apply` report the
    /// member and exit with 1.
    ///
    /// If the restart itself failed on `fullServer`, whose disk was full, Docker does not try again.
    /// That member stays down, and the next apply has to start it.
    static func wait(afterFullDiskOn fullServer: String? = nil) throws {
        try Lab.until("every etcd member is healthy, or was stopped by a full disk") {
            try Staging.servers.allSatisfy { server in
                try isHealthy(on: server) || (server == fullServer && hasExited(on: server))
            }
        }
    }

    private static func isHealthy(on server: String) -> Bool {
        let answer = try? Lab.get("http://\(Lab.addresses[server] ?? ""):2379/health")
        return answer?.body.contains("\"health\":\"true\"") ?? false
    }

    /// `docker ps` may still list the container as running, because Docker could not save its state.
    /// The error of a failed restart does not always name the disk.
    private static func hasExited(on server: String) throws -> Bool {
        let container = try Lab.container("etcd-\(server.suffix(1))", on: server)
        let state = try Lab.ssh(
            server, "docker inspect --format '{{.State.Status}}' \(container)")
        return state.hasPrefix("exited")
    }
}
