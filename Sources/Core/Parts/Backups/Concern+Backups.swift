extension Concern {
    /// The state of the backups is read from the leader, so a silent leader explains this concern.
    var isAboutUnseenBackups: Bool {
        guard code == .stateUnknown else { return false }
        if case .container(let address) = object { return address.service == Backups.service }
        return object == .other(Backups.service.rawValue)
    }
}

extension Concerns {
    func withoutBackups() {
        guard situation.desired.undecided.contains(.backups) else { return }
        tell(
            code: .backupMissing, .backup, .warning, of: .other(Backups.service.rawValue),
            "the cluster has no backups",
            remedy:
                "declare backups (docs/operate/backups.md), or write backups: none in the manifest")
    }
}
