package import Foundation

/// The repository that the tests were built from.
package enum Checkout {
    /// The directory that contains `Package.swift`.
    package static let root = URL(filePath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
}
