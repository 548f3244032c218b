/// `restore --as MANIFEST`: replaces a cluster's data with that of another cluster, and makes it ready for use.
package struct RefreshClone: Sendable {
    private let request: RestoreProcedure.Request

    package init(_ request: RestoreProcedure.Request) { self.request = request }

    package func run(by runner: OperationRunner) async throws {
        try await runner.run(RestoreProcedure(request))
        guard !request.isDryRun else { return }
        // The restored data lacks the clone's declared roles, and its services have not been created yet.
        try await runner.reach(.manifest)
        // A scheduled refresh would otherwise fill the disks, and keep data that an earlier script did not mask.
        if runner.desired.clone != nil { try await ForgetOldData().run(by: runner) }
    }
}
