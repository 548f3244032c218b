import Foundation
@testable import Core
import TestProcesses
import Testing

@Suite("Archives")
struct ArchiveTests {
    @Test("tar lists what is in it, and gives it back")
    func read() throws {
        let files: [Archive.File] = [
            ("shop/status.txt", "well\n"),
            ("shop/logs/a.log", String(repeating: "ö", count: 300)),
        ]
        let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).tar").path
        try Data(Archive.tar(files, at: 1_797_850_000)).write(to: URL(filePath: path))
        defer { try? FileManager.default.removeItem(atPath: path) }
        let list = try Running(["tar", "-tf", path]).end()
        #expect(list == .init(status: 0, output: "shop/status.txt\nshop/logs/a.log\n", errors: ""))
        for file in files {
            #expect(try Running(["tar", "-xOf", path, file.path]).end().output == file.text)
        }
    }
}
