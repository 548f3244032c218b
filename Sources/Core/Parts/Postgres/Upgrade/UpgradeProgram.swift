/// The Python programs of a major upgrade.
///
/// They are written in Python because the cutover uses Patroni's own etcd client, which every Spilo image includes.
enum UpgradeProgram {
    case steps, cutover, rehearsal

    /// Options for docker that tell the program the image's paths and extensions.
    static let variables =
        "-e UPGRADE_PROGRAMS=\(Spilo.paths.programs) -e UPGRADE_SHARED=\(Spilo.paths.sharedFiles)"
        + " -e UPGRADE_PATRONI_CONFIGURATION=\(Spilo.paths.patroniConfiguration)"
        + " -e UPGRADE_UPDATED=\(Spilo.updatedExtensions.joined(separator: ","))"
        + " -e UPGRADE_RECREATED=\(ExtensionUpdates.recreated.joined(separator: ","))"

    /// The standard input of `PythonProgram.command`.
    var input: String {
        switch self {
        case .steps: Self.stepsInput
        case .rehearsal: Self.comparing(PackageResources.upgrade_rehearsal_py)
        case .cutover: Self.cutoverInput
        }
    }

    private static let stepsInput = comparing(PackageResources.upgrade_steps_py)
    /// Clients wait while this program loads, so it has only what it needs.
    private static let cutoverInput = PythonProgram([
        "upgrade_common": PackageResources.upgrade_common_py,
        "upgrade_cutover": PackageResources.upgrade_cutover_py,
    ]).input()

    private static func comparing(_ program: [UInt8]) -> String {
        PythonProgram([
            "dump_roles": PackageResources.dump_roles_py,
            "database_comparison": PackageResources.database_comparison_py,
            "upgrade_common": PackageResources.upgrade_common_py,
            "upgrade_comparison": PackageResources.upgrade_comparison_py,
            "upgrade_extensions": PackageResources.upgrade_extensions_py, "program": program,
        ]).input()
    }

    /// The script that runs the program in a member's container.
    /// - Parameter arguments: words of the shell.
    func script(_ arguments: String, in container: String, limit: Duration) throws(UnquotableText)
        -> Script
    {
        Script(
            preluded:
                "exec docker exec -i -u postgres \(Self.variables) \(try ShellWord.quote(container))"
                + " \(PythonProgram.command) \(arguments)\n", input: .plain(input), limit: limit)
    }
}
