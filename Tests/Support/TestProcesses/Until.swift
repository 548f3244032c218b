import Foundation

/// What a test waited for did not come.
package struct NotInTime: Error, CustomStringConvertible {
    package var description: String
}

/// Asks again until it is true. The limit is for what would never come, and no measure: a busy
/// machine may take minutes.
package func until(
    _ what: String, within limit: Duration = .seconds(300),
    every pause: Duration = .milliseconds(5),
    _ isTrue: () throws -> Bool
) throws {
    let limit = limit * Timeout.factor
    let end = ContinuousClock.now + limit
    while try !isTrue() {
        guard ContinuousClock.now < end else {
            throw NotInTime(description: "not within \(limit): \(what)")
        }
        Thread.sleep(forTimeInterval: pause / .seconds(1))
    }
}

/// The same without a blocked thread.
package func until(
    _ what: String, within limit: Duration = .seconds(300),
    every pause: Duration = .milliseconds(5),
    _ isTrue: () async throws -> Bool
) async throws {
    let limit = limit * Timeout.factor
    let end = ContinuousClock.now + limit
    while try await !isTrue() {
        guard ContinuousClock.now < end else {
            throw NotInTime(description: "not within \(limit): \(what)")
        }
        try await Task.sleep(for: pause)
    }
}
