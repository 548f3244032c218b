package import Core
import LibCurl

/// Requests to what runs on the nodes, each through its node's SSH connection.
///
/// Patroni, etcd and the components may speak plain HTTP: on a network, whoever sits on the way could say who
/// leads (S14).
package final class WebRequests: WebClient {
    private let client: HTTPClient
    private let tunnels: any WebTunnels
    private let log: ServerEntry.Log?

    /// - Parameter log: told of each request that may change something.
    /// - Throws: when libcurl cannot start.
    package init(tunnels: any WebTunnels, log: ServerEntry.Log? = nil) throws(NoAnswer) {
        self.log = log
        do throws(HTTPFailure) {
            client = try HTTPClient()
        } catch {
            throw .unreachable(error.text)
        }
        self.tunnels = tunnels
    }

    package func get(_ address: WebAddress, limit: Duration) async throws(NoAnswer) -> WebAnswer {
        var request = HTTPRequest(url: address.url, limit: limit)
        request.isRepeatable = true
        // etcd takes these reads as POST only, of an empty object.
        if address.isReadByPost { (request.method, request.body) = ("POST", Array("{}".utf8)) }
        return try await perform(request, at: address)
    }

    package func send(_ request: WebRequest, limit: Duration) async throws(NoAnswer) -> WebAnswer {
        let address = request.address
        var content = HTTPRequest(url: address.url, limit: limit)
        content.method = request.method.rawValue
        content.body = request.body?.canonicalBytes
        content.login = request.login.map {
            HTTPLogin(user: $0.user, password: $0.password.reveal())
        }
        return try await record(
            "\(content.method) \(address.url)",
            on: address.node, in: log, ending: { "status \($0.status)" }
        ) { () async throws(NoAnswer) in try await perform(content, at: address) }
    }

    /// The limit begins when the way is there: logging in has a limit of its own.
    private func perform(
        _ request: HTTPRequest, at address: WebAddress
    ) async throws(NoAnswer) -> WebAnswer {
        var request = request
        if let identity = address.identity {
            // Every certificate has this name, and none a container's address.
            request.url = Endpoint("localhost", address.port, scheme: "https").url + address.path
            request.tls = HTTPIdentity(
                authorities: identity.authorities, client: identity.client?.reveal())
        }
        do throws(NoAnswer) {
            request.unixSocket = try await tunnels.tunnel(
                to: address.host, port: address.port, on: address.node)
        } catch {
            throw .unreachable(error.text)
        }
        if request.isRepeatable {
            // A server's requests queue for their SSH channels, and each channel takes a round trip to open.
            request.limit += min(await tunnels.loginTime(of: address.node) * 2, Limits.distance)
        }
        do throws(HTTPFailure) {
            let answer = try await client.perform(request)
            return WebAnswer(status: answer.status, body: answer.body, date: answer.date)
        } catch {
            throw error.wasSent ? .unknownOutcome(error.text) : .unreachable(error.text)
        }
    }
}
