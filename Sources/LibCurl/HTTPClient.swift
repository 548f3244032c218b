import Synchronization

/// Sends requests side by side and keeps connections for the next request to the same place.
///
/// One thread drives all transfers; it ends with the last reference to the client.
package final class HTTPClient: Sendable {
    let loop: TransferLoop

    /// - Throws: when curl or its thread cannot start.
    package init() throws(HTTPFailure) {
        loop = try TransferLoop()
        try loop.start()
    }

    /// The version of libcurl, such as `7.88.1`; `nil` if it cannot be loaded.
    package static var libraryVersion: String? { TransferLoop.libraryVersion }

    deinit { loop.stop() }

    /// Answers with any status; cancelling the task ends the transfer at once.
    package func perform(_ request: HTTPRequest) async throws(HTTPFailure) -> HTTPAnswer {
        let (loop, cancellation) = (loop, Cancellation())
        let result = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                loop.submit(
                    Job(request: request, cancellation: cancellation) {
                        continuation.resume(returning: $0)
                    })
            }
        } onCancel: {
            cancellation.request()
            loop.wake()
        }
        return try result.get()
    }
}

/// A request that waits for its turn, with whom to tell.
struct Job: Sendable {
    var request: HTTPRequest
    var cancellation: Cancellation
    /// Called once, on the loop's thread.
    var report: @Sendable (Result<HTTPAnswer, HTTPFailure>) -> Void
}

/// Whether nobody waits for a request any more. It may come before its job does.
final class Cancellation: Sendable {
    private let flag = Atomic(false)
    var isRequested: Bool { flag.load(ordering: .acquiring) }
    func request() { flag.store(true, ordering: .releasing) }
}
