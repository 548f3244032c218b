/// The Python programs of a major upgrade, as arguments for `docker exec` or `docker run`.
///
/// They are written in Python because the cutover uses Patroni's own etcd client, which every Spilo image includes.
enum UpgradeProgram {
    case steps, cutover, rehearsal

    /// Options for docker that tell the program the image's paths.
    static let variables =
        "-e UPGRADE_PROGRAMS=\(Spilo.paths.programs) -e UPGRADE_SHARED=\(Spilo.paths.sharedFiles)"
        + " -e UPGRADE_PATRONI_CONFIGURATION=\(Spilo.paths.patroniConfiguration)"

    /// Makes the first argument importable, and runs the second one. Nothing is written to the container.
    private static let loader =
        "import sys, types; m = sys.modules['upgrade_common'] = types.ModuleType('upgrade_common');"
        + " exec(sys.argv.pop(1), vars(m)); exec(sys.argv.pop(1))"

    /// The command inside a container.
    /// - Parameter arguments: words of the shell.
    func command(_ arguments: String) -> String {
        let source =
            switch self {
            case .steps: PackageResources.upgrade_steps_py
            case .cutover: PackageResources.upgrade_cutover_py
            case .rehearsal: PackageResources.upgrade_rehearsal_py
            }
        let modules = [PackageResources.upgrade_common_py, source].map {
            ShellWord.quoted(String(decoding: $0, as: UTF8.self))
        }
        return
            "python3 -I -B -c \(ShellWord.quoted(Self.loader)) \(modules.joined(separator: " ")) \(arguments)"
    }

    /// The script that runs the program in a member's container.
    func script(_ arguments: String, in container: String) throws(UnquotableText) -> String {
        "exec docker exec -u postgres \(Self.variables) \(try ShellWord.quote(container))"
            + " \(command(arguments))\n"
    }
}
