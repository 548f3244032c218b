import Foundation
import TestProcesses

/// Files of the repository and of this folder, found from this source's own place.
enum Files {
    static let tests = URL(filePath: #filePath).deletingLastPathComponent()
    static let repository = Checkout.root

    static func read(_ path: String) throws -> [UInt8] {
        Array(try Data(contentsOf: repository.appending(path: path)))
    }

    static func text(_ path: String) throws -> String {
        String(decoding: try read(path), as: UTF8.self)
    }
}
