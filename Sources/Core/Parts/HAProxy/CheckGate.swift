/// Keeps HAProxy from asking Patroni questions whose answers it already knows.
///
/// To find a new leader quickly, HAProxy checks each replica five times a second. Every check therefore first asks
/// a frontend in the same process, which ends the check there for as long as the current leader passes its own.
struct CheckGate {
    /// On the container's loopback.
    let port: UInt16

    init(_ proxy: HAProxy) {
        let taken = proxy.ports.map(\.port)
        port = (9988...9993).last { !taken.contains($0) } ?? 9993
    }

    /// The rules of a backend's check, up to the request to Patroni.
    func check(_ method: String, _ path: String) -> String {
        """
        option httpchk
          http-check send-state
          http-check connect addr 127.0.0.1 port \(port)
          http-check send meth GET uri /
          http-check expect status 200
          http-check connect default
          http-check send meth \(method) uri \(path)
        """
    }

    /// The header has the form `UP 5/6; address=…; port=…; name=pg_write/postgres-1; …`. The fraction is missing
    /// while a server passes all checks.
    func frontend(for members: [ListedMember], besides others: Int = 0) -> String {
        let state = "req.fhdr(x-haproxy-server-state)"
        let leaders = members.map {
            "  http-request return status 503 if down stable { srv_is_up(pg_write/\($0.name)) } { \(state) -m sub /\($0.name); }\n"
        }
        return """

            # Every check asks here first. While the leader passes its checks, no replica is asked whether it is
            # the leader, and the leader is not asked whether it is a replica.
            frontend check_gate
              mode http
              bind 127.0.0.1:\(port)
              maxconn \(50 + 3 * members.count + others)
              timeout client 5s
              acl down \(state) -m beg DOWN
              acl passing \(state) -m beg UP;
              acl writes \(state) -m sub name=pg_write/
              acl stable var(proc.stable) -m bool
              http-request set-var(proc.stable) bool(true) if writes passing
              http-request set-var(proc.stable) bool(false) if writes !passing !down
              http-request return status 503 if down stable writes { nbsrv(pg_write) gt 0 }
            \(leaders.joined())  http-request return status 200

            """
    }
}
