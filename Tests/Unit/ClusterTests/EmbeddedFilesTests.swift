@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Embedded files")
struct EmbeddedFilesTests {
    /// A string literal would change a carriage return, for example.
    @Test("have exactly the bytes of their source files")
    func bytes() throws {
        let directory = Checkout.root.appending(path: "Sources/Core")
        let files = try FileManager.default.subpathsOfDirectory(atPath: directory.path)
            .map { directory.appending(path: $0) }
        #expect(PackageResources.all["archive.sh"] != nil)
        for (name, bytes) in PackageResources.all {
            let file = try #require(files.first { $0.lastPathComponent == name })
            #expect(try Data(contentsOf: file) == Data(bytes), "\(name)")
        }
    }
}
