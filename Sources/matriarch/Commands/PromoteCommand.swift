import ArgumentParser
import Core

struct PromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make the standby site the primary after the other site is lost.",
        discussion: """
            Set sites.primary to the standby site first, and give that site's manifest. Commits \
            that reached neither the standby site nor the WAL archive are lost. While both sites \
            work, use `apply` instead, which loses nothing.

            The command stops every member of the other site that it can reach, promotes the \
            standby leader, and then applies the manifest. A server that it cannot reach may still \
            accept writes, so make sure that it is off or that no client reaches it.

            When the old site is back, apply its manifest. That stops its members, keeps their \
            data as data.aside-…, and makes it the standby.

            \(Help.hazards([.dataLoss, .unfenced]))

            Examples:

              # See what may be lost
              matriarch promote west.yaml --dry-run

              matriarch promote west.yaml --accept data-loss,unfenced
            """)

    @OptionGroup var operation: OperationOptions

    func run() async throws {
        try await operation.run(
            PromoteProcedure(isDryRun: operation.isDryRun), in: try operation.manifest.onlyCluster()
        )
    }
}
