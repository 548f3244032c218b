package import Foundation

/// Writes a program that a test then runs: `text` is a script, with its first line.
///
/// Another process writes it: a child that a test beside this one starts would inherit the open
/// file for a moment, and Linux refuses to run what is open for writing (`ETXTBSY`).
package func writeProgram(_ text: String, to url: URL) throws {
    let path = url.path(percentEncoded: false)
    let install = try Running(
        ["install", "-m", "755", "--", "/dev/stdin", path], input: Data(text.utf8)
    ).end()
    guard install.status == 0 else { throw CocoaError(.fileWriteUnknown) }
}
