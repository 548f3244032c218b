/// `restore --as MANIFEST`: replaces a cluster's data with that of another cluster, and makes it ready for use.
package struct RefreshClone: Sendable {
    private let request: RestoreProcedure.Request

    package init(_ request: RestoreProcedure.Request) { self.request = request }

    package func run(by runner: OperationRunner) async throws {
        let before = try await runner.observe().observed.backups?.current?.name
        try await runner.run(RestoreProcedure(request))
        guard !request.isDryRun else { return }
        // The restored data lacks the clone's declared roles, and its services have not been created yet.
        try await runner.reach(.manifest)
        guard request.origin?.deletesPreviousData == true else { return }
        let look = try await runner.observe()
        // Only the plan of a restore announces the deletion.
        guard let current = look.observed.backups?.current?.name, current != before else { return }
        // A scheduled refresh would otherwise fill the disks and the bucket, and keep what an earlier script did not mask.
        try await ForgetOldData().run(by: runner)
        let (node, command) = try Backups.expireEarlierData(in: look)
        await runner.attempt(
            command, on: node, in: look,
            warning: "the backups of the clone's earlier data were not deleted")
    }
}
