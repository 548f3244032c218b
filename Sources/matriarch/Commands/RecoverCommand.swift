import ArgumentParser
import Core

struct RecoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Recover from split brain, lost quorum or no leader.",
        discussion: """
            Use this when a cluster does not recover on its own: two members both accepted writes \
            (split brain), etcd lost the data of most of its members, or no member is eligible to \
            become the leader. Nothing is deleted. If the members are only stopped, use `start` \
            instead.

            The command shows which transactions each member has that the others lack, and \
            proposes the member whose data to keep. That member is started first and becomes the \
            leader, and the others become its replicas. A data directory that contains additional \
            transactions is preserved as data.aside-… next to the new one. A safety copy of the \
            chosen member's data is saved in the same way.

            With --yes, use --keep to name the member.

            Examples:

              # Compare the members' data without changing anything
              matriarch recover cluster.yaml --dry-run

              matriarch recover cluster.yaml --keep postgres-2
            """)

    @OptionGroup var operation: OperationOptions

    @Option(
        help: ArgumentHelp(
            "The member whose data to keep. Default: the one that Matriarch proposes.",
            valueName: "member"),
        completion: ManifestNames.members.completion)
    var keep: String?

    @Flag(
        name: .customLong("no-copy"),
        help: """
            Do not first make a safety copy of the data that is kept. This saves time for a large \
            database.
            """)
    var isCopyLeftOut = false

    func run() async throws {
        let desired = try operation.manifest.onlyCluster().desired
        if try await isEtcdLost(desired) {
            try await operation.reach { _ in .etcdFounded }
            if operation.isDryRun { return }
        }
        let (keep, isUnattended) = (keep.map { MemberName($0) }, operation.consent.yes)
        let isCopied = !isCopyLeftOut
        let style = operation.color.style(of: .output)
        try await operation.reach(
            asking: { desired, session in
                let look = try await session.reading.planning(desired, nil, options: PlanOptions())
                    .lookAtRest { Console.waits(desired.name, for: $0) }
                if let leader = look.leader, look.isWhole {
                    guard keep ?? leader == leader else {
                        throw UnknownName(
                            text:
                                "\(leader) is the leader and all other members replicate from"
                                + " it, so there is nothing to recover. To change the leader,"
                                + " run: matriarch switchover")
                    }
                    return .recovered(leader, keepingAside: [])
                }
                let copies = try await session.reading.compare(
                    await session.reading.copies(in: look), in: look, keeping: keep)
                Console.show(copies.text(look, style))
                // One that leads alone is nobody's choice.
                guard
                    keep != nil || !isUnattended || copies.aside.isEmpty
                        || look.leader == copies.kept
                else {
                    throw UnknownName(
                        text: "several members have transactions that the others lack; name the"
                            + " member whose data to keep, for example --keep \(copies.kept)")
                }
                guard copies.obstacles.isEmpty else {
                    throw UnknownName(
                        text: "the old data cannot be preserved next to the new data: "
                            + copies.obstacles.joined(separator: "; ")
                            + ". Free up disk space, or save the old data elsewhere and run"
                            + " matriarch rebuild")
                }
                if isCopied, !copies.aside.isEmpty, let reason = copies.whyNotCopied {
                    Console.complain([
                        "no safety copy will be made of the data that is kept: \(reason)"
                    ])
                }
                return .recovered(
                    copies.kept, as: copies.chosen(isCopied: isCopied),
                    keepingAside: copies.aside)
            })
    }

    /// Nobody can lead without it, whatever their data.
    private func isEtcdLost(_ desired: Desired) async throws -> Bool {
        try await !ReadingSession.using(desired) {
            try await $0.look(at: desired, for: .etcdFounded)
        }.plan.isEmpty
    }
}
