import Foundation
package import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a test, with the reason, unless all of these programs are installed.
    ///
    /// - Parameter programs: absolute paths, or names in `/usr/bin`.
    package static func needs(_ programs: String...) -> Self {
        let missing = programs.filter {
            !FileManager.default.isExecutableFile(atPath: $0.hasPrefix("/") ? $0 : "/usr/bin/\($0)")
        }
        return .enabled(if: missing.isEmpty, "needs \(missing.joined(separator: " and "))")
    }

    /// Skips a test unless the system's Python can import this module.
    package static func needs(pythonModule module: String) -> Self {
        .enabled("needs python3-\(module)") {
            (try? Running(["/usr/bin/python3", "-c", "import \(module)"]).end().status) == 0
        }
    }

    /// Skips a test that acts as several users, unless root runs it.
    package static var needsRoot: Self { .enabled(if: getuid() == 0, "needs root") }
}
