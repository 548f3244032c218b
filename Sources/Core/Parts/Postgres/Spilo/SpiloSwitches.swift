/// Variables that turn something on in Spilo whatever they say, `false` too. Only an empty one turns it off.
enum SpiloSwitches {
    private static let names: Set = [
        PlainConnections.variable, "CALLBACK_SCRIPT", "CLONE_TARGET_INCLUSIVE",
        "CLONE_WITH_BASEBACKUP", "CLONE_WITH_WALE", "CLONE_WITH_WALG", "LOG_GROUP_BY_DATE",
        "PAM_OAUTH2", "SSL_TEST_RELOAD", "STANDBY_CLUSTER", "STANDBY_WITH_WALG", "USE_ADMIN",
        "USE_PAUSE_AT_RECOVERY_TARGET",
    ]

    static func saysNo(_ text: String) -> Bool {
        ["", "false", "no", "off", "0"].contains(text.lowercased())
    }

    /// Whether the value means the same to Spilo as a variable that is not set.
    static func isUnset(_ name: String, _ value: DeclaredText) -> Bool {
        names.contains(name) && value.description.isEmpty
    }

    /// Gives Spilo what the manifest means.
    /// - Parameter takesPlain: somebody may rely on connections without TLS, and the member lets them in.
    static func translate(_ environment: inout [String: DeclaredText], takesPlain: Bool) {
        for name in names where !(takesPlain && name == PlainConnections.variable) {
            guard case .known(let text)? = environment[name], saysNo(text.reveal()) else {
                continue
            }
            environment[name] = DeclaredText("")
        }
    }
}
