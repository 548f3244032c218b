import Foundation
import TestProcesses

/// Plays the jobs of an example pipeline against the lab, by `Tests/Integration/Pipelines/play`.
final class PipelineRunner {
    enum Service: String, CaseIterable { case github = "github-actions", gitlab = "gitlab-ci" }

    private let service: Service
    private let folder: URL

    /// - Parameter reviewed: what the main branch has.
    init(_ service: Service, reviewed: Manifest) throws {
        self.service = service
        folder = Repository.state.appending(path: "pipelines/\(service.rawValue)")
        try? FileManager.default.removeItem(at: folder)
        try FileManager.default.createDirectory(
            at: folder.appending(path: "bin"), withIntermediateDirectories: true)
        try FileManager.default.createSymbolicLink(
            atPath: folder.appending(path: "bin/matriarch").path,
            withDestinationPath: Repository.program)
        try write(
            reviewed.text.replacingOccurrences(
                of: "../Tests/Lab/.state/", with: Repository.state.path + "/"), to: "main.yaml")
    }

    /// The plan that a reviewer sees beside the change, and how many comments there are.
    func comment() throws -> (text: String, count: Int) {
        let comments = try JSONSerialization.jsonObject(with: Data(read("comments.json").utf8))
        let bodies = (comments as? [[String: Any]] ?? []).compactMap { $0["body"] as? String }
        return (bodies.last ?? "", bodies.count)
    }

    /// What a job leaves for the one after it.
    var outputs: String { read("output") }

    /// - Parameter key: in place of all that the platform has.
    func play(_ job: String, _ manifest: Manifest, key: String? = nil) throws -> Outcome {
        try write(manifest.forPipelines, to: "cluster.yaml")
        var environment = ProcessInfo.processInfo.environment.merging(try Lab.secrets()) { $1 }
        let path = environment["PATH"] ?? ""
        environment["PATH"] = folder.appending(path: "bin").path + ":" + path
        environment["SERVER_KEY"] = Repository.state.appending(path: "id_lab").path
        environment["SERVER_HOSTS"] = Repository.state.appending(path: "known_hosts").path
        if let key {
            try write(key, to: "key")
            environment["SERVER_KEY"] = folder.appending(path: "key").path
            environment["LOOK_KEY"] = folder.appending(path: "key").path
        }
        let program = Repository.root.appending(path: "Tests/Integration/Pipelines/play").path
        return try Running(
            ["env", "-C", folder.path, program, service.rawValue, job], environment: environment
        ).end()
    }

    private func write(_ text: String, to name: String) throws {
        try text.write(to: folder.appending(path: name), atomically: true, encoding: .utf8)
    }

    private func read(_ name: String) -> String {
        (try? String(contentsOf: folder.appending(path: name), encoding: .utf8)) ?? ""
    }
}

extension Manifest {
    /// Keys come from the agent there, and host keys from the runner's user.
    fileprivate var forPipelines: String {
        text.split(separator: "\n", omittingEmptySubsequences: false)
            .filter { !$0.hasPrefix("      identity:") && !$0.hasPrefix("      knownHosts:") }
            .joined(separator: "\n")
    }
}
