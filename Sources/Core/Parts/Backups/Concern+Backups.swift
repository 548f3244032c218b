extension Concern {
    /// The state of the backups is read from the leader, so a silent leader explains this concern.
    var isAboutUnseenBackups: Bool {
        guard code == .stateUnknown else { return false }
        if case .container(let address) = object { return address.service == Backups.service }
        return object == .other(Backups.service.rawValue)
    }
}
