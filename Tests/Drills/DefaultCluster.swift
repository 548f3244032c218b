import Foundation
import Synchronization
import TestProcesses
import Testing

/// The lab's default cluster (`manifests/lab-default.yaml`), which has every feature on.
enum DefaultCluster {
    /// The path of the CA certificate, as an application would keep it.
    static let authority = Repository.state.appending(path: "default-authority.crt").path

    /// The manifest that was applied last; `nil` until the cluster exists.
    private static let applied = Mutex<Manifest?>(nil)

    /// Returns the manifest of the running cluster. The first call of a suite creates the cluster on
    /// empty servers.
    /// - Parameter prepare: runs once the servers are empty, and returns the manifest to create the cluster from.
    static func running(prepare: (Manifest) throws -> Manifest = { $0 }) throws -> Manifest {
        if let manifest = applied.withLock({ $0 }) { return manifest }
        try Lab.lab("up", "three")
        try Lab.lab("reset", "three")
        let manifest = try prepare(try Manifest("lab-default"))
        let before = try Lab.ssh("node-1", "ls /opt")
        let plan = try Matriarch.plan(manifest)
        #expect(plan.status == 2, "\(plan.text)")
        #expect(
            try Lab.ssh("node-1", "docker ps -aq; ls /opt") == before, "a plan changed a server")
        try apply(manifest)
        try Matriarch.run("ca", try manifest.write()).output
            .write(toFile: authority, atomically: true, encoding: .utf8)
        try waitUntilHealthy()
        return manifest
    }

    /// Applies the manifest, and expects that the plan is empty afterwards.
    static func apply(_ manifest: Manifest, _ options: String...) throws {
        let outcome = try Matriarch.start(["apply", try manifest.write(), "--yes"] + options).wait()
        try #require(outcome.status == 0, "\(outcome.text)")
        applied.withLock { $0 = manifest }
        try Matriarch.expectNoChanges(manifest)
    }

    /// Runs `matriarch VERB cluster.yaml …`, and requires that it succeeds.
    @discardableResult
    static func command(_ verb: String, _ words: String...) throws -> Outcome {
        let verbs = verb.split(separator: " ").map(String.init)
        let outcome = try Matriarch.start(verbs + [try running().write()] + words).wait()
        try #require(outcome.status == 0, "\(verb): \(outcome.text)")
        return outcome
    }

    /// The running manifest with the other one of the lab's two images.
    static func withOtherImage() throws -> Manifest {
        let manifest = try running()
        return manifest.text.contains(Images.older)
            ? try manifest.replacing(Images.older, Images.newer)
            : try manifest.replacing(Images.newer, Images.older)
    }

    /// Waits until Patroni lists a leader, streaming replicas and a synchronous standby.
    static func waitUntilHealthy(members: Int = 3) throws {
        try Lab.until("the cluster is healthy and has a synchronous standby", within: 300) {
            try Lab.isHealthy(members: members)
                && Lab.cluster().values.contains { $0.role.hasSuffix("_standby") }
        }
    }

    /// How an application logs in as a declared role: with its password, and with `verify-full`.
    static func login(of role: String) throws -> [String: String] {
        [
            "PGUSER": role, "PGDATABASE": "crm", "PGSSLMODE": "verify-full",
            "PGPASSWORD": try Lab.secrets()["\(role.uppercased())_PASSWORD"] ?? "",
            "PGSSLROOTCERT": authority, "PGCONNECT_TIMEOUT": Timeout.seconds(30),
        ]
    }

    /// Runs SQL as a declared role; `environment` overrides its login.
    static func sql(
        _ statement: String, as role: String = "app", host: String = "172.30.0.11",
        port: Int = 6432, environment: [String: String] = [:]
    ) throws -> Outcome {
        try run(
            "psql",
            ["-XAtq", "-v", "ON_ERROR_STOP=1", "-h", host, "-p", "\(port)", "-c", statement],
            environment: try login(of: role).merging(environment) { $1 })
    }

    /// Runs `work` beside two writers, one through the pooler and one through HAProxy, and expects that
    /// neither loses a confirmed row.
    ///
    /// - Returns: what the pooler's writer saw.
    @discardableResult
    static func withWriters(_ name: String, _ work: () throws -> Void) throws -> Writer.Result {
        func writer(port: Int, answerTimeout: Int) throws -> Writer {
            try Writer(
                [
                    "--host", "172.30.0.11,172.30.0.12", "--port", "\(port)", "--user", "app",
                    "--database", "crm", "--interval", "0.05", "--connect-timeout", "10",
                    "--answer-timeout", "\(answerTimeout)", "--verify-timeout", "120",
                ], environment: try login(of: "app"))
        }
        // The pooler holds its clients during a switchover, so that writer waits longer for an answer.
        let pooled = try writer(port: 6432, answerTimeout: 60)
        let direct = try writer(port: 5000, answerTimeout: 5)
        let outcome = Result { try work() }
        let results = [try pooled.stop(), try direct.stop()]
        try outcome.get()
        for (route, result) in zip(["the pooler", "HAProxy"], results) {
            print("measured: \(name), writer through \(route): \(result.line)")
            #expect(result.lost == 0 && result.rows > 0, "\(name): \(result.line)")
        }
        return results[0]
    }

    /// Gives a suite the default cluster for its duration, and leaves empty servers to the next suite.
    struct Scope: SuiteTrait, TestScoping {
        func provideScope(
            for test: Test, testCase: Test.Case?,
            performing function: @concurrent @Sendable () async throws -> Void
        ) async throws {
            Lab.usesTLS.store(true, ordering: .relaxed)
            defer {
                Lab.usesTLS.store(false, ordering: .relaxed)
                if applied.withLock({ $0.take() }) != nil { _ = try? Lab.lab("reset", "three") }
            }
            try await function()
        }
    }
}
