import Foundation
import PackagePlugin

/// Compiles a target's scripts, SQL and templates into it: `archive.sh` becomes `PackageResources.archive_sh`.
///
/// SwiftPM's `embedInCode` writes one integer literal for each byte, which takes a minute to compile
/// (swiftlang/swift#75288). This plugin writes string literals.
@main
struct EmbedFiles: BuildToolPlugin {
    private static let extensions: Set = ["py", "sh", "sql", "txt", "yaml", "yml"]

    func createBuildCommands(context: PluginContext, target: any Target) -> [Command] {
        let files = (target.sourceModule?.sourceFiles.map(\.url) ?? [])
            .filter { Self.extensions.contains($0.pathExtension) }
        let script = context.package.directoryURL.appending(path: "scripts/embed-files")
        let output = context.pluginWorkDirectoryURL.appending(path: "PackageResources.swift")
        return [
            .buildCommand(
                displayName: "Embedding the scripts of \(target.name)", executable: script,
                arguments: [output.path] + files.map(\.path).sorted(), inputFiles: files,
                outputFiles: [output])
        ]
    }
}
