/// What a server holds of a cluster besides the containers of its compose project. Only `destroy` asks for this.
package struct Remnants: Equatable, Sendable {
    /// The containers of restored copies and restore tests, by name.
    var containers: [String] = []
    /// The docker volumes of the project and of restored copies, by their full names.
    var volumes: [String] = []
    /// Whether the network exists that compose created for the project.
    var hasNetwork = false
    /// Whether containers outside the project are connected to that network.
    var isNetworkShared = false
    var hasAdminNetwork = false
    var hasFirewall = false
    var hasDirectory = false
    /// Whether the project directory contains files that Matriarch wrote, other than the backup settings.
    var hasFiles = false
    var hasBackupSettings = false
    /// The files and users that `prepare` created, except for the user that Matriarch is logged in as.
    var setup: [String] = []
    /// The user that `prepare` created, if Matriarch is logged in as that user.
    var login: String?

    /// Lists the remnants on one server, without changing anything.
    static func question(on node: NodeName, of desired: Desired) -> Question<Remnants> {
        Question(on: node, within: .seconds(60), read: { try Remnants(output: $0) }) {
            functions(for: desired) + "list_remnants\n"
        }
    }

    /// The functions of `removal.sh`, with the variables that they need.
    static func functions(for desired: Desired) -> String {
        let signed =
            [Project.composePath, "env/*.env", Fence.path]
            + desired.components.kinds.flatMap { $0.paths }
        let folders = Set((signed + unsigned).filter { $0.holds("/") }.map(\.parentFolder))
        return ServerProgram(PackageResources.removal_sh).text(with: [
            "project": desired.project.name, "directory": desired.project.directory,
            "network": "\(desired.project.name)_default", "signature": FileSpec.signature,
            "admin_network": ContainerNetwork.admin.name(in: desired.project),
            "table": FirewallRules.table(of: desired.project),
            "signed": signed.sorted().joined(separator: " "),
            "unsigned": unsigned.joined(separator: " "),
            "backup_settings": Backups.keptWithData.joined(separator: " "),
            "folders": folders.subtracting(["*"]).sorted().joined(separator: " "),
        ])
    }

    /// The files that cannot carry Matriarch's signature: notes, the history, temporary files, and finally the locks.
    static let unsigned =
        [
            Maintenance.note.path, TriedChanges.note.path, LoadMark.note.path,
            GivenPasswords.note.path, DatabaseText.noteOfStatements.path,
            PreparedDatabase.note.path,
            LocalSettings.note.path, ObservedCatalog.note.path, UpgradeRecord.note.path,
            Rehearsal.note.path, MigrationRecord.note.path, BackupKeyring.note.path,
            SecretReferences.note.path, DeclaredKeys.note.path, RecordRestore.note.path,
            FailoverTestRecord.note.path, FailoverTestStart.note.path, FenceMember.note.path,
            FoundEtcd.copies + "*.tar",
        ] + HistoryCommands.File.allCases.map(\.rawValue) + [
            "state/.history.lock", "state/.history.new", "firewall/next.nft",
            "firewall/on-trial.nft",
            "firewall/taken-back.nft", "firewall/reachable-*", "*/.*.matriarch-[0-9]*",
            ".*.matriarch-[0-9]*", ".matriarch-0??????", ".matriarch-network.lock",
            LockCommands.holderFile, LockCommands.holderFile + ".new", LockCommands.workFile,
            LockCommands.lockFile,
        ]
}

extension Remnants {
    init(output: [UInt8]) throws(AnswerProblem) {
        self.init()
        let lines = String(decoding: output.prefix(1 << 20), as: UTF8.self).split(separator: "\n")
        guard lines.last == "listed" else {
            throw AnswerProblem(
                asked: "the list of the cluster's objects", saw: output,
                expected: "“listed” as the last line")
        }
        for line in lines.sorted() {
            let words = line.split(separator: " ").map(String.init)
            let name =
                words.count == 2 && words[1].utf8.areLettersDigits(or: "-_./") ? words[1] : nil
            switch (words.first, name) {
            case ("container", let name?): containers.append(name)
            case ("volume", let name?): volumes.append(name)
            case ("setup", let name?): setup.append(name)
            case ("login", let name?): login = name
            case ("network", _): hasNetwork = true
            case ("admin-network", _): hasAdminNetwork = true
            case ("shared-network", _): isNetworkShared = true
            case ("firewall", _): hasFirewall = true
            case ("directory", _): hasDirectory = true
            case ("files", _): hasFiles = true
            case ("backup-settings", _): hasBackupSettings = true
            default: break
            }
        }
    }
}
